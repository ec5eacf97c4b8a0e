package io.moorage.engines.cluster;

import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Placeholders;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.TaskSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Decides whether the agents' {@code firewall} plugin keeps a cluster's ports from other users. */
public final class PortProtection {
    static final String REQUEST = "MOORAGE_PROTECT_PORTS";
    private static final String CONFIRMATION = "MOORAGE_PORTS_PROTECTED";
    private static final String ALLOW = "MOORAGE_PROTECT_ALLOW";

    private PortProtection() {}

    /**
     * Returns the definition's choice, else that of the stored cluster, else the default.
     *
     * @param users the admitted user of each component that has one
     * @param confined whether the caller's token is confined to roles
     */
    public static boolean decide(
            ClusterSpec spec, Map<String, String> users, Optional<Cluster> stored, boolean confined) {
        boolean possible = users.keySet().equals(spec.components().keySet())
                && Set.copyOf(users.values()).size() == 1
                && users.values().stream().noneMatch(user -> user.matches("(root|0*)(:.*)?"));
        boolean protect = spec.protect().or(() -> stored.map(Cluster::protect)).orElse(confined && possible);
        if (protect && !possible) {
            throw new RejectedException(
                    422,
                    "Cannot protect the cluster's ports: all components must run as one user other than root. Set 'user', or set 'protected' to false.");
        }
        if (protect) {
            spec.components().values().forEach(component -> rejectOverrides(component.task()));
        }
        return protect;
    }

    /** A task's own variables replace the scheduler's, which would leave a cluster open that is shown as protected. */
    private static void rejectOverrides(TaskSpec task) {
        for (var name : List.of(REQUEST, CONFIRMATION)) {
            if (task.env().containsKey(name) || task.secrets().env().containsKey(name)) {
                throw new RejectedException(
                        422,
                        "Cannot protect the cluster's ports: the variable '%s' is reserved. Remove it, and use 'protected'."
                                .formatted(name));
            }
        }
    }

    /** Returns the hints, without those that would connect from outside to a protected cluster that allows no network. */
    public static Map<String, String> usableHints(Cluster cluster, ClusterSpec spec) {
        var hints = new TreeMap<>(spec.hints());
        if (cluster.protect()
                && spec.components().values().stream()
                        .allMatch(component ->
                                component.task().env().getOrDefault(ALLOW, "").isBlank())) {
            hints.values().removeIf(text -> uses(text, "_IP") && !uses(text, "_TASK"));
        }
        return hints;
    }

    private static boolean uses(String text, String suffix) {
        return Placeholders.names(text).stream().anyMatch(name -> name.endsWith(suffix));
    }
}
