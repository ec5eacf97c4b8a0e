package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Like Windows, a zip file has no POSIX permissions and cannot open a directory. */
class CredentialWithoutPosixTest {
    @Test
    void shouldSaveAToken(@TempDir Path directory) throws IOException {
        try (var zip = FileSystems.newFileSystem(directory.resolve("home.zip"), Map.of("create", "true"))) {
            var user = new Invocation(
                    System.out, System.err, Map.of(), zip.getPath("/"), InstantSource.system(), List.of());

            var file = Credential.save(new MasterClient(new MasterAddress("master", 5050), "test"), "sesame", user);

            assertThat(Files.readAllLines(file)).containsExactly("master:5050 sesame");
        }
    }
}
