package io.moorage.engines.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.engines.model.Placeholders;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.TaskSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What keeps strangers from a cluster's ports. The supervisor checks it on each agent, before it starts the engine.
 *
 * @param firewall whether the agents' {@code firewall} plugin must keep other users out
 * @param closed whether the engine's own authentication or a loopback address may take the place of that plugin
 */
public record PortProtection(boolean firewall, boolean closed) {
    private static final PortProtection FIREWALL = new PortProtection(true, false);
    private static final PortProtection CLOSED = new PortProtection(false, true);
    private static final PortProtection OPEN = new PortProtection(false, false);
    private static final String REQUEST = PortFilter.REQUEST_VARIABLE;
    private static final String CONFIRMATION = "MOORAGE_PORTS_PROTECTED";
    private static final String ALLOW = "MOORAGE_PROTECT_ALLOW";
    private static final String EXTRA_PORTS = "MOORAGE_PROTECT_EXTRA_PORTS";
    private static final String OPEN_PORTS = "MOORAGE_PROTECT_OPEN_PORTS";
    private static final String NO_FIREWALL =
            "has no working firewall plugin to close the engine's ports: run 'moor plugin install firewall' there, or set 'protected' to false";
    private static final int ENTRIES_MAX = 32;
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern NETWORK = Pattern.compile("%1$s(\\.%1$s){3}(/(3[0-2]|[12]?[0-9]))?".formatted(OCTET));
    private static final Pattern PORTS = Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?");

    public static PortProtection of(Cluster cluster) {
        return new PortProtection(cluster.protect(), cluster.closed());
    }

    /**
     * Returns the definition's choice, else the one to keep, else the default.
     *
     * @param users the admitted user of each component that has one
     * @param confined whether the caller's token is confined to roles
     */
    public static PortProtection decide(
            ClusterSpec spec, Map<String, String> users, Optional<PortProtection> kept, boolean confined) {
        boolean possible = suitsFirewall(spec, users);
        var protection = spec.protect()
                .map(protect -> protect ? FIREWALL : OPEN)
                .or(() -> kept)
                .orElse(confined && possible ? FIREWALL : CLOSED);
        if (protection.firewall() && !possible) {
            throw new RejectedException(
                    422,
                    "Cannot protect the cluster's ports: all components must run as one user other than root. Set 'user', or set 'protected' to false.");
        }
        if (!protection.isOpen()) {
            for (var component : spec.components().values()) {
                rejectOverrides(component.task());
                checkList(component.task(), ALLOW, NETWORK.asMatchPredicate(), "IPv4 networks such as 10.1.0.0/16");
                checkList(component.task(), EXTRA_PORTS, PortProtection::isPortRange, "ports such as 23000-23999");
                checkList(component.task(), OPEN_PORTS, PortProtection::isPortRange, "ports such as 8000");
            }
        }
        return protection;
    }

    public boolean isOpen() {
        return equals(OPEN);
    }

    /**
     * Returns the agents on which a component must not run until they have a firewall, with the reason. If no firewall could protect
     * it, waiting would not help, so its task fails instead.
     */
    static Map<AgentId, String> unprotected(
            Cluster cluster, ClusterSpec spec, Component component, Collection<ClusterAgent> agents) {
        boolean authenticates =
                alwaysAuthenticates(spec) || component.program().hooks().containsKey("authenticates");
        if (!cluster.protect() && (authenticates || !requestsFirewall(cluster, spec))) {
            return Map.of();
        }
        var needed = cluster.protect() ? RuntimeStatus.PORT_FILTER : RuntimeStatus.CLOSED_PORTS;
        return agents.stream()
                .filter(agent -> agent.missingRuntimes().contains(needed))
                .collect(Collectors.toMap(ClusterAgent::id, agent -> NO_FIREWALL));
    }

    /** Returns the variables with which a task asks the agent and the supervisor for its protection. */
    static Map<String, String> variables(Cluster cluster, ClusterSpec spec, Optional<ClusterAgent> agent) {
        var variables = new TreeMap<String, String>();
        boolean filters =
                agent.stream().noneMatch(known -> known.missingRuntimes().contains(RuntimeStatus.PORT_FILTER));
        if (cluster.protect() || (filters && requestsFirewall(cluster, spec))) {
            variables.put(REQUEST, "true");
        }
        if (cluster.closed() && hasPorts(spec)) {
            variables.put("ENGINE_CLOSED", "true");
        }
        if (alwaysAuthenticates(spec)) {
            variables.put("ENGINE_AUTHENTICATES", "true");
        }
        return variables;
    }

    /** Returns whether strangers can use a cluster whose definition does not ask for that. */
    public static boolean isOpenByAccident(Cluster cluster, ClusterSpec spec) {
        return of(cluster).isOpen() && spec.protect().isEmpty() && hasPorts(spec) && !alwaysAuthenticates(spec);
    }

    /** Returns whether nothing but a loopback address protects a task. */
    public static boolean reliesOnLoopback(Cluster cluster, ClusterSpec spec, Instance task) {
        return cluster.closed()
                && task.launch().ip().equals("127.0.0.1")
                && hasPorts(spec)
                && !requestsFirewall(cluster, spec)
                && !alwaysAuthenticates(spec)
                && spec.components().values().stream()
                        .noneMatch(component -> component.program().hooks().containsKey("authenticates"));
    }

    /** Slurm cannot run without MUNGE, so every stored copy of its template authenticates without a hook. */
    private static boolean alwaysAuthenticates(ClusterSpec spec) {
        return spec.name().equals("slurm");
    }

    private static boolean requestsFirewall(Cluster cluster, ClusterSpec spec) {
        return cluster.protect() || (cluster.closed() && hasPorts(spec) && suitsFirewall(spec, cluster.users()));
    }

    private static boolean hasPorts(ClusterSpec spec) {
        return spec.components().values().stream().anyMatch(component -> component.portCount() > 0);
    }

    private static boolean suitsFirewall(ClusterSpec spec, Map<String, String> users) {
        return users.keySet().equals(spec.components().keySet())
                && Set.copyOf(users.values()).size() == 1
                && users.values().stream().noneMatch(user -> user.matches("(root|0*)(:.*)?"));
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

    /** Repeats the agent plugin's check, which would come only after a running cluster has been stopped for the change. */
    private static void checkList(TaskSpec task, String name, Predicate<String> valid, String form) {
        var text = task.env().getOrDefault(name, "");
        if (text.isBlank() || !Placeholders.names(text).isEmpty()) {
            return;
        }
        var entries = List.of(text.split(",", -1));
        if (entries.size() > ENTRIES_MAX || !entries.stream().map(String::strip).allMatch(valid)) {
            throw new RejectedException(
                    422,
                    "Cannot protect the cluster's ports: '%s' must list up to %d %s, separated by commas."
                            .formatted(name, ENTRIES_MAX, form));
        }
    }

    private static boolean isPortRange(String text) {
        var ports = PORTS.matcher(text);
        if (!ports.matches()) {
            return false;
        }
        int first = Integer.parseInt(ports.group(1));
        int last = ports.group(2) == null ? first : Integer.parseInt(ports.group(2));
        return first <= last && last <= 65_535;
    }

    /** Returns the hints, without those that would connect from outside to a protected cluster that allows no network. */
    public static Map<String, String> usableHints(Cluster cluster, ClusterSpec spec) {
        var hints = new TreeMap<>(spec.hints());
        if (requestsFirewall(cluster, spec)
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
