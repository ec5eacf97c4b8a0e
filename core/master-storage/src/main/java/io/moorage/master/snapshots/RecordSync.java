package io.moorage.master.snapshots;

import io.moorage.api.ClusterId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.volume.NamedVolume;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Copies the registry's records to the store and, after a restore of the masters, back. Blocks; for one thread. */
final class RecordSync {
    private final Repositories repositories;
    private final VolumeRegistry registry;

    /** Volumes in the store that the registry may lack. */
    private final Set<String> unknown = new HashSet<>();

    private boolean listed;
    private boolean wasHeld;

    RecordSync(Repositories repositories) {
        this.repositories = repositories;
        registry = repositories.registry;
    }

    /** Does what is left of this and of maintenance when there is no store. */
    static void runWithoutStore(VolumeRegistry registry, Instant now) {
        for (var volume : registry.volumes().values()) {
            if (volume.unconfirmed()) {
                registry.submit(new VolumeChange.Confirm(volume.id(), Optional.empty()));
            } else if (!registry.held() && Retention.isExpired(volume, now)) {
                registry.submit(new VolumeChange.Forget(volume.id()));
            }
        }
    }

    /** Handles every volume, and then throws the first failure. */
    void run() throws IOException {
        findUnknown();
        var volumes = registry.volumes();
        unknown.removeAll(volumes.keySet());
        var failures = new ArrayList<IOException>();
        // Known volumes come first, because a destroyed one frees its name for a later one.
        for (var id : Stream.concat(volumes.keySet().stream(), unknown.stream()).toList()) {
            try {
                sync(id, Optional.ofNullable(volumes.get(id)));
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void findUnknown() throws IOException {
        boolean held = registry.held();
        if ((held && !wasHeld)
                || (!listed && ClusterLineage.restoredAt(registry.clusterId()).isPresent())) {
            repositories
                    .store
                    .objects()
                    .list(RecordCopies.INDEX)
                    .forEach(entry -> unknown.add(entry.key().substring(RecordCopies.INDEX.length() + 1)));
            listed = true;
        }
        wasHeld = held;
    }

    private void sync(String id, Optional<NamedVolume> known) throws IOException {
        var records = repositories.of(id).records;
        if (known.isPresent() && !known.get().unconfirmed()) {
            records.update();
        } else if (known.filter(volume -> volume.isPlaceholder(registry.clusterId()))
                .isPresent()) {
            // Until then, one of the unknown volumes may replace it.
            if (unknown.isEmpty()) {
                registry.submit(new VolumeChange.Confirm(id, Optional.empty()));
            }
        } else if (known.isPresent()
                || records.names().stream().map(RecordCopies.Name::cluster).anyMatch(this::inheritsFrom)) {
            registry.submit(new VolumeChange.Confirm(id, records.newest()));
        } else {
            unknown.remove(id);
        }
    }

    private boolean inheritsFrom(ClusterId cluster) {
        return cluster.equals(registry.clusterId()) || ClusterLineage.succeeds(registry.clusterId(), cluster);
    }
}
