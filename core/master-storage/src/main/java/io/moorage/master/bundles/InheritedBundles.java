package io.moorage.master.bundles;

import io.moorage.api.ClusterId;
import io.moorage.api.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The digests of the objects that were in the store before this cluster, and that it has not used since. They may be newer than its
 * backup or belong to another cluster, so it never deletes them by itself. The list is in the store. Not thread-safe.
 */
final class InheritedBundles {
    private static final String HEADER = "moorage-inherited-bundles 1";

    /** A million digests. */
    private static final int BYTES_MAX = 65 << 20;

    private final ObjectStore store;
    private final String key;
    private final Set<String> digests = new TreeSet<>();
    private boolean changed;

    /** Reads the cluster's list. If it has none yet, everything that the roles have stored is inherited. */
    InheritedBundles(ObjectStore store, ClusterId cluster, Collection<RoleBundles> roles) throws IOException {
        this.store = store;
        key = "bundles/inherited/" + cluster.value();
        var lines = readLines();
        changed = lines.isEmpty() || !lines.getFirst().equals(HEADER);
        if (changed) {
            for (var role : roles) {
                digests.addAll(role.bundles().keySet());
                digests.addAll(role.looseParts());
            }
        } else {
            digests.addAll(lines.subList(1, lines.size()));
        }
    }

    private List<String> readLines() throws IOException {
        try {
            return new String(store.read(key, 0, BYTES_MAX), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** Makes these bundles the cluster's own, stores the list if it is new or has changed, and returns it. */
    Set<String> update(Set<String> used) throws IOException {
        changed |= digests.removeAll(used);
        if (changed) {
            var content = (HEADER + "\n" + String.join("\n", digests)).getBytes(StandardCharsets.UTF_8);
            store.put(key, new ByteArrayInputStream(content), content.length);
            changed = false;
        }
        return Set.copyOf(digests);
    }
}
