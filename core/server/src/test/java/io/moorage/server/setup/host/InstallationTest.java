package io.moorage.server.setup.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
    @Test
    void shouldDeleteOnlyTheCopiesThatNoProcessNames(@TempDir Path builds, @TempDir Path processes) throws IOException {
        var process = Files.createDirectory(processes.resolve("42"));
        for (var file : List.of("maps", "environ", "cmdline")) {
            Files.writeString(process.resolve(file), Files.createDirectory(builds.resolve(file)) + "/moor.jar\0");
        }
        Files.createDirectory(builds.resolve("unused"));

        Installation.deleteUnusedSiblings(Files.createDirectory(builds.resolve("current")), processes);

        assertThat(builds.toFile().list()).containsExactlyInAnyOrder("maps", "environ", "cmdline", "current");
    }
}
