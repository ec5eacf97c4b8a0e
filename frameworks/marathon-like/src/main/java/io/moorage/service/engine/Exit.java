package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import java.time.Instant;
import java.util.Optional;

/** How an instance ended that nobody had asked to end. */
public record Exit(
        TaskId taskId,
        Instant version,
        AgentId agentId,
        String host,
        TaskState state,
        Optional<ExitStatus> exit,
        String message,
        Instant at) {
    /** Longer messages of agents are cut, so that a history stays small. */
    public static final int MESSAGE_LENGTH_MAX = 1024;

    public Exit {
        message = message.length() <= MESSAGE_LENGTH_MAX ? message : message.substring(0, MESSAGE_LENGTH_MAX);
    }

    public String sentence() {
        var how = exit.map(Exit::describe).orElse("terminated in state " + state);
        return "Task '%s' on agent '%s' (%s) %s%s.".formatted(taskId.value(), agentId.value(), host, how, suffix());
    }

    private String suffix() {
        return message.isEmpty()
                ? ""
                : ": " + (message.endsWith(".") ? message.substring(0, message.length() - 1) : message);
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
