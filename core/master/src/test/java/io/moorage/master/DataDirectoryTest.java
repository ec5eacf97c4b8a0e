package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
