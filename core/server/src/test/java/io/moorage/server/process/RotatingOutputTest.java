package io.moorage.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingOutputTest {
    @Test
    void shouldKeepTheNewestLinesAndOnePrivateCopy(@TempDir Path directory) throws IOException {
        var log = Files.writeString(directory.resolve("up.log"), "0\n");
        var mode = PosixFilePermissions.fromString("rw-------");
        Files.setPosixFilePermissions(log, mode);

        try (var out = new PrintStream(new RotatingOutput(log, 6), true, StandardCharsets.UTF_8)) {
            IntStream.rangeClosed(1, 7).forEach(out::println);
        }

        assertThat(log).hasContent("6\n7\n");
        assertThat(directory.resolve("up.log.1")).hasContent("3\n4\n5\n");
        assertThat(Files.getPosixFilePermissions(directory.resolve("up.log.1"))).isEqualTo(mode);
    }
}
