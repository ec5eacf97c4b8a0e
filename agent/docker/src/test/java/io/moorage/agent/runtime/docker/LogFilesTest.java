package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
    @TempDir
    private Path directory;

    private Path sandbox;

    @BeforeEach
    void makeSandbox() throws IOException {
        sandbox = Files.createDirectory(directory.resolve("sandbox"));
    }

    @Test
    void shouldNotFollowLinkInPlaceOfOutput() throws IOException {
        // given
        var other = Files.createFile(directory.resolve("other"));
        Files.createSymbolicLink(sandbox.resolve("stdout"), other);

        // when, then
        assertThatThrownBy(this::open).isInstanceOf(IOException.class).hasMessageContaining("not a regular file");
    }

    @Test
    void shouldRefusePositionOfNewerVersion() throws IOException {
        // given
        Files.write(
                directory.resolve("position"), ByteBuffer.allocate(52).putInt(2).array());

        // when, then
        assertThatThrownBy(this::open).isInstanceOf(IOException.class).hasMessageContaining("newer agent");
    }

    private LogFiles open() throws IOException {
        return LogFiles.open(sandbox, directory.resolve("position"));
    }
}
