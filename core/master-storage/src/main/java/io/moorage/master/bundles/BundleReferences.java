package io.moorage.master.bundles;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.engine.state.ClusterState;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the bundles that are in use. Any mention of an ID in a plugin's stored state counts, so every kind of workload keeps its
 * bundles, with all their versions, without reporting them.
 */
public final class BundleReferences {
    private static final Pattern ID = Pattern.compile("sha256:([0-9a-f]{64})");

    private BundleReferences() {}

    /** Returns the digests of their manifests. */
    public static Set<String> in(ClusterState state) {
        var found = new HashSet<String>();
        for (var plugin : state.decided().plugins().values()) {
            plugin.entries()
                    .values()
                    .forEach(value -> ID.matcher(value.toUtf8()).results().forEach(match -> found.add(match.group(1))));
        }
        state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .flatMap(task -> BundleAccess.bundles(task.info()))
                .forEach(id -> found.add(BundleManifest.digestOf(id)));
        return found;
    }
}
