package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.TaskKey;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.ExecSession;
import io.moorage.cli.tasks.client.ExecSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the command of {@code moor batch run -it} as an exec session. The job's task only holds the resources, and exits with the
 * session's code, so that its outputs, history and notifications are those of any other run.
 */
record InteractiveRun(Verb verb, MasterClient master, BatchTaskFollower follower) {
    private static final int SESSION_LOST = 125;
    /** Each takes two seconds or more. */
    private static final int END_ATTEMPTS_MAX = 30;

    private static final String PIPE = "\"$MESOS_SANDBOX/.moorage-exit\"";

    /** The task's command. If the session is over before the pipe exists, the code is in a plain file. */
    static final String HOLDER =
            "[ -e %1$s ] || mkfifo %1$s; read code < %1$s; rm -f %1$s; exit \"${code:-125}\"".formatted(PIPE);

    /** Returns a command that starts where outputs are collected, also in an image. */
    static List<String> inSandbox(List<String> command) {
        return Stream.concat(
                        Stream.of("/bin/sh", "-c", "cd \"$MESOS_SANDBOX\" && exec \"$@\"", "moor"), command.stream())
                .toList();
    }

    /** Runs the command once, and returns the result of its task. A lost session has the exit code 125. */
    List<JsonNode> run(ExecSession session) throws InterruptedException {
        var task = follower.firstTask();
        var attempt = follower.firstResult();
        var lost = Optional.<FailedException>empty();
        int code = SESSION_LOST;
        try {
            code = session.run(verb.invocation(), master, () -> task);
        } catch (FailedException failed) {
            if (ExecSocket.isRejection(failed)) {
                throw failed;
            }
            lost = Optional.of(failed);
        }
        try {
            // A task that has ended by itself, as at its time limit, has its own result.
            if (lost.isPresent() && follower.endsSoon()) {
                return follower.follow();
            }
            lost.ifPresent(failed -> verb.warn("The session has ended: " + failed.why()));
            if (endTask(task, code)) {
                return follower.follow();
            }
            if (!follower.isLive(task)) {
                follower.sandbox(attempt).flatMap(follower::ending).ifPresent(verb::warn);
                // The drain or preemption killed the command, whose own code would hide that.
                code = code == 0 ? 0 : SESSION_LOST;
            }
        } catch (FailedException failed) {
            verb.warn(failed.what() + " " + failed.why());
        }
        return List.of(attempt.<ObjectNode>deepCopy().put("exitCode", code));
    }

    /**
     * Makes the task exit with this code, which keeps its outputs. Returns false if the job has replaced the task, or its
     * agent stays away.
     */
    private boolean endTask(TaskKey task, int code) throws InterruptedException {
        var exit =
                new ExecSession(List.of("/bin/sh", "-c", "echo %d > %s".formatted(code, PIPE)), Map.of(), false, false);
        for (int attempt = 0; attempt < END_ATTEMPTS_MAX && follower.isLive(task); attempt++) {
            try {
                exit.run(verb.invocation(), master, () -> task);
                return follower.awaitEnd(task);
            } catch (FailedException failed) {
                // The task's exit can end this session too. After a failover, the agent may not have reconnected.
                if (follower.endsSoon()) {
                    return true;
                }
            }
        }
        return follower.endsSoon();
    }
}
