package io.moorage.agent.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SandboxFilesTest {
    @TempDir
    private Path home;

    private Path sandbox;
    private Path other;

    @BeforeEach
    void create() throws IOException {
        sandbox = Files.createDirectories(home.resolve("runs/c"));
        other = Files.writeString(Files.createDirectory(home.resolve("other")).resolve("f"), "kept");
    }

    private void write(String path) throws IOException {
        new SandboxFiles(sandbox).replace(path, Blob.utf8("new"), true);
    }

    private void fifo(String name) throws Exception {
        assertThat(new ProcessBuilder("mkfifo", sandbox.resolve(name).toString())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void shouldCreateDirectoriesAndLeaveNothingBesideTheSandbox() throws IOException {
        write("a/b/c");
        write("a/b/c");

        assertThat(sandbox.resolve("a/b/c")).hasContent("new").isExecutable();
        assertThat(sandbox.getParent().toFile().list()).containsExactly("c");
    }

    @Test
    void shouldReplaceALinkOrAFifoWithoutOpeningIt() throws Exception {
        Files.createSymbolicLink(sandbox.resolve("soft"), other);
        Files.createLink(sandbox.resolve("hard"), other);
        fifo("fifo");

        for (var name : new String[] {"soft", "hard", "fifo"}) {
            write(name);
            assertThat(sandbox.resolve(name)).hasContent("new");
        }
        assertThat(other).hasContent("kept");
    }

    @Test
    void shouldNotEnterALinkOrAFifo() throws Exception {
        Files.createSymbolicLink(sandbox.resolve("link"), other.getParent());
        fifo("fifo");

        assertThatThrownBy(() -> write("link/f")).hasMessage("'link' is a link, or not a directory");
        assertThatThrownBy(() -> write("fifo/f")).hasMessage("'fifo' is a link, or not a directory");
        assertThat(other).hasContent("kept");
    }
}
