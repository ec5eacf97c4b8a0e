package io.moorage.cli.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads the text files that are bundled with the CLI. */
public final class TextResource {
    private TextResource() {}

    /** Returns the content of a file. The path is relative to {@code io/moorage/cli}. */
    public static String read(String path) {
        try (var stream = TextResource.class.getResourceAsStream("/io/moorage/cli/" + path)) {
            return new String(Objects.requireNonNull(stream, path).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
