package io.moorage.agent.daemon.volumes.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Staging copies on real file systems in image files. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("mkfs")
class CopyFileSystemsTest {
    private final Path directory;
    private final Path disk;
    private final Path data;
    private final Path staging;

    CopyFileSystemsTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        disk = Files.createDirectory(directory.resolve("disk"));
        data = disk.resolve("data");
        staging = disk.resolve("staging");
    }

    @AfterEach
    void unmount() throws Exception {
        shell("umount -lR disk");
    }

    @ParameterizedTest
    @CsvSource({"ext4,false,false", "xfs,true,false", "btrfs,true,true"})
    void shouldUseTheFastestMethodOfTheFileSystem(String type, boolean clones, boolean snapshots) throws Exception {
        mount(type, 400);

        assertThat(VolumeDirectories.clones(disk)).isEqualTo(clones);
        assertThat(Subvolumes.canSnapshot(data)).isEqualTo(snapshots);
        for (int seed = 0; seed < 5; seed++) {
            StagingCopyTest.assertCaptures(data, seed);
            VolumeDirectories.delete(data);
            VolumeDirectories.create(data);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"xfs", "btrfs"})
    void shouldNeedNoRoomForAClone(String type) throws Exception {
        mount(type, 400);
        shell("yes | head -c 210M > disk/data/table");

        try (var copy = new StagingCopy(data, staging)) {
            copy.prepare();
            copy.capture(Await.TIMEOUT);
            shell("cmp disk/data/table disk/staging/table");
        }
    }

    @Test
    void shouldIncludeNestedSubvolumesAndFilesThatCannotBeCloned() throws Exception {
        mount("btrfs", 400);
        try (var copy = new StagingCopy(data, staging)) {
            copy.prepare();
            shell(
                    "cd disk/data; btrfs subvolume create nested; echo a > nested/a; touch raw; chattr +C raw; seq 9999 >> raw");

            copy.capture(Await.TIMEOUT);

            assertThat(RandomTree.describe(staging)).isEqualTo(RandomTree.describe(data));
        }
        VolumeDirectories.delete(data);
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    void shouldFailBeforeTheDiskIsFull() throws Exception {
        mount("ext4", 100);
        shell("yes | head -c 50M > disk/data/table");

        try (var copy = new StagingCopy(data, staging)) {
            assertThatThrownBy(copy::prepare).hasMessageContaining("no room");
            assertThat(disk.toFile().getUsableSpace()).isPositive();
        }
    }

    @Test
    void shouldOmitDevicesAndStopAtAMount() throws Exception {
        mount("ext4", 100);
        shell("mknod disk/data/null c 1 3");
        try (var copy = new StagingCopy(data, staging)) {
            copy.prepare();
            assertThat(staging).isEmptyDirectory();
            shell("cd disk; mkdir other data/m; touch other/file; mount --bind other data/m");

            assertThatThrownBy(() -> copy.capture(Await.TIMEOUT)).hasMessageContaining("'m': a file system is mounted");
        }
        assertThatThrownBy(() -> VolumeDirectories.delete(data)).hasMessageContaining("mounted");
        assertThat(disk.resolve("other/file")).exists();
    }

    private void mount(String type, int sizeMib) throws Exception {
        shell("truncate -s %dM image; mkfs.%s -q image; mount -o loop image disk".formatted(sizeMib, type));
        VolumeDirectories.create(data);
    }

    private void shell(String script) throws Exception {
        var process = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
    }
}
