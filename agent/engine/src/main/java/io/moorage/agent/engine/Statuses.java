package io.moorage.agent.engine;

import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerStatus;
import io.moorage.api.ExecutorReport;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.StartReport;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import java.math.BigDecimal;
import java.util.Optional;

/** Words the statuses of an agent as Mesos' agent and its command executor do. */
final class Statuses {
    /** What runtimes and checks say may be long; a thousand statuses must fit into one frame. */
    static final int MESSAGE_CHARS_MAX = 2_000;

    private Statuses() {}

    static TaskStatus starting(Turn turn, HeldTask held, String message) {
        return status(turn, held, TaskState.TASK_STARTING, StatusSource.EXECUTOR, Optional.empty(), message);
    }

    static TaskStatus running(Turn turn, HeldTask held, StartReport start) {
        var status = status(turn, held, TaskState.TASK_RUNNING, StatusSource.EXECUTOR, Optional.empty(), "");
        return new TaskStatus(
                status.taskId(),
                status.state(),
                status.source(),
                status.reason(),
                status.message(),
                status.agentId(),
                status.timestamp(),
                status.uuid(),
                status.healthy(),
                status.exit(),
                status.container().map(container -> container.withStart(start)),
                status.check(),
                status.executor());
    }

    /** Returns a TASK_RUNNING without a UUID, which is sent once and not acknowledged. */
    static TaskStatus ran(Turn turn, HeldTask held, StartReport start) {
        return new TaskStatus(
                held.taskId(),
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                turn.agentId(),
                turn.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                container(turn, held).map(container -> container.withStart(start)),
                Optional.empty(),
                Optional.empty());
    }

    /** While an agent drains, that is why tasks are killed, whoever asked. */
    static TaskStatus killing(Turn turn, HeldTask held) {
        var reason = turn.image().drain().map(drain -> StatusReason.AGENT_DRAINING);
        return status(turn, held, TaskState.TASK_KILLING, StatusSource.EXECUTOR, reason, "");
    }

    /** How it stands; nothing while nothing of it was told. */
    static Optional<TaskStatus> standing(Turn turn, HeldTask held) {
        return held.state() == TaskState.TASK_STAGING
                ? Optional.empty()
                : Optional.of(new TaskStatus(
                        held.taskId(),
                        held.state(),
                        StatusSource.EXECUTOR,
                        Optional.empty(),
                        "",
                        turn.agentId(),
                        turn.now(),
                        Optional.empty(),
                        held.healthy(),
                        Optional.empty(),
                        container(turn, held),
                        held.check(),
                        report(held)));
    }

    static TaskStatus health(Turn turn, HeldTask held, boolean healthy, String message) {
        var status = status(
                turn,
                held,
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.of(StatusReason.TASK_HEALTH_CHECK_STATUS_UPDATED),
                message);
        return with(status, Optional.of(healthy), Optional.empty(), held.check());
    }

    static TaskStatus checked(Turn turn, HeldTask held, CheckStatus found) {
        var reason = Optional.of(StatusReason.TASK_CHECK_STATUS_UPDATED);
        var status = status(turn, held, TaskState.TASK_RUNNING, StatusSource.EXECUTOR, reason, "");
        return with(status, held.healthy(), Optional.empty(), Optional.of(found));
    }

    static TaskStatus backingOff(Turn turn, HeldTask held) {
        var restart = held.restart().orElseThrow();
        var message = "Sidecar '%s' restarts in %d s. %s"
                .formatted(held.name(), restart.delay().toSeconds(), restart.cause());
        return status(turn, held, TaskState.TASK_RUNNING, StatusSource.EXECUTOR, Optional.empty(), message);
    }

    static String exitMessage(HeldTask held, ExitStatus exit, String message) {
        return ending(held, exit, message).message();
    }

    static TaskStatus stale(Turn turn, HeldTask held) {
        var message =
                "Needs a restart, because these have changed: %s.".formatted(String.join(", ", held.staleFiles()));
        var status = status(turn, held, TaskState.TASK_RUNNING, StatusSource.EXECUTOR, Optional.empty(), message);
        return with(status, held.healthy(), Optional.empty(), held.check().or(status::check));
    }

    /** A kill that was asked for explains every end, as in Mesos. */
    static TaskStatus ended(Turn turn, HeldTask held, ExitStatus exit, String message) {
        var end = ending(held, exit, message);
        var status = held.killDeadline().isPresent()
                ? killed(turn, held, end.source(), Optional.empty(), end.message())
                : status(turn, held, end.state(), end.source(), end.reason(), end.message());
        return with(status, held.healthy(), Optional.of(exit), status.check());
    }

    static TaskStatus destroyed(Turn turn, HeldTask held, ExitStatus exit, Termination.Violation violation) {
        var reason = Optional.of(violation.reason());
        var status = status(turn, held, TaskState.TASK_FAILED, StatusSource.AGENT, reason, violation.message());
        return with(status, held.healthy(), Optional.of(exit), status.check());
    }

    /** Returns the terminal status of a task whose container is being evicted, in the state that Mesos gives it. */
    static Optional<TaskStatus> evicted(Turn turn, HeldTask held, Optional<ExitStatus> exit) {
        return Optional.ofNullable(turn.image().evictions().get(held.containerId()))
                .map(cause -> status(
                        turn,
                        held,
                        partitionAware(held) ? TaskState.TASK_GONE : TaskState.TASK_LOST,
                        StatusSource.AGENT,
                        Optional.of(StatusReason.CONTAINER_PREEMPTED),
                        cause))
                .map(status -> with(status, held.healthy(), exit, status.check()));
    }

    private static boolean partitionAware(HeldTask held) {
        return held.terms().framework().map(FrameworkInfo::partitionAware).orElse(true);
    }

    static TaskStatus failed(Turn turn, HeldTask held, String sentence) {
        return held.killDeadline().isPresent()
                ? killed(turn, held, StatusSource.AGENT, Optional.of(StatusReason.TASK_KILLED_DURING_LAUNCH), sentence)
                : status(
                        turn,
                        held,
                        TaskState.TASK_FAILED,
                        StatusSource.AGENT,
                        Optional.of(StatusReason.CONTAINER_LAUNCH_FAILED),
                        sentence);
    }

    static TaskStatus ofFailedInit(HeldTask held, TaskStatus status) {
        var cause = held.task()
                .flatMap(TaskInfo::maxCompletionTime)
                .filter(limit -> held.timeRanOut().isPresent())
                .map(limit -> "It did not finish within its time limit of %s s."
                        .formatted(BigDecimal.valueOf(limit.toMillis(), 3)
                                .stripTrailingZeros()
                                .toPlainString()))
                .orElse(status.message());
        var message = "Init container '%s' failed: %s".formatted(held.name(), cause);
        return status.with(status.state(), status.reason(), shortened(message));
    }

    /** Who ran out of time was killed for that, whatever else was asked for since. */
    private static TaskStatus killed(
            Turn turn, HeldTask held, StatusSource source, Optional<StatusReason> reason, String message) {
        if (held.timeRanOut().isPresent()) {
            var why = Optional.of(StatusReason.MAX_COMPLETION_TIME_REACHED);
            return status(turn, held, TaskState.TASK_FAILED, source, why, message);
        }
        var displaced = turn.displaced().get(held.containerId());
        if (displaced != null) {
            return status(
                    turn, held, TaskState.TASK_KILLED, source, Optional.of(StatusReason.AGENT_DRAINING), displaced);
        }
        return turn.image()
                .drain()
                .map(drain -> status(
                        turn,
                        held,
                        drain.markGone() ? TaskState.TASK_GONE_BY_OPERATOR : TaskState.TASK_KILLED,
                        source,
                        Optional.of(StatusReason.AGENT_DRAINING),
                        message))
                .orElseGet(() -> status(turn, held, TaskState.TASK_KILLED, source, reason, message));
    }

    static TaskStatus gone(Turn turn, HeldTask held) {
        if (turn.displaced().containsKey(held.containerId())) {
            return killed(turn, held, StatusSource.AGENT, Optional.empty(), "");
        }
        var sentence = "Task '%s' terminated because its host was restarted; its exit status is unknown."
                .formatted(held.taskId().value());
        var status = status(
                turn,
                held,
                TaskState.TASK_GONE,
                StatusSource.AGENT,
                Optional.of(StatusReason.AGENT_RESTARTED),
                sentence);
        return with(status, held.healthy(), Optional.of(new ExitStatus.Unknown()), status.check());
    }

    /**
     * Says that a task will not run.
     *
     * @param uuid whether the status is to be acknowledged; one without is said once
     */
    static TaskStatus dropped(Turn turn, TaskId taskId, StatusReason reason, String sentence, boolean uuid) {
        return new TaskStatus(
                taskId,
                TaskState.TASK_DROPPED,
                StatusSource.AGENT,
                Optional.of(reason),
                sentence,
                turn.agentId(),
                turn.now(),
                uuid ? Optional.of(new StatusUuid(turn.entropy().uuid())) : Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private record Ending(TaskState state, StatusSource source, Optional<StatusReason> reason, String message) {}

    private static Ending ending(HeldTask held, ExitStatus exit, String message) {
        return switch (exit) {
            case ExitStatus.Exited exited ->
                new Ending(
                        exited.code() == 0 ? TaskState.TASK_FINISHED : TaskState.TASK_FAILED,
                        StatusSource.EXECUTOR,
                        Optional.empty(),
                        "Command exited with status %d".formatted(exited.code()));
            case ExitStatus.Signalled signalled ->
                new Ending(
                        TaskState.TASK_FAILED,
                        StatusSource.EXECUTOR,
                        Optional.empty(),
                        "Command terminated with signal %s".formatted(SignalNames.of(signalled.signal())));
            case ExitStatus.OutOfMemory() ->
                new Ending(
                        TaskState.TASK_FAILED,
                        StatusSource.AGENT,
                        Optional.of(StatusReason.CONTAINER_LIMITATION_MEMORY),
                        message.isEmpty()
                                ? "Memory limit exceeded: task '%s' used more than its %s MiB."
                                        .formatted(held.taskId().value(), memory(held))
                                : message);
            case ExitStatus.Unknown() ->
                new Ending(
                        TaskState.TASK_FAILED,
                        StatusSource.AGENT,
                        Optional.of(StatusReason.EXECUTOR_TERMINATED),
                        message.isEmpty()
                                ? "Task '%s' terminated, but its exit status is unknown."
                                        .formatted(held.taskId().value())
                                : message);
        };
    }

    private static String memory(HeldTask held) {
        return held.task()
                .map(task -> task.resources().flattened().byName().get(Resources.MEM))
                .map(Object::toString)
                .orElse("0");
    }

    /** Of a check it tells that there is one, not what it found: what that was is told of a task that runs on. */
    private static TaskStatus status(
            Turn turn,
            HeldTask held,
            TaskState state,
            StatusSource source,
            Optional<StatusReason> reason,
            String message) {
        return new TaskStatus(
                held.taskId(),
                state,
                source,
                reason,
                shortened(message),
                turn.agentId(),
                turn.now(),
                Optional.of(new StatusUuid(turn.entropy().uuid())),
                held.healthy(),
                Optional.empty(),
                container(turn, held),
                held.task().flatMap(TaskInfo::check).map(CheckStatus::none),
                report(held));
    }

    private static Optional<ContainerStatus> container(Turn turn, HeldTask held) {
        var executor = held.container().map(config -> turn.image().executors().get(config.containerId()));
        if (executor.isPresent()) {
            return executor.map(owner -> new ContainerStatus(
                    owner.containerId(), owner.ip().isEmpty() ? turn.ip() : owner.ip(), owner.pid()));
        }
        return held.container()
                .map(config -> new ContainerStatus(
                        config.containerId(),
                        held.ip().isEmpty() ? turn.ip() : held.ip(),
                        held.pid().orElse(0L),
                        config.parent().map(ContainerConfig.Parent::containerId),
                        held.staleFiles(),
                        held.restart()
                                .map(last ->
                                        new ContainerStatus.Restarts(last.count(), held.restarting(), last.cause())),
                        Optional.empty()));
    }

    private static TaskStatus with(
            TaskStatus status, Optional<Boolean> healthy, Optional<ExitStatus> exit, Optional<CheckStatus> check) {
        return new TaskStatus(
                status.taskId(),
                status.state(),
                status.source(),
                status.reason(),
                status.message(),
                status.agentId(),
                status.timestamp(),
                status.uuid(),
                healthy,
                exit,
                status.container(),
                check,
                status.executor());
    }

    /** Completes the status that a custom executor reported. */
    static TaskStatus reported(Turn turn, HeldTask held, TaskStatus status) {
        var evicted = status.state().terminal() ? evicted(turn, held, Optional.empty()) : Optional.<TaskStatus>empty();
        var outcome = evicted.orElseGet(() -> switch (status.state()) {
            case TASK_KILLED -> killed(turn, held, StatusSource.EXECUTOR, status.reason(), "");
            case TASK_KILLING -> killing(turn, held);
            default -> status;
        });
        return new TaskStatus(
                held.taskId(),
                outcome.state(),
                StatusSource.EXECUTOR,
                outcome.reason().or(status::reason),
                shortened(evicted.orElse(status).message()),
                turn.agentId(),
                turn.now(),
                status.uuid(),
                status.healthy(),
                Optional.empty(),
                container(turn, held),
                status.check(),
                status.executor().or(() -> report(held)));
    }

    /** Returns the terminal status of a task whose executor cannot report one. */
    static TaskStatus orphaned(Turn turn, HeldTask held, StatusReason reason, String message) {
        var evicted = evicted(turn, held, Optional.empty());
        if (evicted.isPresent()) {
            return evicted.get();
        }
        if (held.killDeadline().isPresent()) {
            return killed(turn, held, StatusSource.AGENT, Optional.of(reason), message);
        }
        boolean aware = partitionAware(held);
        var state = switch (reason) {
            case EXECUTOR_REREGISTRATION_TIMEOUT -> aware ? TaskState.TASK_GONE : TaskState.TASK_LOST;
            case AGENT_RESTARTED -> aware ? TaskState.TASK_DROPPED : TaskState.TASK_LOST;
            default -> TaskState.TASK_FAILED;
        };
        return status(turn, held, state, StatusSource.AGENT, Optional.of(reason), message);
    }

    private static Optional<ExecutorReport> report(HeldTask held) {
        return held.executorKey().map(key -> ExecutorReport.of(key.executorId()));
    }

    static String shortened(String message) {
        return message.length() > MESSAGE_CHARS_MAX ? message.substring(0, MESSAGE_CHARS_MAX) : message;
    }
}
