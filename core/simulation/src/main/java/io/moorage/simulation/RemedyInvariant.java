package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.SchedulerEvent.ReleaseRequested;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.turn.Turn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * I21: a busy task is asked to stop, or preempted for demand, only if waiting work then fits its agent, the cluster and its quota
 * limits. I22: that takes no other role below its guarantee.
 */
final class RemedyInvariant {
    private final Set<TaskKey> asked = new HashSet<>();
    private ClusterState before = ClusterState.EMPTY;

    /** Returns the rule that a turn violated, if any. Turns must be passed in order. */
    Optional<String> brokenBy(Turn turn, SharingStatus sharing) {
        var state = before;
        before = turn.after();
        var stopped = stopped(state, turn);
        stopped.forEach(task -> {
            asked.add(task.key());
            asked.addAll(gangOf(state, task));
        });
        return stopped.stream()
                .flatMap(task -> brokenBy(state, sharing, task, stopped).stream())
                .findFirst();
    }

    /** Returns whether a kill is for reported demand. Preemption for other frameworks nominates agents in the same turn. */
    static boolean isForDemand(Turn turn, KillIntended kill) {
        return kill.preemption().isPresent() && turn.changes().stream().noneMatch(AgentNominated.class::isInstance);
    }

    private static List<LiveTask> stopped(ClusterState state, Turn turn) {
        var tasks = new ArrayList<LiveTask>();
        for (var change : turn.changes()) {
            if (change instanceof KillIntended kill
                    && isForDemand(turn, kill)
                    && !RevocableInvariant.isEviction(state, kill)
                    && !state.decided().killIntents().containsKey(kill.task())) {
                tasks.add(task(state, kill.agentId().orElseThrow(), kill.task()));
            }
        }
        for (var effect : turn.effects()) {
            if (effect instanceof SendToFramework sent && sent.event() instanceof ReleaseRequested release) {
                release.requests().stream()
                        .filter(request -> !request.idleOnly())
                        .forEach(request -> request.tasks()
                                .forEach(id -> tasks.add(
                                        task(state, request.agentId(), new TaskKey(request.frameworkId(), id)))));
            }
        }
        return tasks;
    }

    /** A framework stops a whole gang when it loses one member, so all members make room. */
    private static List<TaskKey> gangOf(ClusterState state, LiveTask member) {
        var gang = member.info().labels().get(SharingLabels.GANG);
        if (gang == null) {
            return List.of();
        }
        return state.agents().stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> task.key().frameworkId().equals(member.key().frameworkId())
                        && gang.equals(task.info().labels().get(SharingLabels.GANG)))
                .map(LiveTask::key)
                .toList();
    }

    private static LiveTask task(ClusterState state, AgentId agentId, TaskKey key) {
        return state.agent(agentId).map(agent -> agent.tasks().get(key)).orElseThrow();
    }

    private Optional<String> brokenBy(
            ClusterState state, SharingStatus sharing, LiveTask task, List<LiveTask> stopped) {
        if (task.info().resources().anyRevocable()) {
            return sharing.demands().values().stream()
                            .flatMap(demands -> demands.values().stream())
                            .anyMatch(demand ->
                                    demand.revocable() && !demand.role().equals(task.role()))
                    ? Optional.empty()
                    : Optional.of("I21: revocable task '%s' must stop, but no other role waits for revocable resources."
                            .formatted(task.key().taskId().value()));
        }
        var served = sharing.demands().values().stream()
                .flatMap(demands -> demands.values().stream())
                .filter(demand -> fits(state, demand, task.agentId()) && withinLimits(state, demand))
                .toList();
        if (served.isEmpty()) {
            return Optional.of("I21: task '%s' must stop, but no waiting work then fits on its agent."
                    .formatted(task.key().taskId().value()));
        }
        var holdings = Holdings.of(state);
        for (var role : state.decided().roles().values()) {
            if (task.role().within(role.role())
                    && served.stream().noneMatch(demand -> demand.role().within(role.role()))) {
                var lost = counted(stopped, role.role());
                var rest = holdings.usedWithin(role.role()).minusUpTo(lost);
                for (var name : role.quota().guarantees().keySet()) {
                    if (lost.thousandths(name) > 0
                            && rest.thousandths(name) < role.quota().guarantee(name)) {
                        return Optional.of("I22: role '%s' falls below its guarantee of '%s' without task '%s'."
                                .formatted(
                                        role.role().value(),
                                        name,
                                        task.key().taskId().value()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The simulated demands have one shape, and can run on any agent. */
    private boolean fits(ClusterState state, Demand demand, AgentId agentId) {
        var shape = demand.shapes().getFirst();
        int here = 0;
        int anywhere = 0;
        for (var agent : state.offerableAgents()) {
            int tasks = fitting(shape, room(state, agent).allocatableTo(demand.role()));
            here += agent.id().equals(agentId) ? tasks : 0;
            anywhere += tasks;
        }
        return here > 0 && (!demand.together() || anywhere >= shape.count());
    }

    private static int fitting(Shape shape, Resources room) {
        int tasks = 0;
        for (var left = room.flattened();
                tasks < shape.count() && left.contains(shape.resources());
                left = left.minus(shape.resources())) {
            tasks++;
        }
        return tasks;
    }

    private Resources room(ClusterState state, LiveAgent agent) {
        return leaving(state, agent).stream()
                .map(task -> task.info().resources().nonRevocable())
                .reduce(agent.unused(), Resources::plus);
    }

    private List<LiveTask> leaving(ClusterState state, LiveAgent agent) {
        return agent.tasks().values().stream()
                .filter(task -> !task.latest().terminal())
                .filter(task -> asked.contains(task.key())
                        || state.decided().killIntents().containsKey(task.key()))
                .toList();
    }

    private boolean withinLimits(ClusterState state, Demand demand) {
        var shape = demand.shapes().getFirst();
        var holdings = Holdings.of(state);
        var leaving = state.agents().stream()
                .flatMap(agent -> leaving(state, agent).stream())
                .toList();
        return state.decided().roles().values().stream()
                .filter(role -> demand.role().within(role.role()))
                .allMatch(role -> {
                    var used = holdings.usedWithin(role.role())
                            .minusUpTo(holdings.reservedWithin(role.role()))
                            .minusUpTo(counted(leaving, role.role()));
                    return role.quota().limits().keySet().stream()
                            .allMatch(name -> used.thousandths(name)
                                            + shape.resources().thousandths(name)
                                                    * (demand.together() ? shape.count() : 1)
                                    <= role.quota().limit(name));
                });
    }

    private static Resources counted(List<LiveTask> tasks, Role role) {
        return Resources.sum(tasks.stream()
                .filter(task -> task.role().within(role))
                .map(task -> Holdings.counted(task.info().resources()).scalars())
                .toList());
    }
}
