package io.moorage.agent.runtime;

import static io.moorage.trust.files.TaskFile.OPENER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TaskFileTest {
    @TempDir
    Path sandbox;

    private Path pipe;

    @BeforeEach
    void createFiles() throws Exception {
        pipe = sandbox.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Files.writeString(sandbox.resolve("file"), "text");
    }

    @Test
    void shouldOpenOnlyARegularFile() throws IOException {
        Files.createSymbolicLink(sandbox.resolve("link"), sandbox.resolve("file"));
        Files.createSymbolicLink(sandbox.resolve("here"), sandbox);

        for (var other : List.of(pipe, sandbox.resolve("link"), Path.of("/dev/null"), sandbox)) {
            assertThatThrownBy(() -> OPENER.read(other, List.of())).isInstanceOf(TaskFile.NotRegularException.class);
            assertThatThrownBy(() -> OPENER.write(other, StandardOpenOption.APPEND))
                    .isInstanceOf(TaskFile.NotRegularException.class);
        }
        assertThatThrownBy(() -> OPENER.read(sandbox, List.of("pipe", "file")))
                .isInstanceOf(NotDirectoryException.class);
        assertThatThrownBy(() -> OPENER.read(sandbox, List.of("here", "file"))).hasMessageContaining("symbolic links");
        assertThatThrownBy(() -> OPENER.read(sandbox, List.of("none"))).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> TaskFile.isEmptyDirectory(pipe)).isInstanceOf(NotDirectoryException.class);
        assertThatThrownBy(() -> TaskFile.list(pipe)).isInstanceOf(NotDirectoryException.class);
    }

    @Test
    void shouldReadTheCheckedFileIfAPipeTakesItsName() throws IOException {
        var file = sandbox.resolve("file");
        var swapping = new TaskFile.Opener((function, arguments) -> {
            // This is the call that opens the file, after its type was checked.
            if (arguments[0].toString().matches("/proc/self/fd/\\d+")) {
                assertThat(pipe.toFile().renameTo(file.toFile())).isTrue();
            }
            return OPENER.libc().invoke(function, arguments);
        });

        try (var channel = swapping.read(sandbox, List.of("file"))) {
            assertThat(channel.size()).isEqualTo(4);
        }
        assertThat(Files.isRegularFile(file)).isFalse();
    }
}
