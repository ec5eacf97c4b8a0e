package io.moorage.agent.runtime.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenDirectoryTest {
    @Test
    void shouldReplaceAFileWithoutChangingItForAnOpenReader(@TempDir Path parent) throws IOException {
        var directory = new TokenDirectory(parent.resolve("access"));
        var file = directory.path().resolve("token");
        directory.create(new TaskToken("first", "ca", "m1").encode(), false, Optional.empty());

        try (var reader = Files.newInputStream(file)) {
            directory.replace(new TaskToken("next", "ca", "m1,m2").encode());

            assertThat(reader).hasContent("first");
        }
        assertThat(file).hasContent("next");
        assertThat(file.resolveSibling("masters")).hasContent("m1,m2");
        assertThat(Files.getPosixFilePermissions(file)).containsExactly(PosixFilePermission.OWNER_READ);
    }
}
