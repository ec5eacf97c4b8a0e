package io.moorage.master;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a real Mesos answered, of the recordings that are replayed as a whole against a running machine. */
final class RecordedBody {
    private static final Path FOLDER = Path.of("../../distribution/end-to-end/src/test/resources/mesos-traces");

    private RecordedBody() {}

    static String of(String answer) {
        try {
            var text = Files.readString(FOLDER.resolve(answer), StandardCharsets.UTF_8);
            return text.substring(text.indexOf("\r\n\r\n") + 4);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
