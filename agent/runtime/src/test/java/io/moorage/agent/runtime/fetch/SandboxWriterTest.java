package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.HostUser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxWriterTest {
    @Test
    void shouldHideADownloadInProgressFromOtherUsers(@TempDir Path sandbox) {
        var modes = new ArrayList<String>();
        var rest = new InputStream() {
            @Override
            public int read() throws IOException {
                return read(new byte[1], 0, 1);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                modes.addAll(modesOfOpenDownloads());
                throw new IOException("cut");
            }
        };
        var writer = new SandboxWriter(sandbox, Optional.of(new HostUser("ann", 1234, 1234, Path.of("/unused"))));

        assertThatThrownBy(() -> writer.write(
                        new SequenceInputStream(new ByteArrayInputStream(new byte[1]), rest), sandbox.resolve("file")))
                .hasMessage("cut");

        assertThat(modes).containsOnly("rw-------");
    }

    /** Looks at this process's descriptors, because other processes share the temporary directory. */
    private static List<String> modesOfOpenDownloads() throws IOException {
        var modes = new ArrayList<String>();
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (var descriptor : descriptors) {
                try {
                    var file = Files.readSymbolicLink(descriptor);
                    if (file.toString().matches(".*/moor-fetch.*\\.part")) {
                        modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
                    }
                } catch (IOException closedByAnotherThread) {
                    // The download's own descriptor stays open.
                }
            }
        }
        return modes;
    }
}
