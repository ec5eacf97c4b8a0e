package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.turn.Turn;
import io.moorage.link.ToMaster;
import io.moorage.master.history.OperatorEvent;
import io.moorage.master.usage.UsageKey;
import io.moorage.protocol.api.HistoryApi.CapacityChange;
import io.moorage.protocol.api.TaskApi.MeasuredAmounts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Follows the leader's turns and collects what the history has not stored yet. Thread-safe; does no I/O. */
public final class HistoryRecorder {
    /** The records that wait for a slow disk. Later ones are dropped. */
    static final int PENDING_MAX = 200_000;

    /** A running task is stored again when its peak has grown by this factor. */
    private static final double PEAK_STEP = 1.2;

    private static final int BURST_MIN = 200;
    private static final Duration START_WAIT = Duration.ofSeconds(5);
    private static final double MIB = 1 << 20;

    private final InstantSource clock;
    private final BooleanSupplier enabled;
    private final Map<TaskKey, TrackedTask> tasks = new HashMap<>();

    /** By launch, because a framework may reuse a task ID at once. */
    private IdentityHashMap<TrackedTask.Launch, TrackedTask> changed = new IdentityHashMap<>();

    private List<CapacityChange> capacity = new ArrayList<>();
    private ClusterState before = ClusterState.EMPTY;
    private boolean leading;
    private boolean knowsAllTasks;
    private long lastTaskTurn;
    private long dropped;

    /** What has changed since the last batch. */
    record Batch(Collection<TrackedTask> tasks, List<CapacityChange> capacity, long dropped) {}

    HistoryRecorder(InstantSource clock, BooleanSupplier enabled) {
        this.enabled = enabled;
        this.clock = clock;
    }

    /** Receives the ends that the master decides, such as those of a lost agent's tasks. */
    public synchronized void heard(OperatorEvent operatorEvent) {
        if (operatorEvent instanceof OperatorEvent.TaskUpdated updated
                && updated.status().source() == StatusSource.MASTER) {
            update(updated.task(), updated.state(), Optional.of(updated.status()), now());
            if (updated.state().terminal() || updated.state() == TaskState.TASK_UNREACHABLE) {
                tasks.remove(updated.task());
            }
        }
    }

    /** Applies a turn of the leader. */
    public synchronized void released(Turn turn) {
        if (!enabled.getAsBoolean()) {
            return;
        }
        var now = now();
        var state = turn.after();
        if (!leading) {
            leading = true;
            state.decided().roles().values().forEach(role -> {
                add(CapacityChanges.quota(role.role(), role.quota(), now));
                add(CapacityChanges.weight(role.role(), role.weight(), now));
            });
        }
        for (var change : turn.changes()) {
            CapacityChanges.of(change, state, now).ifPresent(this::add);
            switch (change) {
                case LiveChange.TasksLaunched launched ->
                    launched.tasks().forEach(task -> track(launch(state, launched, task, now)));
                case LiveChange.TaskUpdated updated -> update(updated.task(), updated.latest(), updated.status(), now);
                case LiveChange.TaskForgotten forgotten -> {
                    tasks.remove(forgotten.task());
                    lastTaskTurn = turn.number();
                }
                case LiveChange.AgentConnected connected -> {
                    forgetMissing(connected.agentId(), state);
                    state.agent(connected.agentId()).ifPresent(agent -> inherit(state, agent, now));
                    lastTaskTurn = turn.number();
                }
                case LiveChange.AgentRemoved removed -> forgetMissing(removed.agentId(), state);
                default -> {}
            }
        }
        before = state;
        knowsAllTasks = state.live().awaited().isEmpty();
    }

    /** Applies an agent's measurements. */
    public synchronized void reported(AgentId agentId, ToMaster.UsageReport report) {
        for (var usage : report.tasks()) {
            var known = tasks.get(usage.task());
            if (known != null && known.launch().agentId().equals(agentId)) {
                var sample = new MeasuredAmounts(
                        Math.round(usage.cpus() * 1000) / 1000.0, Math.round(usage.memBytes() * 10 / MIB) / 10.0);
                var after = known.measured(sample);
                tasks.put(usage.task(), after);
                if (known.peak()
                        .filter(peak ->
                                sample.cpus() <= peak.cpus() * PEAK_STEP && sample.mem() <= peak.mem() * PEAK_STEP)
                        .isEmpty()) {
                    mark(after);
                }
            }
        }
    }

    /** Stops recording at the end of a leadership. */
    public synchronized void ended() {
        tasks.clear();
        before = ClusterState.EMPTY;
        leading = false;
        knowsAllTasks = false;
        lastTaskTurn = 0;
    }

    /** Returns the last turn in which a task left the state or an agent registered. */
    public synchronized long lastTaskTurn() {
        return lastTaskTurn;
    }

    synchronized boolean leads() {
        return leading;
    }

    synchronized boolean knowsAllTasks() {
        return knowsAllTasks;
    }

    /** Returns whether this leader knows for certain that a task does not run on an agent. */
    synchronized boolean isMissing(TaskKey key, AgentId agentId) {
        var task = tasks.get(key);
        return knowsAllTasks && (task == null || !task.launch().agentId().equals(agentId));
    }

    /**
     * Like {@link #drain}, but in a burst it leaves the new tasks that have not started, so that most are written once instead of twice.
     * If this leader dies first, the next one records them.
     */
    synchronized Batch drainSettled() {
        var batch = drain();
        if (batch.tasks().size() < BURST_MIN) {
            return batch;
        }
        var since = now().minus(START_WAIT);
        var starting = batch.tasks().stream()
                .collect(Collectors.partitioningBy(task -> task.startedAt().isEmpty()
                        && task.end().isEmpty()
                        && task.launch().at().isAfter(since)));
        starting.getOrDefault(true, List.of()).forEach(this::mark);
        return new Batch(starting.getOrDefault(false, List.of()), batch.capacity(), batch.dropped());
    }

    synchronized Batch drain() {
        var batch = new Batch(changed.values(), capacity, dropped);
        changed = new IdentityHashMap<>();
        capacity = new ArrayList<>();
        dropped = 0;
        return batch;
    }

    /** Takes back a batch that could not be stored. */
    synchronized void restore(Batch batch) {
        batch.tasks().stream()
                .filter(task -> !changed.containsKey(task.launch()))
                .forEach(this::mark);
        var later = capacity;
        capacity = new ArrayList<>(batch.capacity());
        later.forEach(this::add);
        dropped += batch.dropped();
    }

    private void forgetMissing(AgentId agentId, ClusterState after) {
        var remaining =
                after.agent(agentId).map(agent -> agent.tasks().keySet()).orElse(Set.of());
        before.agent(agentId)
                .ifPresent(agent -> agent.tasks().keySet().stream()
                        .filter(key -> !remaining.contains(key))
                        .forEach(tasks::remove));
    }

    private void inherit(ClusterState state, LiveAgent agent, Instant now) {
        for (var task : agent.tasks().values()) {
            if (!tasks.containsKey(task.key())) {
                track(new TrackedTask.Launch(
                        task.key(),
                        task.info(),
                        UsageKey.of(state, task.key().frameworkId(), task.role(), task.info()),
                        agent.id(),
                        agent.info().hostname(),
                        now,
                        true));
            }
            // A registration says only that a task has ended. The status with the cause and the exit code follows.
            update(
                    task.key(),
                    task.latest(),
                    task.status().filter(status -> !status.state().terminal()),
                    now);
        }
    }

    private static TrackedTask.Launch launch(
            ClusterState state, LiveChange.TasksLaunched change, TaskInfo task, Instant now) {
        return new TrackedTask.Launch(
                new TaskKey(change.frameworkId(), task.taskId()),
                task,
                UsageKey.of(state, change.frameworkId(), change.role(), task),
                change.agentId(),
                state.decided()
                        .agent(change.agentId())
                        .map(AdmittedAgent::hostname)
                        .orElse(""),
                now,
                false);
    }

    private void track(TrackedTask.Launch launch) {
        var tracked = new TrackedTask(launch);
        tasks.put(launch.key(), tracked);
        mark(tracked);
    }

    private void update(TaskKey key, TaskState latest, Optional<TaskStatus> status, Instant now) {
        var known = tasks.get(key);
        if (known != null) {
            var after = known.updated(latest, status, now);
            tasks.put(key, after);
            if (!after.startedAt().equals(known.startedAt()) || !after.end().equals(known.end())) {
                mark(after);
            }
        }
    }

    private void mark(TrackedTask task) {
        if (changed.size() < PENDING_MAX || changed.containsKey(task.launch())) {
            changed.put(task.launch(), task);
        } else {
            dropped++;
        }
    }

    private void add(CapacityChange change) {
        if (capacity.size() < PENDING_MAX) {
            capacity.add(change);
        } else {
            dropped++;
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
