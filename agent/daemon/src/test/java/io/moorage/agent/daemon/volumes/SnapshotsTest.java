package io.moorage.agent.daemon.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.link.volume.NamedVolume;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {
    private static final String IDLE = "exec sleep 600";
    private static final Duration LIMIT = Duration.ofSeconds(50);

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
    @Tag("system")
    void shouldCopyTheVolumesOfATaskAtOneMomentBetweenItsHooks() throws IOException {
        var first = volume("1", LIMIT, "echo before >>$v1/hooks", "echo after >>$v1/hooks");
        var second = VolumeHost.volume("2", first.settings());
        host.order(first, second);
        host.run("while :; do echo >>$v1/log; echo >>$v2/log; done", first, second);
        awaitGrowth(second);

        host.requestSnapshot(first, second);

        assertThat(host.snapshotOf(first).error()).isEmpty();
        assertThat(host.snapshotOf(second).frozen()).isPositive();
        assertThat(Files.size(host.stored(first).resolve("log"))
                        - Files.size(host.stored(second).resolve("log")))
                .isBetween(0L, 1L);
        assertThat(host.stored(first).resolve("hooks")).hasContent("before");
        assertThat(host.data(first).resolve("hooks")).hasContent("before\nafter");
        assertThat(host.suspensions).containsExactly(true, false);
        awaitGrowth(first);
        Await.until("staging is deleted", () -> Files.notExists(host.data(first).resolveSibling("staging")));
    }

    @Test
    @Tag("system")
    void shouldThawFailAndRunTheLaterHookAtTheLimit() throws IOException {
        var volume = volume("1", Duration.ofNanos(1), "", "touch after");
        host.run("while :; do echo >>$v1/log; done", volume);

        host.requestSnapshot(volume);

        assertThat(host.snapshotOf(volume).error()).contains("freeze limit");
        assertThat(host.stored(volume)).doesNotExist();
        assertThat(host.work.resolve("after")).exists();
        awaitGrowth(volume);
    }

    @Test
    @Tag("system")
    void shouldThawATaskThatIsBeingKilled() throws IOException {
        var volume = volume("1", LIMIT, "", "touch after");
        host.run("while :; do echo >>$v1/log; done", volume);
        host.onFreeze = container -> host.volumes.signalled(container, 15);

        host.requestSnapshot(volume);

        assertThat(host.snapshotOf(volume).error()).contains("interrupted");
        assertThat(host.work.resolve("after")).exists();
        awaitGrowth(volume);
    }

    @Test
    void shouldReportWhatAFailedHookPrinted() {
        var volume = volume("1", LIMIT, "echo locked >&2; exit 3", "touch after");
        host.run(IDLE, volume);

        host.requestSnapshot(volume);

        assertThat(host.snapshotOf(volume).error()).isEqualTo("the 'before' hook exited with status 3. locked");
        assertThat(host.work.resolve("after")).exists();
    }

    @Test
    void shouldSnapshotAnUnusedVolumeWithoutItsHooks() {
        var volume = volume("1", LIMIT, "false", "false");

        host.requestSnapshot(volume);

        assertThat(host.snapshotOf(volume).snapshotId()).isEqualTo("snapshot");
    }

    @Test
    void shouldNotRunAnotherWorkloadsHookInATask() {
        host.run(IDLE, volume("1", LIMIT, "", ""));
        var changed = volume("1", Duration.ZERO, "touch foreign", "");

        host.requestSnapshot(changed);

        assertThat(host.snapshotOf(changed).error()).contains("no running task declares its hooks");
        assertThat(host.work.resolve("foreign")).doesNotExist();
    }

    @Test
    void shouldDelayStartsButNotKillsDuringASnapshot() throws IOException, InterruptedException {
        var volume = volume("1", Duration.ZERO, "touch begun; until [ -e go ]; do sleep 0.02; done", "");
        host.run(IDLE, volume);
        host.requestSnapshot(volume);
        Await.until("the hook runs", () -> Files.exists(host.work.resolve("begun")));

        var killed = host.submit(IDLE, volume);
        var delayed = host.submit(IDLE, volume);
        Await.until(
                "the task waits", () -> "Waiting while a volume is being copied.".equals(host.progress.get(delayed)));
        host.launches.get(killed).interrupt();
        host.launches.get(killed).join();

        assertThat(host.processes).hasSize(1);
        Files.createFile(host.work.resolve("go"));
        Await.until("the task starts", () -> host.processes.containsKey(delayed));
        assertThat(host.processes).doesNotContainKey(killed);
        assertThat(host.snapshotOf(volume).error()).isEmpty();
        assertThat(host.suspensions).isEmpty();
    }

    @Test
    void shouldNotLetOneTeamsSlowSnapshotsHoldUpAnother() {
        var slow =
                new VolumeSettings(Duration.ZERO, 1, Duration.ZERO, "echo >>begun; " + IDLE, "", Duration.ZERO, false);
        var orders = new ArrayList<NamedVolume>();
        for (var digit : List.of("1", "2", "3", "4")) {
            var volume = VolumeHost.volume(digit, slow);
            host.order(volume);
            host.run(IDLE, volume);
            orders.add(withOwnRequest(volume));
        }
        host.order(orders.toArray(NamedVolume[]::new));
        var begun = host.work.resolve("begun").toFile();
        Await.until("two hooks run", () -> begun.length() >= 2);

        orders.add(
                withOwnRequest(NamedVolume.create("5".repeat(32), new Role("other"), "v5", Instant.EPOCH, 16, slow)));
        host.order(orders.toArray(NamedVolume[]::new));

        assertThat(host.snapshotOf(orders.getLast()).error()).isEmpty();
        assertThat(begun).hasSize(2);
    }

    private static NamedVolume withOwnRequest(NamedVolume volume) {
        return volume.edit()
                .holder(Optional.of(VolumeHost.AGENT))
                .snapshotRequest(Optional.of(new NamedVolume.SnapshotRequest(volume.id(), Instant.EPOCH, false)))
                .build();
    }

    @Test
    void shouldGiveUpAHookThatHangs() throws IOException {
        var volume = volume("1", LIMIT, IDLE, "");
        host.run(IDLE, volume);
        var task = VolumeTasks.Mounted.of(host.known.getFirst(), 0, true);

        try (var hooks = new SnapshotHooks(host, Duration.ofMillis(20))) {
            assertThatThrownBy(() -> hooks.before(new CopyStore(host.work).load(), List.of(task)))
                    .hasMessageContaining("did not finish");
        }
    }

    @Test
    void shouldWarnOfALargeVolumeUnlessFilesAreCloned() {
        var small = VolumeHost.volume("1", VolumeSettings.DEFAULT);
        var large = small.edit().sizeMib(100_000).build();

        assertThat(CopyMeter.warning(large, false)).contains("about 200 s");
        assertThat(CopyMeter.warning(large, true)).isEmpty();
        assertThat(CopyMeter.warning(small, false)).isEmpty();
    }

    private NamedVolume volume(String digit, Duration freeze, String before, String after) {
        var volume = VolumeHost.volume(
                digit, new VolumeSettings(Duration.ofDays(1), 1, freeze, before, after, Duration.ZERO, false));
        host.order(volume);
        return volume;
    }

    private void awaitGrowth(NamedVolume volume) throws IOException {
        var log = host.data(volume).resolve("log").toFile();
        long size = log.length();
        Await.until("the task writes", () -> log.length() > size);
    }
}
