package io.moorage.master.snapshots;

import static io.moorage.master.snapshots.FakeLeader.ID;
import static io.moorage.master.snapshots.FakeLeader.OTHER_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.endpoints.restic.RestBackend;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepositoryGrantsTest {
    private static final String HASH = "1".repeat(64);
    private static final String PACK = "data/" + HASH;

    private FakeLeader leader;
    private String grant;

    @BeforeEach
    void open(@TempDir Path home) throws Exception {
        leader = new FakeLeader(home);
        grant = leader.toBackUp(ID).grant();
        leader.post(grant, "config", "config");
        leader.post(grant, PACK, "0123456789");
    }

    @Test
    void shouldDeleteAndReplaceNothingButLocks() throws Exception {
        for (var path : List.of("config", PACK)) {
            assertThatThrownBy(() -> send(grant, "DELETE", path)).hasMessageContaining("Only the leading master");
            assertThatThrownBy(() -> leader.post(grant, path, "other")).hasMessageContaining("cannot replace");
        }
        assertThatThrownBy(() -> leader.post(grant, "keys/" + HASH, "key")).hasMessageContaining("add a key");
        leader.post(grant, "locks/" + HASH, "lock");

        assertThat(send(grant, "GET", "locks/").body()).hasContent("[]");
        assertThat(send(grant, "DELETE", "locks/" + HASH).status()).isEqualTo(200);
        assertThat(send(grant, "GET", PACK).body()).hasContent("0123456789");
    }

    @Test
    void shouldAcceptARepeatedUploadOnlyWithTheSameContent() throws Exception {
        leader.post(grant, PACK, "0123456789");

        for (var other : List.of("012345678", "0123456789a", "012345678x")) {
            assertThatThrownBy(() -> leader.post(grant, PACK, other)).hasMessageContaining("cannot replace");
        }
        assertThat(send(grant, "GET", PACK).body()).hasContent("0123456789");
    }

    @Test
    void shouldKnowAStoreWithoutARecordByItsSnapshots() throws Exception {
        assertThat(StoredSnapshots.allMissing(leader.volumes.values(), leader.store))
                .isFalse();
        leader.post(grant, "snapshots/" + HASH, "snapshot");
        leader.accept(HASH);
        assertThat(StoredSnapshots.allMissing(leader.volumes.values(), leader.store))
                .isFalse();

        // Release 0.5 started such a repository below an empty mount point.
        leader.store.objects.remove(leader.keys("snapshots").getFirst());

        assertThat(StoredSnapshots.allMissing(leader.volumes.values(), leader.store))
                .isTrue();
    }

    @Test
    void shouldNotStartAnotherRepositoryForAVolumeWithSnapshots() {
        leader.accept(HASH);
        leader.store.objects.clear();

        assertThatThrownBy(() -> leader.toBackUp(ID)).hasMessageContaining("repository is missing");
        assertThat(leader.store.objects).isEmpty();
    }

    @Test
    void shouldRejectASecondUploadOfAnObjectAndLimitTheOthers() {
        var repository = leader.grants.repositories().of(ID);

        assertThatThrownBy(() -> repository.upload("index/" + HASH, 1, () -> leader.post(grant, "index/" + HASH, "x")))
                .hasMessageContaining("busy");
        assertThatThrownBy(() -> uploadAtOnce(repository, Repository.UPLOADS_MAX + 1))
                .hasMessageContaining("limit 16");
        assertThatThrownBy(() -> leader.backend(grant)
                        .send(new RestBackend.Request(
                                "POST",
                                "index/" + HASH,
                                Optional.empty(),
                                RepositoryGrants.OBJECT_BYTES_MAX + 1,
                                InputStream.nullInputStream())))
                .hasMessageContaining("at most");
    }

    private static void uploadAtOnce(Repository repository, int count) throws IOException {
        if (count > 0) {
            repository.upload("data/" + count, 1, () -> uploadAtOnce(repository, count - 1));
        }
    }

    @Test
    void shouldServeAnyRangeAndNoPathOutsideTheRepository() throws Exception {
        var random = new Random(1);
        var parts = List.of("..", "", "records", "data", "damaged", OTHER_ID, "%2e", HASH);
        for (int i = 0; i < 300; i++) {
            int first = random.nextInt(12);
            int last = first + random.nextInt(6);
            var response = leader.backend(grant)
                    .send(new RestBackend.Request(
                            "GET", PACK, Optional.of("bytes=" + first + "-" + last), 0, InputStream.nullInputStream()));
            assertThat(response.status()).isEqualTo(last < 10 ? 206 : 416);
            assertThat(response.body()).hasContent(last < 10 ? "0123456789".substring(first, last + 1) : "");

            var path = random.ints(2 + random.nextInt(3), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining("/"));
            if (!Set.of(PACK, "data/").contains(path)) {
                assertThatThrownBy(() -> send(grant, "GET", path), "%s", path)
                        .hasMessageContaining("not that of an object");
            }
        }
    }

    @Test
    void shouldServeOnlyTheHolderOfTheCurrentGeneration() {
        var original = leader.volume();
        for (var changed : List.of(
                original.edit().generation(2),
                original.edit().holder(Optional.of(new AgentId("west"))),
                original.edit().lost(true),
                original.edit().unconfirmed(true),
                original.edit().destroyedAt(Optional.of(leader.now)),
                original.edit().snapshotRequest(Optional.empty()))) {
            leader.volumes.put(ID, changed.build());

            assertThatThrownBy(() -> leader.post(grant, "snapshots/" + HASH, "x"))
                    .hasMessageContaining("not valid");
            assertThatThrownBy(() -> leader.grants.open(FakeLeader.AGENT, new ToMaster.OpenRepository(1, ID, 1, true)))
                    .hasMessageContaining("no order");
        }
    }

    @Test
    void shouldEndAGrantThatIsIdleOrFromAnotherLeader() throws Exception {
        for (int i = 0; i < 100; i++) {
            leader.now = leader.now.plus(Repository.IDLE_MAX);
            assertThat(send(grant, "GET", PACK).status()).isEqualTo(200);
        }
        leader.now = leader.now.plus(Repository.IDLE_MAX).plusSeconds(1);
        assertThatThrownBy(() -> send(grant, "GET", PACK)).hasMessageContaining("not valid");

        var second = leader.toBackUp(ID).grant();
        leader.failOver();
        assertThatThrownBy(() -> send(second, "GET", PACK)).hasMessageContaining("not valid");
    }

    @Test
    void shouldLetARestoreOnlyReadItsSourceInTheSameRole() throws Exception {
        leader.add(OTHER_ID, "blue");
        assertThatThrownBy(() -> leader.toRestore(OTHER_ID, HASH)).hasMessageContaining("in this role");

        leader.add(OTHER_ID, "red");
        var access = leader.toRestore(OTHER_ID, HASH);
        assertThat(send(access.grant(), "GET", PACK).status()).isEqualTo(200);
        assertThatThrownBy(() -> leader.post(access.grant(), "index/" + HASH, "x"))
                .hasMessageContaining("writing");

        leader.edit(OTHER_ID, volume -> volume.source(Optional.empty()));
        assertThatThrownBy(() -> send(access.grant(), "GET", PACK)).hasMessageContaining("not valid");
        assertThat(leader.toBackUp(OTHER_ID).password()).isNotEqualTo(access.password());
    }

    @Test
    void shouldShareTheQuotaWithinATopLevelRoleOnly() throws Exception {
        leader.config = new SnapshotConfig(Optional.of(1L << 20), Duration.ofDays(7));
        leader.failOver();
        var large = "x".repeat(1_000_000);

        leader.add(OTHER_ID, "red/child");
        assertThatThrownBy(() -> leader.post(leader.toBackUp(OTHER_ID).grant(), PACK, large))
                .hasMessageContaining("role 'red' would exceed their quota of 1 MiB");
        leader.add(OTHER_ID, "blue");
        leader.post(leader.toBackUp(OTHER_ID).grant(), PACK, large);

        assertThat(leader.grants.repositories().usage(new Role("blue")::equals))
                .extracting(StoreApi.StoreAreaUse::bytes)
                .containsExactly(1_000_000L);
    }

    @Test
    void shouldNotRaiseTheQuotaForAVolumeThatWasNeverPlaced() {
        var unplaced = leader.volume().edit().holder(Optional.empty()).build();

        assertThat(leader.config.quotaFor(List.of(unplaced)))
                .isEqualTo(leader.config.quotaFor(List.of()))
                .isLessThan(leader.config.quotaFor(List.of(leader.volume())));
    }

    @Test
    void shouldInitializeAgainOnlyARepositoryWithoutData() throws Exception {
        leader.store.delete(leader.keys("config").getFirst());
        leader.post(grant, "keys/" + HASH, "key");
        assertThatThrownBy(() -> leader.toBackUp(ID)).hasMessageContaining("lacks its 'config'");
        assertThat(leader.keys("keys")).hasSize(1);

        leader.store.delete(leader.keys("data").getFirst());
        assertThat(leader.toBackUp(ID).error()).isEmpty();
        assertThat(leader.keys("keys")).isEmpty();
    }

    @Test
    void shouldExportOnlyWhatWasRecordedAtItsStart() throws Exception {
        leader.post(grant, "snapshots/" + HASH, "x");
        leader.post(grant, "snapshots/" + "2".repeat(64), "x");
        leader.accept(HASH);

        var export = leader.grants.export(leader.volume(), () -> true);
        leader.post(leader.toBackUp(ID).grant(), "index/" + HASH, "later");

        assertThat(export.files())
                .extracting(StoreApi.RepositoryFile::path)
                .containsExactlyInAnyOrder("config", PACK, "snapshots/" + HASH);
        assertThat(send(export.grant(), "GET", "index/" + HASH).status()).isEqualTo(404);
    }

    @Test
    void shouldEndAnExportWithItsCallersRight() throws Exception {
        leader.accept(HASH);
        var authorized = new AtomicBoolean(true);
        var export = leader.grants.export(leader.volume(), authorized::get);
        assertThat(send(export.grant(), "GET", PACK).status()).isEqualTo(200);

        authorized.set(false);

        assertThatThrownBy(() -> send(export.grant(), "GET", PACK)).hasMessageContaining("not valid");
    }

    @Test
    void shouldMakeABackupWaitForMaintenanceButNotARestore() throws Exception {
        leader.post(grant, "snapshots/" + HASH, "unrecorded");
        var repository = leader.grants.repositories().of(ID);
        assertThat(repository.acquire()).isFalse();

        assertThat(leader.toBackUp(ID).retry()).isTrue();
        assertThat(leader.runs).hasSize(1);

        assertThat(leader.toRestore(ID, HASH).error()).isEmpty();
        assertThat(repository.isAcquired()).isFalse();
    }

    @Test
    void shouldNotPruneWhileAnUnrecordedSnapshotMayBeNeeded() throws Exception {
        leader.post(grant, "snapshots/" + HASH, "unrecorded");
        var requested = leader.volume();
        var idle = requested.edit().snapshotRequest(Optional.empty()).build();
        leader.failOver();
        for (var volume : List.of(
                requested,
                idle.edit().lost(true).build(),
                idle.edit().unconfirmed(true).build(),
                idle)) {
            leader.volumes.put(ID, volume);
            leader.held = volume.equals(idle);
            leader.grants.maintenance().startDue();
            assertThat(leader.runs).isEmpty();
        }

        leader.held = false;
        leader.grants.maintenance().startDue();
        assertThat(leader.runs).hasSize(1);
    }

    @Test
    void shouldDeleteADestroyedVolumeOnlyWhenNothingNeedsIt() throws Exception {
        leader.edit(ID, volume -> volume.destroyedAt(Optional.of(leader.now)));
        leader.maintainAfter(NamedVolume.RETENTION);
        leader.leased = false;
        leader.maintainAfter(Duration.ofHours(1));
        leader.leased = true;
        leader.add(OTHER_ID, "red");
        leader.edit(OTHER_ID, volume -> volume.source(Optional.of(new VolumeSource.Snapshot(ID, HASH))));
        leader.maintainAfter(Duration.ofHours(1));
        assertThat(leader.keys("data")).hasSize(1);

        leader.volumes.remove(OTHER_ID);
        leader.store.changesLeft = 1;
        leader.maintainAfter(Duration.ofHours(1));
        assertThat(leader.submitted).isEmpty();
        assertThat(leader.grants.maintenance().problem()).get().asString().contains("'orders'", "The store is down");

        leader.store.changesLeft = Integer.MAX_VALUE;
        leader.maintainAfter(Duration.ofHours(1));
        new RecordSync(leader.grants.repositories()).run();
        assertThat(leader.store.objects).isEmpty();
        assertThat(leader.submitted).containsExactly(new VolumeChange.Forget(ID));
        assertThat(leader.grants.maintenance().problem()).isEmpty();
    }

    @Test
    void shouldCountAutomaticAndRequestedSnapshotsApart() {
        for (var id : List.of("requested", "auto-1", "auto-2", "auto-3")) {
            leader.edit(
                    ID,
                    volume -> volume.snapshotRequest(
                            Optional.of(new NamedVolume.SnapshotRequest(id, leader.now, id.startsWith("auto")))));
            leader.accept(id);
        }
        assertThat(Retention.expired(leader.volume())).containsOnly("auto-1", "auto-2");

        leader.submit(new VolumeChange.Verified(ID, Set.of(), Set.of("auto-1", "auto-3"), ""));
        assertThat(Retention.expired(leader.volume())).containsOnly("auto-1");
    }

    private RestBackend.Response send(String token, String method, String path) throws IOException {
        return leader.backend(token).send(RestBackend.Request.of(method, path));
    }
}
