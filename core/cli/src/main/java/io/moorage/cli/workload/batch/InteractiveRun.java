package io.moorage.cli.workload.batch;

import io.moorage.api.TaskKey;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.ExecSession;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the command of {@code moor batch run -it} as an exec session. The job's task only holds the resources, and exits with the
 * session's code, so that its outputs, history and notifications are those of any other run.
 */
record InteractiveRun(Verb verb, MasterClient master, BatchTaskFollower follower) {
    private static final int SESSION_LOST = 125;
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(1);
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

    /** Returns when the task is ending: after the command, or before it, as at its time limit. */
    void run(ExecSession session) throws InterruptedException {
        var task = follower.firstTask();
        try {
            endTask(task, session.run(verb.surroundings(), master, () -> task));
        } catch (FailedException failed) {
            if (!follower.endsSoon()) {
                // Ending the task keeps its outputs. A caller who may not run commands fails here again.
                new Outage(master, OUTAGE_MAX, line -> {}).bridge(() -> endTask(task, SESSION_LOST));
                verb.warn("The session has ended: " + failed.why());
            }
        }
    }

    /** Makes the task exit with this code, which it returns. */
    private int endTask(TaskKey task, int code) {
        try {
            try {
                new ExecSession(List.of("/bin/sh", "-c", "echo %d > %s".formatted(code, PIPE)), Map.of(), false, false)
                        .run(verb.surroundings(), master, () -> task);
            } catch (FailedException failed) {
                // The task's exit can end this session too. A task that had already ended has its own result.
                if (!follower.endsSoon()) {
                    throw failed;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return code;
    }
}
