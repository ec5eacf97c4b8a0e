package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserJson;
import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;

/** Reads a file named on the command line and reports errors with the file's name. */
public final class UserFile {
    private UserFile() {}

    /** Reads and parses a file, or standard input for {@code -}. */
    public static <T> T read(String file, Function<String, T> parser) {
        var what = "Cannot read '%s'.".formatted(file);
        if (!file.equals("-") && Files.isDirectory(Path.of(file))) {
            throw FailedException.usage(what, "It is a directory, and one file is expected.", "Name a file in it.");
        }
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
        } catch (OutOfMemoryError full) {
            throw tooLargeForHeap(file);
        }
    }

    /** Returns the error for a file that is within its reader's limits, but does not fit into a small heap. */
    public static FailedException tooLargeForHeap(String file) {
        return FailedException.usage(
                "Cannot read '%s'.".formatted(file),
                "Its content exceeds Java's memory limit of %d MiB."
                        .formatted(Runtime.getRuntime().maxMemory() >> 20),
                "Use a smaller file, or raise the limit, such as with MOOR_JAVA_OPTS=-Xmx8g.");
    }

    /** Reads a file that contains one JSON value. */
    public static JsonNode readJson(String file) {
        return read(file, text -> UserJson.parseOne(text, new SourceMap()));
    }
}
