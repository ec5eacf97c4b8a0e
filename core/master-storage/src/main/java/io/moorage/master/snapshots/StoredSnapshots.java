package io.moorage.master.snapshots;

import io.moorage.api.store.ObjectStore;
import io.moorage.link.volume.NamedVolume;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares the snapshots that the registry records with a store. Blocks. */
public final class StoredSnapshots {
    private StoredSnapshots() {}

    /** Returns the IDs of a volume's recorded snapshots that none of the stores has in a repository. */
    public static Set<String> missing(NamedVolume volume, List<ObjectStore> stores) throws IOException {
        var missing = new HashSet<>(Retention.ids(volume));
        for (var store : stores) {
            var objects = new RepositoryObjects(store, volume.id());
            if (!missing.isEmpty() && objects.exists(RepositoryObjects.CONFIG)) {
                var present = objects.list(RepositoryObjects.SNAPSHOTS);
                missing.removeIf(id -> present.containsKey(RepositoryObjects.SNAPSHOTS + id));
            }
        }
        return missing;
    }

    /** Returns whether intact snapshots are recorded, and the store has none of any volume. */
    public static boolean allMissing(Collection<NamedVolume> volumes, ObjectStore store) throws IOException {
        boolean recorded = false;
        for (var volume : volumes) {
            // The repository of a destroyed volume is deleted before its record.
            recorded |=
                    volume.newestSnapshot().isPresent() && volume.destroyedAt().isEmpty();
            if (missing(volume, List.of(store)).size() < Retention.ids(volume).size()) {
                return false;
            }
        }
        return recorded;
    }
}
