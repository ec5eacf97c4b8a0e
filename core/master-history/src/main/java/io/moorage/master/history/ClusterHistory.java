package io.moorage.master.history;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.endpoints.logging.TaskStateLog;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.turn.Turn;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.UsageKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What a Mesos master remembers beside what is: how tasks came to be what they are, those that are over, and when frameworks came.
 * Follows released turns on the loop; anyone may read, and may see a turn here a moment later than in the state. Standbys follow
 * the same turns, so task history survives a failover; counters do not. Of a task that is over some 2 KB are kept at most in the usual case, so all of them take some 200 MB.
 */
public final class ClusterHistory {
    /** Of one framework; as many as Mesos' {@code --max_completed_tasks_per_framework}, and likewise of unreachable ones. */
    public static final int TASKS_MAX = Math.max(1, Integer.getInteger("moorage.history.maxTasks", 1_000));

    /** Of all together: with more than a hundred frameworks fewer of each are kept. */
    static final int ALL_TASKS_MAX = 100_000;

    private final Map<TaskKey, RecordedTask> tasks = new ConcurrentHashMap<>();
    private final Map<FrameworkId, FrameworkPast> frameworks = new ConcurrentHashMap<>();
    private final Map<AgentId, Instant> reregistrations = new ConcurrentHashMap<>();
    private final TaskRoles roles = new TaskRoles();
    private final EvictionLog evictions = new EvictionLog();
    private final Listener listener;
    private volatile Counts counts = new Counts(frameworks);
    private volatile boolean standby;

    // The loop's own from here on.
    private ClusterState before = ClusterState.EMPTY;
    private long turnNumber;
    private boolean firstTurn;
    private final Set<AgentId> neverConnected = new HashSet<>();

    /** Hears on the loop what operators are told, in order; must not block. */
    public interface Listener {
        void heard(ClusterHistory clusterHistory, OperatorEvent operatorEvent);
    }

    public ClusterHistory(Listener listener) {
        this.listener = listener;
    }

    /** On the loop: a leadership begins. */
    public void began() {
        frameworks.replaceAll((id, past) -> FrameworkPast.of(past.completed(), past.unreachable()));
        counts = new Counts(frameworks);
        evictions.resetCounts();
        standby = false;
        firstTurn = true;
    }

    /** On the loop: a standby starts from a leader's history. */
    void restore(ClusterState state, List<RecordedTask> active, Map<FrameworkId, FrameworkPast> removed) {
        standby = true;
        evictions.resetCounts();
        tasks.clear();
        active.forEach(task -> tasks.put(task.key(), task));
        frameworks.clear();
        frameworks.putAll(removed);
        before = state;
    }

    /** On the loop, once its turn is published. */
    public void released(Turn turn, Instant now) {
        turnNumber = turn.number();
        if (firstTurn) {
            firstTurn = false;
            // Keep only the tasks that this leader inherited.
            before.agents().stream()
                    .filter(agent -> turn.after().agent(agent.id()).isEmpty())
                    .forEach(agent -> agent.tasks().keySet().forEach(tasks::remove));
        }
        for (var change : turn.changes()) {
            follow(turn, change, now);
        }
        counts.follow(turn.effects());
        before = turn.after();
    }

    private void follow(Turn turn, Change change, Instant now) {
        switch (change) {
            case LiveChange.TasksLaunched launched ->
                launched.tasks()
                        .forEach(task -> add(RecordedTask.of(
                                new TaskKey(launched.frameworkId(), task.taskId()),
                                task,
                                launched.role(),
                                launched.agentId(),
                                TaskState.TASK_STAGING)));
            case LiveChange.TaskUpdated updated -> update(turn, updated, now);
            case LiveChange.TaskForgotten forgotten ->
                Optional.ofNullable(tasks.remove(forgotten.task())).ifPresent(this::complete);
            case LiveChange.AgentConnected connected -> connected(turn, connected, now);
            case LiveChange.AgentRemoved removed -> removed(turn, removed.agentId(), now);
            case LiveChange.FrameworkConnected connected -> subscribed(turn, connected.frameworkId(), now);
            case LiveChange.FrameworkUpdated updated -> {
                past(updated.frameworkId())
                        .refusals()
                        .retain(Set.copyOf(updated.info().roles()));
                changed(turn, updated.frameworkId());
            }
            case LiveChange.FrameworkDropped dropped -> {
                past(dropped.frameworkId()).refusals().clear();
                changed(turn, dropped.frameworkId());
            }
            case LiveChange.FilterSet set -> past(set.frameworkId()).refusals().add(set.role(), set.until(), now);
            case LiveChange.RolesRevived revived ->
                past(revived.frameworkId()).refusals().clear(revived.roles());
            case LiveChange.FrameworkRemoved removed -> removed(turn, removed.frameworkId(), now);
            case LiveChange.OffersMade made -> counts.add("allocator/mesos/allocation_runs");
            case DurableChange.AgentAdmitted admitted -> neverConnected.add(admitted.agentId());
            case DurableChange.AgentDeactivated deactivated -> shown(turn, deactivated.agentId());
            case DurableChange.AgentDrainStarted started -> shown(turn, started.agentId());
            case DurableChange.AgentDrained drained -> shown(turn, drained.agentId());
            case DurableChange.AgentReactivated reactivated -> shown(turn, reactivated.agentId());
            default -> {} // nothing that operators of Mesos are told
        }
    }

    private void tell(OperatorEvent operatorEvent) {
        if (!standby && operatorEvent instanceof OperatorEvent.TaskUpdated updated) {
            TaskStateLog.log("master", updated.task().frameworkId(), updated.status());
        }
        listener.heard(this, operatorEvent);
    }

    private void add(RecordedTask task) {
        roles.record(task.key(), task.role());
        tasks.put(task.key(), task);
        tell(new OperatorEvent.TaskAdded(task));
    }

    private void update(Turn turn, LiveChange.TaskUpdated change, Instant now) {
        var known = tasks.get(change.task());
        if (known == null) {
            return;
        }
        change.status().ifPresent(counts::heard);
        change.status().filter(known::isNewEviction).ifPresent(status -> evicted(turn.after(), known, status, now));
        var told = known.with(known.state().terminal() ? known.state() : change.latest(), change.status());
        tasks.put(told.key(), told);
        if (told.state() != known.state()) {
            // To a framework that is away nothing was passed on.
            tell(told, change.status().orElseGet(() -> bare(told, StatusSource.AGENT, Optional.empty(), "", now)));
        } else {
            // Its health, or how it ended: a status that its newest state was ahead of. Agents say each again until it
            // is acknowledged.
            change.status()
                    .filter(status -> !known.statuses().contains(status))
                    .ifPresent(status -> tell(new OperatorEvent.TaskUpdated(told.key(), status, told.state())));
        }
    }

    private void evicted(ClusterState state, RecordedTask task, TaskStatus status, Instant now) {
        var account = UsageKey.of(state, task.key().frameworkId(), task.role(), task.info());
        var hostname = state.decided()
                .agent(task.agentId())
                .map(AdmittedAgent::hostname)
                .orElse("");
        var start = task.statuses().isEmpty() ? status : task.statuses().getFirst();
        long millis = Math.max(
                0, Duration.between(start.timestamp(), status.timestamp()).toMillis());
        double lost = task.info().resources().scalars().units(Resources.CPUS) * millis / 1000;
        evictions.add(
                new EvictionLog.Entry(now, task.key(), account, task.agentId(), hostname, status.message(), lost),
                !standby);
    }

    private void tell(RecordedTask task, TaskStatus status) {
        if (task.state().terminal() || task.state() == TaskState.TASK_UNREACHABLE) {
            counts.ended(task.key().frameworkId(), task.state(), status);
        }
        tell(new OperatorEvent.TaskUpdated(task.key(), status, task.state()));
    }

    private static TaskStatus bare(
            RecordedTask task, StatusSource source, Optional<StatusReason> reason, String message, Instant now) {
        return new TaskStatus(
                task.key().taskId(),
                task.state(),
                source,
                reason,
                message,
                Optional.of(task.agentId()),
                now,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private void complete(RecordedTask task) {
        roles.record(task.key(), task.role());
        past(task.key().frameworkId()).complete(task, turnNumber, tasksMax());
    }

    private int tasksMax() {
        return Math.min(TASKS_MAX, ALL_TASKS_MAX / Math.max(1, frameworks.size()));
    }

    private FrameworkPast past(FrameworkId id) {
        var known = frameworks.get(id);
        return known == null ? frameworks.computeIfAbsent(id, unknown -> new FrameworkPast()) : known;
    }

    /** What it still has goes on with its statuses; what it lacks is over. */
    private void connected(Turn turn, LiveChange.AgentConnected change, Instant now) {
        var knownBefore = before.agent(change.agentId());
        boolean awaited = before.live().awaited().containsKey(change.agentId());
        var reported = new HashMap<TaskKey, RecordedTask>();
        for (var task : change.tasks()) {
            if (turn.after()
                    .decided()
                    .framework(task.frameworkId())
                    .filter(framework -> framework.tornDownAt().isEmpty())
                    .isEmpty()) {
                continue; // It was recorded as killed when its framework was removed.
            }
            var key = new TaskKey(task.frameworkId(), task.task().taskId());
            var role = turn.after().agent(change.agentId()).stream()
                    .flatMap(agent -> Optional.ofNullable(agent.tasks().get(key)).stream())
                    .map(LiveTask::role)
                    .findFirst();
            role.ifPresent(known ->
                    reported.put(key, RecordedTask.of(key, task.task(), known, change.agentId(), task.state())));
        }
        knownBefore.ifPresent(agent -> end(
                turn,
                agent.tasks().values().stream()
                        .filter(task -> !reported.containsKey(task.key()))
                        .toList(),
                TaskState.TASK_GONE,
                StatusReason.AGENT_REREGISTERED,
                now));
        reported.forEach((key, task) -> {
            var earlier = Optional.ofNullable(tasks.get(key))
                    .map(RecordedTask::statuses)
                    .or(() -> past(key.frameworkId()).find(key).map(RecordedTask::statusesWhileReachable))
                    .orElse(List.of());
            var story = new RecordedTask(key, task.info(), task.role(), task.agentId(), task.state(), earlier);
            var replaced = tasks.put(key, story);
            roles.record(key, story.role());
            if (knownBefore.isEmpty() || (awaited && replaced == null)) {
                tell(new OperatorEvent.TaskAdded(story));
            } else if (awaited && replaced != null && replaced.state() != story.state()) {
                tell(story, bare(story, StatusSource.MASTER, Optional.of(StatusReason.AGENT_REREGISTERED), "", now));
            }
        });
        boolean isNew = neverConnected.remove(change.agentId());
        if (!isNew) {
            reregistrations.put(change.agentId(), now);
        }
        counts.add(isNew ? "master/messages_register_slave" : "master/messages_reregister_slave");
        counts.add(isNew ? "master/slave_registrations" : "master/slave_reregistrations");
        if (knownBefore.isEmpty() || awaited) {
            tell(new OperatorEvent.AgentAdded(change.agentId(), turn.after()));
        }
    }

    private void removed(Turn turn, AgentId id, Instant now) {
        reregistrations.remove(id);
        var agent = before.agent(id);
        if (agent.isEmpty()) {
            return;
        }
        boolean unreachable = turn.after()
                .decided()
                .agent(id)
                .map(AdmittedAgent::standing)
                .filter(standing -> standing == Standing.UNREACHABLE)
                .isPresent();
        end(
                turn,
                List.copyOf(agent.get().tasks().values()),
                unreachable ? TaskState.TASK_UNREACHABLE : TaskState.TASK_GONE_BY_OPERATOR,
                unreachable ? StatusReason.AGENT_REMOVED : StatusReason.AGENT_REMOVED_BY_OPERATOR,
                now);
        counts.add("master/slave_removals");
        counts.add("master/slave_removals/reason_" + (unreachable ? "unhealthy" : "unregistered"));
        if (unreachable) {
            for (var name : List.of("master/slave_unreachable_", "master/slave_shutdowns_")) { // the latter is older
                counts.add(name + "scheduled");
                counts.add(name + "completed");
            }
        }
        tell(new OperatorEvent.AgentRemoved(id));
    }

    /** What their frameworks were told of them is among the effects of the turn, unless they are away. */
    private void end(Turn turn, List<LiveTask> over, TaskState state, StatusReason reason, Instant now) {
        if (over.isEmpty()) {
            return;
        }
        var told = new HashMap<TaskKey, TaskStatus>();
        for (var effect : turn.effects()) {
            if (effect instanceof Effect.SendToFramework sent && sent.event() instanceof SchedulerEvent.Update update) {
                told.put(new TaskKey(sent.frameworkId(), update.status().taskId()), update.status());
            }
        }
        for (var task : over) {
            var known = tasks.remove(task.key());
            if (known == null) {
                continue;
            }
            if (known.state().terminal()) {
                complete(known);
                continue;
            }
            boolean aware = turn.after()
                    .decided()
                    .framework(task.key().frameworkId())
                    .filter(framework -> framework.info().partitionAware())
                    .isPresent();
            var named = known.with(aware ? state : TaskState.TASK_LOST, Optional.empty());
            var status = told.getOrDefault(
                    task.key(),
                    bare(
                            named,
                            StatusSource.MASTER,
                            Optional.of(aware ? reason : StatusReason.AGENT_REMOVED),
                            "",
                            now));
            var ended = named.with(status.state(), Optional.of(status));
            if (state == TaskState.TASK_UNREACHABLE) {
                past(task.key().frameworkId()).lose(ended, turnNumber, tasksMax());
            } else {
                complete(ended);
            }
            tell(ended, status);
        }
    }

    private void subscribed(Turn turn, FrameworkId id, Instant now) {
        boolean isNew = before.decided().framework(id).isEmpty();
        past(id).subscribed(now);
        past(id).refusals().clear();
        counts.subscribed(id, isNew);
        if (isNew) {
            frameworks.values().forEach(past -> past.shrink(tasksMax()));
            tell(new OperatorEvent.FrameworkAdded(id, turn.after()));
        } else {
            changed(turn, id);
        }
    }

    private void changed(Turn turn, FrameworkId id) {
        tell(new OperatorEvent.FrameworkUpdated(id, turn.after()));
    }

    private void shown(Turn turn, AgentId id) {
        if (turn.after().agent(id).isPresent()) {
            tell(new OperatorEvent.AgentAdded(id, turn.after()));
        }
    }

    /** Its tasks are killed wherever they are; as in Mesos they count as that at once. */
    private void removed(Turn turn, FrameworkId id, Instant now) {
        var left = new ArrayList<RecordedTask>();
        past(id).removeUnreachable().forEach(task -> left.add(task.with(TaskState.TASK_UNREACHABLE, Optional.empty())));
        before.live()
                .framework(id)
                .ifPresent(known -> known.tasks()
                        .keySet()
                        .forEach(taskId -> Optional.ofNullable(tasks.remove(new TaskKey(id, taskId)))
                                .ifPresent(left::add)));
        for (var task : left) {
            if (!task.state().terminal()) {
                var killed = task.with(TaskState.TASK_KILLED, Optional.empty());
                var status = bare(
                        killed,
                        StatusSource.MASTER,
                        Optional.of(StatusReason.FRAMEWORK_REMOVED),
                        "Framework %s removed".formatted(id.value()),
                        now);
                complete(killed.with(TaskState.TASK_KILLED, Optional.of(status)));
                tell(killed, status);
            } else {
                complete(task);
            }
        }
        turn.after()
                .decided()
                .framework(id)
                .ifPresent(over -> tell(new OperatorEvent.FrameworkRemoved(id, over.info())));
        frameworks.keySet().retainAll(turn.after().decided().frameworks().keySet());
    }

    /** The task with the statuses that led to this one; a newer one that readers do not see yet is left out. */
    public RecordedTask story(LiveTask task) {
        var known = tasks.get(task.key());
        var statuses = known == null ? List.<TaskStatus>of() : known.statuses();
        if (task.status().isPresent()) {
            int at = statuses.lastIndexOf(task.status().get());
            if (at >= 0) {
                statuses = statuses.subList(0, at + 1);
            } else if (statuses.isEmpty()) {
                statuses = List.of(task.status().get());
            }
        }
        return new RecordedTask(task.key(), task.info(), task.role(), task.agentId(), task.latest(), statuses);
    }

    /** What is remembered of a framework, which may be nothing. */
    public FrameworkPast framework(FrameworkId id) {
        return frameworks.getOrDefault(id, FrameworkPast.NONE);
    }

    /** When the agent last registered again; empty while it is on its first connection. */
    public Optional<Instant> reregistered(AgentId id) {
        return Optional.ofNullable(reregistrations.get(id));
    }

    /** Returns the counters; a standby reports none, so that a sum over all masters stays correct. */
    public Counts counts() {
        return standby ? new Counts(Map.of()) : counts;
    }

    public EvictionLog evictions() {
        return evictions;
    }

    /** Returns the role of a recent task, from any thread. */
    public Optional<Role> role(TaskKey task) {
        var past = framework(task.frameworkId());
        return roles.find(task)
                .or(() -> Stream.concat(past.unreachable().stream(), past.completed().reversed().stream())
                        .filter(story -> story.key().equals(task))
                        .map(RecordedTask::role)
                        .findFirst());
    }
}
