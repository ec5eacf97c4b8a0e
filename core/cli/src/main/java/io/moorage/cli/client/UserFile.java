package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;

/** Reads a file named on the command line and reports errors with the file's name. */
public final class UserFile {
    private UserFile() {}

    /** Reads and parses a file, or standard input for {@code -}. */
    public static <T> T read(String file, Function<String, T> parser) {
        var what = "Cannot read '%s'.".formatted(file);
        try {
            return parser.apply(file.equals("-") ? UserText.read(System.in) : UserText.read(Path.of(file)));
        } catch (InvalidTextException invalid) {
            throw FailedException.usage(what, String.valueOf(invalid.getMessage()), "Fix the file and retry.");
        } catch (NoSuchFileException absent) {
            throw FailedException.usage(
                    "File '%s' does not exist.".formatted(file),
                    "Looked for %s.".formatted(Path.of(file).toAbsolutePath()),
                    "Create the file or correct the path.");
        } catch (IOException unreadable) {
            throw FailedException.usage(what, unreadable.toString(), "Check the file's path and permissions.");
        }
    }

    /** Reads a file that contains one JSON value. */
    public static JsonNode readJson(String file) {
        return read(file, text -> UserJson.parseOne(text, new SourceMap()));
    }
}
