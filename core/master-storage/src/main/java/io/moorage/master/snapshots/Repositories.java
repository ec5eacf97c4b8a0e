package io.moorage.master.snapshots;

import io.moorage.api.Role;
import io.moorage.endpoints.restic.RestBackend;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.server.HttpException;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The repositories of all volumes and their quotas. Another leader may change the store, so each leadership has its own. Thread-safe. */
final class Repositories {
    static final String AREA = "snapshots";

    final SnapshotStore store;
    final VolumeRegistry registry;

    private final Map<String, Repository> byId = new ConcurrentHashMap<>();

    Repositories(SnapshotStore store, VolumeRegistry registry) {
        this.store = store;
        this.registry = registry;
    }

    Repository of(String volumeId) {
        return byId.computeIfAbsent(
                volumeId,
                id -> new Repository(
                        id,
                        new RepositoryObjects(store.objects(), id),
                        new RecordCopies(store, registry, id),
                        store.clock()));
    }

    void dropForgotten() {
        byId.keySet().removeIf(id -> !registry.volumes().containsKey(id));
    }

    /** Returns what a grant opens, or throws an {@link HttpException}. Does not block. */
    RestBackend use(String grant) {
        return Optional.ofNullable(byId.get(grant.split("\\.", 2)[0]))
                .orElseThrow(Repository::invalidGrant)
                .use(grant);
    }

    /** Throws an {@link HttpException} if the uploads in progress exceed the quota of the volume's top-level role. */
    void requireRoom(NamedVolume volume) throws IOException {
        var sharing = sharingQuota(volume.role());
        long quota = store.config().get().quotaFor(sharing);
        long used = 0;
        for (var other : sharing) {
            used += of(other.id()).chargedBytes();
        }
        if (used > quota) {
            of(volume.id()).hasGarbage = true;
            throw new HttpException(
                    413,
                    "The snapshots of role '%s' would exceed their quota of %d MiB. Keep fewer snapshots, or ask an operator to raise the setting 'snapshot-quota'."
                            .formatted(topLevel(volume.role()), quota >> 20));
        }
    }

    List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException {
        var bytes = new TreeMap<Role, Long>(Role.BY_TREE);
        for (var volume : registry.volumes().values()) {
            if (visible.test(volume.role())) {
                bytes.merge(volume.role(), of(volume.id()).chargedBytes(), Long::sum);
            }
        }
        return bytes.entrySet().stream()
                .map(use -> new StoreApi.StoreAreaUse(
                        AREA,
                        use.getKey().value(),
                        use.getValue(),
                        Optional.of(store.config().get().quotaFor(sharingQuota(use.getKey()))),
                        "When enough newer ones exist, or a day after the volume is destroyed."))
                .toList();
    }

    private List<NamedVolume> sharingQuota(Role role) {
        var tenant = topLevel(role);
        return registry.volumes().values().stream()
                .filter(volume -> topLevel(volume.role()).equals(tenant))
                .toList();
    }

    private static String topLevel(Role role) {
        return role.value().split("/", 2)[0];
    }
}
