package io.moorage.replay.rehearsal;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.history.History;
import io.moorage.replay.history.PastTask;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A history and the changes with which to replay it. Immutable; each {@code with} method returns a copy. */
public final class Scenario {
    public static final int AGENTS_MAX = 20_000;

    private static final Duration ASSUMED_BOOT = Duration.ofMinutes(2);
    private static final double EXACT_SECONDS_MAX = 3600;
    private static final double PASS_PER_TASK_TIME = 0.02;
    private static final double PASS_SECONDS_MAX = 30;

    final History history;
    int agents;
    Map<String, Map<String, Double>> quotas = Map.of();
    Map<String, Double> weights = Map.of();
    List<History.Pool> pools;
    List<String> revocableRoles = List.of();
    boolean rightSized;
    Duration passTime;
    Optional<Supplier<? extends SnapshotAllocator>> allocator = Optional.empty();
    Supplier<List<AgentExtension>> agentExtensions = List::of;

    public Scenario(History history) {
        this.history = history;
        pools = history.header().pools();
        agents = new Fleet(history).size();
        passTime = passTime(history);
    }

    /** A pass after every event would take most of a long replay's time. This delays the typical job by little. */
    static Duration passTime(History history) {
        var seconds = history.tasks().stream()
                .filter(task -> !task.isService())
                .mapToDouble(PastTask::seconds)
                .sorted()
                .toArray();
        return history.header().seconds() < EXACT_SECONDS_MAX || seconds.length == 0
                ? Duration.ZERO
                : Duration.ofMillis(Math.round(
                        1000 * Math.min(PASS_SECONDS_MAX, seconds[seconds.length / 2] * PASS_PER_TASK_TIME)));
    }

    private Scenario(Scenario other) {
        history = other.history;
        agents = other.agents;
        quotas = other.quotas;
        weights = other.weights;
        pools = other.pools;
        revocableRoles = other.revocableRoles;
        rightSized = other.rightSized;
        passTime = other.passTime;
        allocator = other.allocator;
        agentExtensions = other.agentExtensions;
    }

    /** Returns the number of agents that no pool rents. An agent that replaces another of its size counts once. */
    public int agents() {
        return agents;
    }

    public Scenario withAgents(int count) {
        if (count < 0 || count > AGENTS_MAX) {
            throw new ReplayException("The number of agents must be from 0 to %,d; got %d. The history has %d."
                    .formatted(AGENTS_MAX, count, agents));
        }
        return copy(changed -> changed.agents = count);
    }

    /**
     * Changes a role's quota.
     *
     * @param amounts by {@code limit.NAME} or {@code guarantee.NAME}; an infinite amount removes it
     */
    public Scenario withQuota(String role, Map<String, Double> amounts) {
        var resources = new TreeSet<>(List.of("cpus", "mem", "disk", "gpus"));
        history.tasks().forEach(task -> resources.addAll(task.resources().keySet()));
        for (var name : amounts.keySet()) {
            var resource = name.substring(name.indexOf('.') + 1);
            if (!resources.contains(resource)) {
                throw new ReplayException("The history has no resource '%s'. It has: %s."
                        .formatted(resource, String.join(", ", resources)));
            }
        }
        var all = new TreeMap<>(quotas);
        var own = new TreeMap<>(all.getOrDefault(known(role), Map.of()));
        own.putAll(amounts);
        all.put(role, own);
        return copy(changed -> changed.quotas = all);
    }

    public Scenario withWeight(String role, double weight) {
        var all = new TreeMap<>(weights);
        all.put(known(role), weight);
        return copy(changed -> changed.weights = all);
    }

    /** Adds a pool, or replaces the one with its ID. */
    public Scenario withPool(History.Pool pool) {
        var others = pools.stream().filter(other -> !other.id().equals(pool.id()));
        return copy(changed ->
                changed.pools = Stream.concat(others, Stream.of(pool)).toList());
    }

    /** Lets the jobs of a role and its sub-roles run on reclaimed resources. */
    public Scenario withRevocable(String role) {
        if (history.tasks().stream().noneMatch(task -> !task.isService() && isWithin(task.role(), role))) {
            throw new ReplayException(
                    "The history has no jobs of role '%s'. Services cannot be revocable.".formatted(known(role)));
        }
        return copy(changed -> changed.revocableRoles =
                Stream.concat(revocableRoles.stream(), Stream.of(role)).toList());
    }

    /** Runs the planner as often as a master would, however long the replay then takes. */
    public Scenario withExactPlanning() {
        return copy(changed -> changed.passTime = Duration.ZERO);
    }

    public Scenario withRightSizes() {
        return copy(changed -> changed.rightSized = true);
    }

    /**
     * Replaces the allocator.
     *
     * @param instances creates the allocator of each replay; empty for {@code drf}
     */
    public Scenario withAllocator(Optional<Supplier<? extends SnapshotAllocator>> instances) {
        return copy(changed -> changed.allocator = instances);
    }

    /**
     * Replaces the plugins for reclaim.
     *
     * @param instances creates each agent's estimator, QoS controller or both, in place of the shipped ones
     */
    public Scenario withAgentExtensions(Supplier<List<AgentExtension>> instances) {
        if (history.tasks().stream().noneMatch(this::isRevocable)) {
            throw new ReplayException(
                    "An estimator or a QoS controller affects only revocable work, and the history has none. Make a role revocable.");
        }
        return copy(changed -> changed.agentExtensions = instances);
    }

    /**
     * Runs one replay.
     *
     * @throws ReplayException if a scheduler rejects the work or a plugin fails
     */
    public Outcome replay() {
        return replay(Double.POSITIVE_INFINITY).orElseThrow();
    }

    /** Returns empty as soon as the tasks together have waited longer than this. */
    Optional<Outcome> replay(double waitSecondsMax) {
        try (var extensions = new Extensions(this)) {
            return new HistoryReplay(this, extensions).run(waitSecondsMax);
        }
    }

    Duration bootTime(String pool) {
        return history.traits().bootTimes().getOrDefault(pool, ASSUMED_BOOT);
    }

    boolean isRevocable(PastTask task) {
        return !task.isService()
                && (task.allTerms().revocable().orElse(false)
                        || revocableRoles.stream().anyMatch(role -> isWithin(task.role(), role)));
    }

    /** A misspelled role would give the unchanged result. */
    private String known(String role) {
        if (history.tasks().stream().noneMatch(task -> isWithin(task.role(), role))) {
            var roles = history.tasks().stream()
                    .map(PastTask::role)
                    .distinct()
                    .sorted()
                    .limit(20);
            throw new ReplayException("The history has no work of role '%s'. It has: %s."
                    .formatted(role, roles.collect(Collectors.joining(", "))));
        }
        return role;
    }

    private static boolean isWithin(String role, String ancestor) {
        return role.equals(ancestor) || role.startsWith(ancestor + "/");
    }

    private Scenario copy(Consumer<Scenario> change) {
        var copy = new Scenario(this);
        change.accept(copy);
        return copy;
    }
}
