package io.moorage.service.engine.stored;

import io.moorage.api.AgentId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.framework.model.ExitMessages;
import io.moorage.workload.offer.AgentLabel;
import java.time.Instant;
import java.util.Optional;

/**
 * How an instance ended that nobody had asked to end.
 *
 * @param disrupted whether a drain, a preemption, the move of a volume or {@code moor down} ended it
 */
public record Exit(
        TaskId taskId,
        Instant version,
        AgentId agentId,
        String host,
        TaskState state,
        Optional<ExitStatus> exit,
        String message,
        Instant at,
        boolean disrupted) {
    /** Longer messages of agents are cut, so that a history stays small. */
    public static final int MESSAGE_LENGTH_MAX = 1024;

    private static final String HEALTH_CHECK = "Killed after failing its health check";

    public Exit {
        message = message.length() <= MESSAGE_LENGTH_MAX ? message : message.substring(0, MESSAGE_LENGTH_MAX);
    }

    /** Returns the message of a task that its agent killed as unhealthy. The cause may be empty. */
    public static String healthCheckMessage(String cause) {
        return cause.isEmpty() ? HEALTH_CHECK : HEALTH_CHECK + ": " + cause;
    }

    /** Returns the exit of an instance that the scheduler kills as unhealthy. */
    public static Exit unhealthy(Instance instance, String cause, Instant at) {
        var task = instance.details().containers().stream()
                .filter(container -> !container.healthy().orElse(true))
                .map(ContainerState::taskId)
                .findFirst()
                .orElse(instance.taskId());
        return new Exit(
                task,
                instance.version(),
                instance.agentId(),
                instance.place().host(),
                TaskState.TASK_KILLED,
                Optional.empty(),
                healthCheckMessage(cause),
                at,
                false);
    }

    /** Returns whether the program is the likely cause. */
    public boolean isFailure() {
        return failedHealthCheck() || state == TaskState.TASK_FAILED || state == TaskState.TASK_FINISHED;
    }

    public boolean failedHealthCheck() {
        return state == TaskState.TASK_KILLED && message.startsWith(HEALTH_CHECK);
    }

    public String sentence() {
        var how = disrupted ? "was stopped" : exit.map(Exit::describe).orElse("terminated in state " + state);
        boolean repeats = exit.isPresent() && ExitMessages.onlyStatesExit(message);
        var ending = failedHealthCheck()
                ? "was k" + text().substring(1)
                : how + (message.isEmpty() || repeats ? "" : ": " + text());
        return "Task '%s' on agent %s %s.".formatted(taskId.value(), AgentLabel.of(agentId, host), ending);
    }

    private String text() {
        return message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
    }

    private static String describe(ExitStatus exit) {
        return switch (exit) {
            case ExitStatus.Exited exited -> "exited with code " + exited.code();
            case ExitStatus.Signalled signalled -> "was killed by signal " + signalled.signal();
            case ExitStatus.OutOfMemory oom -> "was killed for exceeding its memory limit";
            case ExitStatus.Unknown unknown -> "terminated with an unknown exit status";
        };
    }
}
