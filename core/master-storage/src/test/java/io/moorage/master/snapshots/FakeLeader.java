package io.moorage.master.snapshots;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.endpoints.restic.RestBackend;
import io.moorage.engine.change.RotatedKey;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolumeBuilder;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.link.volume.VolumeSource;
import io.moorage.master.backup.FakeObjectStore;
import io.moorage.master.secrets.SecretCipher;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A leader's snapshot classes on a store and a registry in memory. Maintenance runs when a test says so. */
final class FakeLeader implements VolumeRegistry {
    static final AgentId AGENT = new AgentId("east");
    static final String ID = "a".repeat(32);
    static final String OTHER_ID = "b".repeat(32);

    final FakeObjectStore store = new FakeObjectStore();
    final Map<String, NamedVolume> volumes = new ConcurrentHashMap<>();
    final List<VolumeChange> submitted = new ArrayList<>();
    final Deque<Runnable> runs = new ArrayDeque<>();
    final Path home;

    ClusterId cluster = new ClusterId(UUID.randomUUID().toString());
    ClusterSecret secret = ClusterSecret.random();
    SnapshotConfig config = new SnapshotConfig(Optional.empty(), Duration.ofDays(7));
    Optional<RotatedKey> rotated = Optional.empty();
    volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    volatile boolean held;
    volatile boolean leased = true;
    RepositoryGrants grants;

    FakeLeader(Path home) throws IOException {
        this.home = home;
        add(ID, "red");
        failOver();
    }

    void failOver() throws IOException {
        var cipher = new SecretCipher(new Keyring(secret, Optional.empty(), home.resolve("keys")), () -> rotated);
        var repositories = new Repositories(
                new SnapshotStore(
                        store,
                        () -> config,
                        RecoveryKey.of(secret),
                        cipher,
                        key -> {},
                        home.resolve("scratch"),
                        () -> now),
                this);
        grants = new RepositoryGrants(repositories, new RepositorySchedule(repositories, runs::add));
    }

    /** Adds a volume that keeps one snapshot. */
    void add(String id, String role) {
        var settings = new VolumeSettings(Duration.ofDays(1), 1, Duration.ZERO, "", "", Duration.ZERO, false);
        volumes.put(
                id,
                NamedVolume.create(id, new Role(role), "orders", now, 10, settings)
                        .edit()
                        .holder(Optional.of(AGENT))
                        .source(Optional.empty())
                        .build());
    }

    NamedVolume volume() {
        return volumes.get(ID);
    }

    void edit(String id, UnaryOperator<NamedVolumeBuilder> change) {
        volumes.put(id, change.apply(volumes.get(id).edit()).build());
    }

    ToAgent.RepositoryAccess toBackUp(String id) throws Exception {
        edit(
                id,
                volume -> volume.snapshotRequest(Optional.of(
                        new NamedVolume.SnapshotRequest(UUID.randomUUID().toString(), now, true))));
        return grants.open(
                AGENT, new ToMaster.OpenRepository(1, id, volumes.get(id).generation(), true));
    }

    ToAgent.RepositoryAccess toRestore(String id, String snapshotId) throws Exception {
        edit(id, volume -> volume.source(Optional.of(new VolumeSource.Snapshot(ID, snapshotId))));
        return grants.open(
                AGENT, new ToMaster.OpenRepository(1, id, volumes.get(id).generation(), false));
    }

    /** Accepts the result of the open request. */
    void accept(String snapshotId) {
        var all = new ArrayList<>(volume().snapshots());
        all.add(new VolumeSnapshot(
                snapshotId, 1, volume().snapshotRequest().orElseThrow(), 0, Duration.ZERO, Optional.empty(), false));
        edit(ID, volume -> volume.snapshots(all).snapshotRequest(Optional.empty()));
    }

    RestBackend backend(String grant) {
        return request -> grants.repositories().use(grant).send(request);
    }

    void post(String grant, String path, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        backend(grant)
                .send(new RestBackend.Request(
                        "POST", path, Optional.empty(), bytes.length, new ByteArrayInputStream(bytes)));
    }

    void maintainAfter(Duration time) throws IOException {
        now = now.plus(time);
        grants.maintenance().startDue();
        while (!runs.isEmpty()) {
            runs.remove().run();
        }
    }

    List<String> keys(String directory) {
        return store.objects.keySet().stream()
                .filter(key -> key.startsWith("volumes/" + ID + "/" + directory))
                .toList();
    }

    @Override
    public ClusterId clusterId() {
        return cluster;
    }

    @Override
    public Map<String, NamedVolume> volumes() {
        return volumes;
    }

    @Override
    public boolean held() {
        return held;
    }

    @Override
    public void requireLease() {
        if (!leased) {
            throw LeaderRegistry.notLeader();
        }
    }

    @Override
    public Optional<NamedVolume> await(String volumeId, Predicate<NamedVolume> condition) {
        return Optional.ofNullable(volumes.get(volumeId)).filter(condition);
    }

    @Override
    public void submit(VolumeChange change) {
        submitted.add(change);
        if (change instanceof VolumeChange.ForgetSnapshots forget) {
            edit(
                    ID,
                    volume -> volume.snapshots(volume().snapshots().stream()
                            .filter(one -> !forget.snapshotIds().contains(one.id()))
                            .toList()));
        } else if (change instanceof VolumeChange.Verified result) {
            edit(
                    ID,
                    volume -> volume.snapshots(volume().snapshots().stream()
                            .map(one -> new VolumeSnapshot(
                                    one.id(),
                                    1,
                                    one.request(),
                                    0,
                                    Duration.ZERO,
                                    Optional.of(now),
                                    result.damaged().contains(one.id())))
                            .toList()));
        }
    }
}
