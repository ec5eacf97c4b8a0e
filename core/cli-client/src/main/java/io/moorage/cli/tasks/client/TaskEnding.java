package io.moorage.cli.tasks.client;

import io.moorage.protocol.api.HistoryApi.TaskEnd;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Explains from the task history why a task that a command follows has ended. */
public final class TaskEnding {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 20;

    private TaskEnding() {}

    /** Returns the record of a task that has just ended. It waits two seconds for the history, which lags. */
    public static Optional<TaskRun> await(Sandbox task) {
        var history = new PastTasks(task.master());
        for (int polls = 0; polls < POLLS_MAX; polls++) {
            var ended = history.find(task).filter(run -> run.end().isPresent());
            if (ended.isPresent()) {
                return ended;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return Optional.empty();
    }

    /** Returns a sentence about a task that has ended, and empty for one that has not. */
    public static Optional<String> of(TaskRun run) {
        return run.end().map(end -> {
            var verb = switch (end.outcome()) {
                case "finished", "failed" -> end.outcome();
                default -> "was " + end.outcome();
            };
            return "Task %s %s on %s%s."
                    .formatted(
                            Task.name(run.id()),
                            verb,
                            run.hostname(),
                            cause(end).map(": "::concat).orElse(""));
        });
    }

    /** The message of a drained task has only its signal. */
    private static Optional<String> cause(TaskEnd end) {
        return end.reason()
                .filter(reason -> reason.toUpperCase(Locale.ROOT).endsWith("DRAINING"))
                .map(reason -> "the agent was drained")
                .or(() -> Optional.of(end.message().strip().replaceFirst("\\.$", ""))
                        .filter(text -> !text.isEmpty()))
                .or(() -> end.exitCode().map("exit code %d"::formatted));
    }

    /** Returns the sentence for a task that the history does not have. */
    public static String unexplained(Sandbox task) {
        return "Task %s has ended.".formatted(Task.name(task.taskId()));
    }
}
