package io.moorage.agent.daemon.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.disk.Subdirectories;
import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Resource;
import io.moorage.api.ResourceKind;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeCopy.Phase;
import io.moorage.link.volume.VolumeCopy.State;
import io.moorage.link.volume.VolumeSource;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostedVolumesTest {
    private static final NamedVolume VOLUME = VolumeHost.volume("1", VolumeSettings.DEFAULT);

    private VolumeHost host;

    @BeforeEach
    void start(@TempDir Path work) throws IOException {
        host = new VolumeHost(work);
    }

    @AfterEach
    void stop() {
        host.close();
    }

    @Test
    void shouldStartATaskWhoseOrdersComeLateAndKeepItsDataWithoutOrders() throws IOException {
        var id = host.submit("head -c 100000 /dev/urandom >$v1/file", VOLUME);
        Await.until(
                "the task reports its wait",
                () -> host.progress.getOrDefault(id, "").startsWith("Waiting, because volume 'v1' cannot be mounted"));
        host.order(VOLUME);
        var data = host.data(VOLUME);
        Await.until("the task has written", () -> data.resolve("file").toFile().length() == 100_000);
        var staging = Files.createDirectories(data.resolveSibling("staging/data"));

        host.order();
        host.restart();

        assertThat(host.await(VOLUME, copy -> copy.usedBytes() >= 100_000).state())
                .isEqualTo(State.CURRENT);
        assertThat(Files.getPosixFilePermissions(data.resolve("..")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        Await.until("the staging copy is deleted", () -> Files.notExists(staging));
    }

    @Test
    void shouldKeepTheOldDataWhileARestoreFailsAndAfterItSucceeds() throws IOException {
        host.order(VOLUME);
        var old = Files.writeString(host.data(VOLUME).resolve("file"), "newer");
        var restored = restoring();

        host.order(restored);
        assertThat(transferError()).isEqualTo("the store is down");
        Files.writeString(Files.createDirectory(host.stored(VOLUME)).resolve("file"), "older");
        host.restart();

        assertThat(host.data(restored).resolve("file")).hasContent("older");
        assertThat(old).hasContent("newer");
        Await.until("the disk account has it", () -> host.volumes.bytesByKind().containsKey("kept-volumes"));
    }

    @Test
    void shouldKeepNothingOfAFailedRestore() throws IOException {
        var outside = Files.createDirectories(host.work.resolve("outside/data"));
        var file = Files.writeString(outside.resolve("file"), "another team's");
        var sound = host.restore;
        host.restore = (volume, source, directory) -> {
            host.restore = sound;
            Files.createFile(directory.resolve("partial"));
            Files.createSymbolicLink(directory.resolveSibling("disk"), outside.resolveSibling(""));
            throw new IOException("not a volume");
        };
        host.order(restoring());
        assertThat(transferError()).isNotEmpty();
        host.volumes.close();
        try (var left = Files.walk(host.work)) {
            assertThat(left.toList()).noneMatch(path -> path.endsWith("partial"));
        }

        var readOnly = PosixFilePermissions.fromString("r-x------");
        Files.setPosixFilePermissions(Files.createDirectory(host.stored(VOLUME)), readOnly);
        host.restart();

        assertThat(Files.getPosixFilePermissions(host.data(restoring()))).isEqualTo(readOnly);
        assertThat(file).exists();
    }

    private static NamedVolume restoring() {
        return VOLUME.edit()
                .generation(2)
                .source(Optional.of(new VolumeSource.Snapshot(VOLUME.id(), "s")))
                .build();
    }

    @Test
    void shouldRejectAMoveWithoutRoomAndDeleteItsCopy() {
        var elsewhere = VOLUME.edit()
                .sizeMib(VolumeMount.SIZE_MIB_MAX)
                .holder(Optional.of(new AgentId("other")))
                .source(Optional.empty())
                .build();

        host.order(elsewhere
                .edit()
                .move(Optional.of(new NamedVolume.Move("m", VolumeHost.AGENT, Instant.EPOCH, false)))
                .build());

        assertThat(transferError()).contains("no room for the volume");
        host.order(elsewhere);
        Await.until(
                "the copy is deleted",
                () -> Subdirectories.of(host.work.resolve(CopyStore.DIRECTORY)).isEmpty());
    }

    @Test
    void shouldLeaveACopyWithADamagedRecordAlone() throws IOException {
        host.order(VOLUME);
        var data = host.data(VOLUME);

        Files.writeString(data.resolveSibling("copy.json"), "{");

        assertThat(new CopyStore(host.work).load()).isEmpty();
        assertThat(data).isDirectory();
    }

    @ParameterizedTest
    @CsvSource({"., roles", "other, roles", "other, orphaned/batch"})
    void shouldAdoptAPersistentVolumeWithoutCopying(String disk, String parent) throws IOException {
        var root = host.work.resolve(disk).normalize();
        var old = Files.createDirectories(root.resolve("volumes/" + parent + "/team/old"));
        var inode = Files.getAttribute(Files.writeString(old.resolve("file"), "rows"), "unix:ino");
        var kind = ResourceKind.reserved(Reservation.dynamic(VOLUME.role(), Optional.empty()))
                .on(
                        Optional.of(new Disk(
                                Optional.of(new Disk.Persistence("old", Optional.empty())),
                                Optional.of(new Disk.Volume("data", Disk.Volume.Mode.RW)),
                                Optional.of(Disk.Source.of(Disk.Source.Type.PATH, root.toString())))),
                        false);

        host.order(VOLUME.edit()
                .source(Optional.of(new VolumeSource.Adopted(
                        Resources.NONE.with(Resource.of(Resources.DISK, Value.Scalar.of(16), kind)))))
                .build());

        assertThat(host.volumes.isAdopting(root.resolve("volumes/roles/team/old")))
                .isTrue();
        assertThat(host.data(VOLUME)).startsWith(root);
        assertThat(Files.getAttribute(host.data(VOLUME).resolve("file"), "unix:ino"))
                .isEqualTo(inode);
        assertThat(old).doesNotExist();
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldKeepALeaseAcrossARestartAndEnforceItWithoutTheAgent() throws Exception {
        var leased = VolumeHost.volume(
                "1", new VolumeSettings(Duration.ZERO, 1, Duration.ZERO, "", "", Duration.ofSeconds(10), false));
        host.order(leased);
        var task = host.run("exec sleep 600", leased);

        host.restart();
        assertThat(task.waitFor(13, TimeUnit.SECONDS))
                .as("killed by the first run's watchdog")
                .isFalse();
        host.responding = false;
        host.restart();
        host.data(leased);
        host.volumes.close();

        Await.until("the task is killed", () -> !task.isAlive());
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    @Tag("root")
    @Tag("mkfs")
    void shouldEnforceAndRaiseTheSizeOnBtrfs() throws Exception {
        assertThat(shell("truncate -s 400M image; mkfs.btrfs -q image; mkdir disk; mount -o loop image disk"))
                .isZero();
        try (var btrfs = new VolumeHost(host.work.resolve("disk"))) {
            btrfs.order(VOLUME);
            var write = "dd if=/dev/urandom bs=1M count=24 conv=fsync of=" + btrfs.data(VOLUME);
            btrfs.await(VOLUME, VolumeCopy::enforced);
            assertThat(btrfs.reported.clones()).isTrue();
            assertThat(shell(write + "/first")).isNotZero();
            btrfs.requestSnapshot(VOLUME);
            assertThat(btrfs.snapshotOf(VOLUME).error()).isEmpty();
            assertThat(shell("rm " + btrfs.data(VOLUME) + "/first")).isZero();

            btrfs.order(VOLUME.edit().sizeMib(64).build());

            Await.until("the volume has grown", () -> shell(write + "/second") == 0);

            btrfs.order(restoring().edit().sizeMib(64).build());
            assertThat(btrfs.data(restoring()).resolve("first")).exists();
            btrfs.await(VOLUME, copy -> copy.generation() == 2 && copy.enforced());
        } finally {
            shell("umount -l disk");
        }
    }

    private int shell(String script) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-ec", script)
                .directory(host.work.toFile())
                .start()
                .waitFor();
    }

    private String transferError() {
        return host.await(
                        VOLUME,
                        copy -> copy.transfer()
                                .filter(transfer -> transfer.phase() == Phase.FAILED)
                                .isPresent())
                .transfer()
                .orElseThrow()
                .error();
    }
}
