package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.SharingLabels;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** I23: no hold, withheld amount or paused role outlives its reason. */
final class HoldInvariant {
    /** The planner reacts to a change within this time. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Map<AgentId, Resources> withheld = new HashMap<>();
    private final Map<String, Instant> problemSince = new TreeMap<>();
    private final Map<Hold, Instant> replacementSince = new HashMap<>();
    private List<Role> paused = List.of();

    void follow(Turn turn) {
        for (var change : turn.changes()) {
            switch (change) {
                case LiveChange.EpochStarted c -> {
                    withheld.clear();
                    paused = List.of();
                    restart();
                }
                case LiveChange.AgentRemoved c -> withheld.remove(c.agentId());
                case LiveChange.ResourcesWithheld c -> withheld.put(c.agentId(), c.resources());
                case LiveChange.RolesPaused c -> paused = c.roles();
                default -> {}
            }
        }
    }

    /** Discards the time that has passed, because the leader could not act or be observed in it. */
    void restart() {
        problemSince.clear();
        replacementSince.clear();
    }

    /** Judges a leader that has released all of its turns. */
    Optional<String> brokenBy(ClusterState state, SharingStatus sharing, Instant now) {
        replacementSince.keySet().retainAll(sharing.holds());
        var problems = Stream.of(
                        sharing.holds().stream().flatMap(hold -> problem(state, sharing, hold, now).stream()),
                        withheld.keySet().stream().flatMap(agent -> excess(sharing, agent).stream()),
                        paused.stream()
                                .filter(role -> sharing.demands().values().stream()
                                        .flatMap(demands -> demands.values().stream())
                                        .noneMatch(demand -> demand.role().within(role)))
                                .map(role -> "role '%s' is paused, but has no demand".formatted(role.value())))
                .flatMap(some -> some)
                .toList();
        problemSince.keySet().retainAll(problems);
        problems.forEach(problem -> problemSince.putIfAbsent(problem, now));
        return problemSince.entrySet().stream()
                .filter(problem -> problem.getValue().plus(PATIENCE).isBefore(now))
                .map(problem -> "I23: %s.".formatted(problem.getKey()))
                .findFirst();
    }

    private Optional<String> problem(ClusterState state, SharingStatus sharing, Hold hold, Instant now) {
        var framework = state.live().framework(hold.frameworkId()).filter(known -> known.connected());
        String cause;
        if (framework.isEmpty()) {
            cause = "its framework is not connected";
        } else if (state.whyNotOffered(hold.agentId()).isPresent()) {
            cause = "its agent cannot be offered";
        } else if (hold.replacement()) {
            var since = replacementSince.computeIfAbsent(hold, key -> now);
            cause = since.plus(DemandScheduler.HOLD).isBefore(now) ? "its time is up" : "";
        } else if (Optional.ofNullable(sharing.demands().get(hold.frameworkId()))
                .filter(demands -> demands.containsKey(hold.workload()))
                .isEmpty()) {
            cause = "its demand has ended";
        } else {
            cause = awaitsEndlessTask(state, hold) ? "it waits for a task that never ends" : "";
        }
        return cause.isEmpty()
                ? Optional.empty()
                : Optional.of("agent '%s' is held for '%s', but %s"
                        .formatted(hold.agentId().value(), hold.workload(), cause));
    }

    private static boolean awaitsEndlessTask(ClusterState state, Hold hold) {
        return state.agent(hold.agentId()).orElseThrow().tasks().values().stream()
                .filter(task -> hold.awaited().contains(task.key()))
                .filter(task -> task.info().maxCompletionTime().isEmpty())
                .anyMatch(task -> state.live()
                        .framework(task.key().frameworkId())
                        .filter(owner -> SharingLabels.finite(owner.info(), task.info()))
                        .isEmpty());
    }

    private Optional<String> excess(SharingStatus sharing, AgentId agent) {
        var needed = Resources.sum(sharing.holds().stream()
                .filter(hold -> hold.agentId().equals(agent))
                .map(Hold::resources)
                .toList());
        return needed.contains(withheld.getOrDefault(agent, Resources.NONE))
                ? Optional.empty()
                : Optional.of("agent '%s' withholds more than its holds need".formatted(agent.value()));
    }
}
