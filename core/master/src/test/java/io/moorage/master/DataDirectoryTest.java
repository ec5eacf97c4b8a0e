package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataDirectoryTest {
    @Test
    void shouldShowTheRegistryToNobodyElse(@TempDir Path directory) throws Exception {
        // given
        Files.createDirectory(directory.resolve("registry"));

        // when
        try (var data = DataDirectory.open(directory)) {
            // then
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.registry())))
                    .isEqualTo("rwx------");
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 0.5", "ports.json, 0.3", "ports.json last-commit, 0.4"})
    void shouldRememberTheReleaseThatItComesFrom(String files, String release, @TempDir Path directory)
            throws Exception {
        for (var name : files.isEmpty() ? new String[0] : files.split(" ", -1)) {
            Files.createFile(directory.resolve(name));
        }
        DataDirectory.open(directory).close();
        Files.writeString(directory.resolve("ports.json"), "{}");
        Files.writeString(directory.resolve("last-commit"), "");

        try (var data = DataDirectory.open(directory)) {
            assertThat(data.firstRelease().text()).isEqualTo(release);
        }
    }
}
