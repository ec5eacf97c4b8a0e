package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchUnits;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Delivers tasks and kills to custom executors, and records the statuses of their tasks.
 *
 * <p>The agent sets the statuses' timestamps. An executor's CPU limit follows its tasks, but its memory limit and disk
 * quota never shrink, because that could kill the remaining tasks.
 */
final class ExecutorTasks {
    /** Limits are lowered at most this often, so that short tasks do not each cost two calls to the runtime. */
    static final Duration SHRINK_DELAY = Duration.ofSeconds(1);

    private final ExecutorTimeouts timeouts;
    private final Timers timers;
    private final Streams streams;
    private final Session session;
    /** The subscribed executors, each with the resources that its container is known to have. */
    private final Map<ContainerId, Resources> connected = new HashMap<>();
    /** The tasks that wait for their executor to subscribe, in launch order. */
    private final Set<TaskKey> queued = new LinkedHashSet<>();

    ExecutorTasks(ExecutorTimeouts timeouts, Timers timers, Streams streams, Session session) {
        this.timeouts = timeouts;
        this.timers = timers;
        this.streams = streams;
        this.session = session;
    }

    /** After a restart, queues undelivered tasks and fails those whose executor a damaged journal has lost. */
    void resume(Turn turn) {
        for (var held : turn.image()
                .heldTasks()
                .filter(task -> task.live() && task.hosted())
                .toList()) {
            var executor = turn.image().executors().get(held.containerId());
            if (executor == null) {
                orphan(turn, held, StatusReason.EXECUTOR_TERMINATED, "The agent has no record of the task's executor.");
            } else if (!executor.subscribed()) {
                queued.add(held.key());
            }
        }
    }

    void awaitSubscription(Turn turn, HeldExecutor executor) {
        if (!isConnected(executor)) {
            timers.set(
                    new Timers.Subscription(executor.containerId()), turn.now().plus(subscriptionTimeout(executor)));
        }
    }

    Duration subscriptionTimeout(HeldExecutor executor) {
        return executor.subscribed() ? timeouts.reregistration() : timeouts.registration();
    }

    void connect(HeldExecutor executor) {
        timers.cancel(new Timers.Subscription(executor.containerId()));
        // Only a container that has never been resized has a known size.
        connected.put(executor.containerId(), executor.subscribed() ? Resources.NONE : size(executor.container()));
    }

    void disconnect(HeldExecutor executor) {
        timers.cancel(new Timers.Subscription(executor.containerId()));
        timers.cancel(new Timers.Shrink(executor.containerId()));
        connected.remove(executor.containerId());
    }

    /** Sets the limits of a connected executor's container to what it and its tasks need now. */
    void resize(Turn turn, ContainerId id) {
        var container = Objects.requireNonNull(turn.image().executors().get(id)).sized();
        if (!size(container).equals(connected.put(id, size(container)))) {
            turn.order(new AgentOutput.Resize(container));
        }
    }

    private static Resources size(ContainerConfig container) {
        return container.task().resources().flattened().scalars();
    }

    boolean isConnected(HeldExecutor executor) {
        return connected.containsKey(executor.containerId());
    }

    /** Sends an event, or drops it if the executor is not connected. */
    void send(Turn turn, HeldExecutor executor, ExecutorEvent event) {
        if (isConnected(executor)) {
            turn.order(new AgentOutput.ToExecutor(executor.containerId(), event));
        }
    }

    void launch(Turn turn, HeldExecutor executor, List<TaskInfo> tasks) {
        tasks.forEach(task -> queued.add(new TaskKey(executor.key().frameworkId(), task.taskId())));
        var size = connected.get(executor.containerId());
        if (size != null) {
            if (!size.contains(executor.used().flattened().scalars())) {
                resize(turn, executor.containerId());
            }
            deliver(turn, executor);
        }
    }

    /** Catches up a subscribing executor: drops the tasks lost on their way, repeats kills, delivers new tasks. */
    void reconcile(Turn turn, HeldExecutor executor, Set<TaskId> received) {
        for (var held : turn.image().tasksOf(executor)) {
            if (held.state() == TaskState.TASK_STAGING
                    && !queued.contains(held.key())
                    && !received.contains(held.taskId())) {
                orphan(
                        turn,
                        held,
                        StatusReason.AGENT_RESTARTED,
                        "The executor reconnected without having received the task. Launch it again.");
            } else if (held.killDeadline().isPresent()) {
                send(turn, executor, new ExecutorEvent.Kill(held.taskId(), Optional.empty()));
            }
        }
        resize(turn, executor.containerId());
        deliver(turn, executor);
    }

    private void deliver(Turn turn, HeldExecutor executor) {

        var tasks = queued.stream()
                .flatMap(key -> turn.image().task(key).stream())
                .filter(held -> held.executorKey().equals(Optional.of(executor.key())))
                .toList();
        tasks.forEach(held -> queued.remove(held.key()));
        for (var unit : LaunchUnits.split(
                tasks.stream().flatMap(held -> held.task().stream()).toList())) {
            send(
                    turn,
                    executor,
                    unit.getFirst().group().isEmpty()
                            ? new ExecutorEvent.Launch(unit.getFirst())
                            : new ExecutorEvent.LaunchGroup(unit));
        }
    }

    /** Asks the executor to kill a task. As in Mesos, nothing forces it to: that would kill its other tasks. */
    void kill(Turn turn, HeldExecutor executor, HeldTask held, Optional<Duration> gracePeriod) {
        if (held.killDeadline().isEmpty()) {
            turn.journal(new JournalRecord.KillAsked(held.frameworkId(), held.taskId(), turn.now()));
        }
        if (queued.contains(held.key())) {
            orphan(
                    turn,
                    held.killBy(turn.now()),
                    StatusReason.TASK_KILLED_DURING_LAUNCH,
                    "Killed before delivery to the executor.");
            TaskGroups.members(turn, held)
                    .forEach(member -> orphan(
                            turn,
                            member.killBy(turn.now()),
                            StatusReason.TASK_KILLED_DURING_LAUNCH,
                            "A task of the group was killed before delivery to the executor."));
        } else {
            send(turn, executor, new ExecutorEvent.Kill(held.taskId(), gracePeriod));
        }
    }

    /** Stores a status unless it is a repetition or outdated. */
    void update(Turn turn, HeldTask held, TaskStatus status) {
        boolean outdated = status.state() == TaskState.TASK_STARTING
                && (held.state() == TaskState.TASK_RUNNING || held.state() == TaskState.TASK_KILLING);
        if (!outdated
                && held.pending().stream().noneMatch(pending -> pending.uuid().equals(status.uuid()))) {
            store(turn, held, Statuses.reported(turn, held, status));
        }
    }

    /** Reports progress for a task that waits for its executor. The task stays queued. */
    void starting(Turn turn, HeldTask held, String message) {
        streams.queue(turn, session, held, Statuses.starting(turn, held, message));
    }

    void orphan(Turn turn, HeldTask held, StatusReason reason, String message) {
        store(turn, held, Statuses.orphaned(turn, held, reason, message));
    }

    private void store(Turn turn, HeldTask held, TaskStatus status) {
        queued.remove(held.key());
        streams.queue(turn, session, held, status);
        if (status.state().terminal() && connected.containsKey(held.containerId())) {
            timers.setNoLaterThan(
                    new Timers.Shrink(held.containerId()), turn.now().plus(SHRINK_DELAY));
        }
    }
}
