package io.moorage.master.storage;

import io.moorage.api.store.ObjectStore;
import io.moorage.engine.state.ClusterState;
import io.moorage.master.bundles.BundleStore;
import io.moorage.master.snapshots.StoredSnapshots;
import io.moorage.master.stores.StoreLocations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What shows that a store without a record must have content. Such a store is new, was written by release 0.5 or earlier, or belongs
 * to a restored cluster.
 *
 * @param own the master's default store, which may hold uploads that have yet to move
 */
record StoreEvidence(Supplier<ClusterState> state, Path own) {
    /** A digest in a definition, unless it is that of an image in a registry. */
    private static final Pattern BUNDLE = Pattern.compile("(?<!@)sha256:[0-9a-f]{64}");

    boolean lacksSnapshots(ObjectStore store) throws IOException {
        return StoredSnapshots.allMissing(state.get().decided().volumes().byId().values(), store);
    }

    boolean needsBundles() {
        return !Files.isDirectory(own.resolve(BundleStore.ROLES))
                && state.get().decided().plugins().values().stream()
                        .flatMap(plugin -> plugin.entries().values().stream())
                        .anyMatch(value -> BUNDLE.matcher(value.toUtf8()).find());
    }

    /** Returns whether a store, as it is below the encryption, has bundles or checkpoints. */
    static boolean hasBundles(ObjectStore store) throws IOException {
        return !store.list(BundleStore.ROLES).isEmpty()
                || !store.list(BundleStore.ENGINES).isEmpty();
    }

    /** Returns whether a directory that an earlier release has used has nothing. Other stores cannot list everything. */
    static boolean wasEmptied(String location, boolean usedEarlier) {
        var directory = StoreLocations.directory(location);
        if (!usedEarlier || directory.isEmpty()) {
            return false;
        }
        return Stream.of("tasks", "backups", "volumes", "bundles", "checkpoints", "cluster")
                .noneMatch(area -> Files.exists(directory.get().resolve(area)));
    }
}
