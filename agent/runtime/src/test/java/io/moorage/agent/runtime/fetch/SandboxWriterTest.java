package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.Resources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"big.gz, gzip", "a.tar, cat", "a.tgz, gzip"})
    void shouldStopAnArchiveThatFillsTheDiskAndDeleteItsFiles(String name, String filter, @TempDir Path sandbox)
            throws Exception {
        var work = Files.createDirectories(sandbox.resolve("work"));
        shell(work, "head -c 2M /dev/urandom >../big && mkfifo " + name);
        var archive = work.resolve(name);
        var content = name.equals("big.gz") ? "cat ../big" : "tar -cf - -C .. big";
        var feed = "%s | %s | head -c 1900k".formatted(content, filter);
        var big = work.resolve("big").toFile();
        var limit = new ExtractionLimit(() -> 1_200_000 - big.length(), Resources.NONE);

        // The pipe has a writer from the start, so only the limit ends the extraction. gzip does not wait for one.
        var writer = new RandomAccessFile(archive.toFile(), "rw");
        try (writer) {
            new ProcessBuilder("sh", "-c", feed)
                    .directory(work.toFile())
                    .redirectOutput(archive.toFile())
                    .start();

            assertThatThrownBy(() -> new SandboxWriter(work, Optional.empty()).unpack(archive, limit))
                    .hasMessageContaining("expands to more than 1 MiB");
        }

        assertThat(work.toFile().list()).containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 0, 90, false",
        "100, 0, 91, true",
        "100, 5, 90, false",
        "100, 99, 99, false",
        "99999, 0, 98975, false"
    })
    void shouldLetAnArchiveTakeNearlyAllFreeSpaceOrItsRequest(long free, int disk, long used, boolean exceeded) {
        var mebibytes = new AtomicLong(free);
        var limit = new ExtractionLimit(() -> mebibytes.get() << 20, Resources.of(1, 1, disk));

        mebibytes.addAndGet(-used);

        assertThat(limit.exceeded()).isEqualTo(exceeded);
    }

    private static void shell(Path directory, String line) throws Exception {
        var process = new ProcessBuilder("sh", "-c", line).directory(directory.toFile());
        assertThat(process.start().waitFor()).isZero();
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
