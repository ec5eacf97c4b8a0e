package io.moorage.master.snapshots;

import static io.moorage.master.snapshots.FakeLeader.ID;
import static io.moorage.master.snapshots.FakeLeader.OTHER_ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.VolumeSettings;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.endpoints.restic.Restic;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.ToAgent;
import io.moorage.link.volume.VolumeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real restic on two snapshots that share no data, of which the older has expired. */
@Tag("restic")
@Tag("full")
@Tag("scenarios")
class MaintenanceRunTest {
    private static final int FILE_BYTES = 200_000;

    private FakeLeader leader;
    private String older;
    private String newer;
    private String olderPack;
    private String newerPack;

    @BeforeEach
    void backUpTwice(@TempDir Path home) throws Exception {
        leader = new FakeLeader(home);
        restic(leader.toBackUp(ID)).run("init").orThrow();
        older = backUp(1);
        olderPack = packs().getFirst();
        newer = backUp(2);
        newerPack = packs().stream()
                .filter(pack -> !pack.equals(olderPack))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldFinishASnapshotAndAPruneDespiteTransientErrors() throws Exception {
        var failed = ConcurrentHashMap.<String>newKeySet();
        leader.store.beforePut = key -> {
            if (key.contains("/index/") && key.startsWith("volumes/" + ID) && failed.add(key)) {
                throw new IOException("Slow down.");
            }
        };
        leader.store.afterPut = key -> {
            if (key.contains("/data/") && failed.add(key)) {
                throw new IOException("The response was lost.");
            }
        };
        leader.maintainAfter(Duration.ZERO);
        assertThat(leader.grants.maintenance().problem()).isEmpty();
        assertThat(packs()).containsOnly(newerPack);

        assertRestores(backUp(3), 3);
        assertThat(failed).hasSizeGreaterThan(2);
    }

    @Test
    void shouldRepairAFewPacksAtATime() throws Exception {
        leader.edit(ID, volume -> volume.settings(VolumeSettings.DEFAULT));
        for (int seed = 3; seed < 3 + MaintenanceRun.PACKS_PER_REPAIR_MAX; seed++) {
            backUp(seed);
        }
        var broken = packs();
        broken.forEach(pack -> leader.store.objects.get(pack)[1_000] ^= 1);
        var copies = new ConcurrentSkipListSet<Long>();
        leader.store.beforePut = key -> {
            if (key.contains("/damaged/")) {
                try (var files = Files.list(leader.home.resolve("scratch").resolve(ID))) {
                    copies.add(files.filter(Files::isRegularFile).count());
                }
            }
        };

        leader.maintainAfter(RepositorySchedule.FIRST_VERIFICATION);

        assertThat(leader.keys("damaged")).hasSameSizeAs(broken);
        assertThat(copies).containsExactly(2L, (long) MaintenanceRun.PACKS_PER_REPAIR_MAX);
    }

    @Test
    void shouldFinishPruningAfterAFailureAtEachStep() throws Exception {
        leader.store.objects.put("volumes/" + ID + "/snapshots/" + "f".repeat(64), new byte[100]);

        for (int changes = 0; packs().contains(olderPack); changes++) {
            assertThat(changes).as("%s", leader.grants.maintenance().problem()).isLessThan(10);
            leader.store.changesLeft = changes;
            leader.maintainAfter(RepositorySchedule.PAUSE_MIN);
        }

        assertThat(Retention.ids(leader.volume())).containsOnly(newer);
        assertThat(leader.keys("snapshots")).hasSize(1);
        assertRestores(newer, 2);
    }

    @Test
    void shouldDeleteNothingOnceARestoreStartsOrWhileAnotherClusterListsIt() throws Exception {
        leader.add(OTHER_ID, "red");
        leader.grants.maintenance().startDue();
        leader.toRestore(OTHER_ID, newer);
        leader.runs.remove().run();
        assertThat(leader.submitted).isEmpty();
        assertThat(leader.grants.maintenance().problem()).isEmpty();

        leader.cluster = ClusterLineage.successor(leader.cluster, leader.now);
        leader.failOver();
        leader.maintainAfter(Duration.ZERO);
        assertThat(Retention.ids(leader.volume())).containsOnly(newer);
        assertThat(packs()).contains(olderPack);

        leader.maintainAfter(RecordCopies.FOREIGN_AGE_MAX.plusDays(1));
        assertThat(leader.submitted).contains(new VolumeChange.Verified(ID, Set.of(newer), Set.of(), ""));
        leader.maintainAfter(Duration.ZERO);
        assertThat(packs()).containsOnly(newerPack);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepAnExpiredSnapshotIfTheNewerLacksData(boolean truncated) throws Exception {
        leader.store.objects.compute(newerPack, (key, bytes) -> truncated ? Arrays.copyOf(bytes, 1_000) : null);

        leader.maintainAfter(Duration.ZERO);
        assertThat(leader.grants.maintenance().problem()).get().asString().contains("nothing was deleted");
        leader.maintainAfter(Duration.ZERO);
        leader.maintainAfter(RepositorySchedule.PAUSE_MIN);

        assertThat(damaged()).containsOnly(newer);
        var healed = backUp(2);
        assertThat(packs()).contains(olderPack);
        assertRestores(healed, 2);
    }

    @Test
    void shouldFindAFlippedBitButNotBlameAnOutageAndStoreTheDataAgain() throws Exception {
        leader.store.objects.get(newerPack)[1_000] ^= 1;
        leader.store.unreadable = olderPack::equals;
        leader.maintainAfter(RepositorySchedule.FIRST_VERIFICATION);
        assertThat(leader.submitted).isEmpty();
        assertThat(leader.grants.maintenance().problem()).get().asString().contains("Cannot verify", "down");

        leader.store.unreadable = key -> false;
        leader.maintainAfter(RepositorySchedule.PAUSE_MIN);
        assertThat(damaged()).containsOnly(newer);
        assertThat(leader.keys("damaged")).hasSize(1);

        assertRestores(backUp(2), 2);
    }

    @Test
    void shouldRebuildADamagedIndexWhenARestoreIsRetried() throws Exception {
        leader.store.objects.get(leader.keys("index").getFirst())[20] ^= 1;
        leader.toRestore(ID, newer);
        leader.toRestore(ID, newer);

        leader.maintainAfter(Duration.ZERO);

        assertThat(leader.submitted).containsExactly(new VolumeChange.Verified(ID, Set.of(older, newer), Set.of(), ""));
    }

    private List<String> damaged() {
        return leader.volume().snapshots().stream()
                .filter(VolumeSnapshot::damaged)
                .map(VolumeSnapshot::id)
                .toList();
    }

    private List<String> packs() {
        return leader.keys("data").stream()
                .filter(key -> leader.store.objects.get(key).length > FILE_BYTES)
                .toList();
    }

    private String backUp(int seed) throws Exception {
        Files.write(leader.home.resolve("file"), content(seed));
        var id = restic(leader.toBackUp(ID))
                .run("backup", "--json", "--force", "file")
                .orThrow()
                .summary()
                .getString("snapshot_id");
        leader.accept(id);
        return id;
    }

    private void assertRestores(String snapshotId, int seed) throws Exception {
        restic(leader.toRestore(ID, snapshotId))
                .run("restore", "--no-cache", "--target=out", snapshotId)
                .orThrow();
        assertThat(leader.home.resolve("out/file")).hasBinaryContent(content(seed));
    }

    private Restic restic(ToAgent.RepositoryAccess access) {
        return new Restic(leader.backend(access.grant()), access.password(), leader.home, false);
    }

    private static byte[] content(int seed) {
        var bytes = new byte[FILE_BYTES];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
