package io.moorage.cli.tasks;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.tasks.client.PortForward;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.workload.kind.FollowedWorkload;
import io.moorage.protocol.api.TaskApi;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The task to which {@code moor port-forward} connects. Another task of the workload replaces one that has ended. Thread-safe. */
final class CurrentInstance {
    /** How long a connection waits for a master or an instance. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final FollowedWorkload workload;
    private final Consumer<String> notices;
    private final Consumer<FailedException> fatal;
    private volatile TaskKey task;

    /** {@code fatal} receives the failure after which no connection can succeed. */
    CurrentInstance(
            FollowedWorkload workload, TaskKey first, Consumer<String> notices, Consumer<FailedException> fatal) {
        this.workload = workload;
        this.notices = notices;
        this.fatal = fatal;
        task = first;
    }

    /** Requests a session for one connection. Returns empty after a fatal failure. */
    Optional<TaskApi.PortTicket> open(String port) {
        long end = System.nanoTime() + WAIT_MAX.toNanos();
        while (true) {
            var tried = task;
            try {
                return Optional.of(openOrReplace(tried, port));
            } catch (FailedException failed) {
                boolean temporary =
                        failed.exitCode() == ExitCode.UNREACHABLE || (hasEnded(failed) && workload.hasSuccessors());
                if (!temporary
                        && (failed.denied() || hasEnded(failed) || failed.what().equals(stopped()))) {
                    fatal.accept(failed);
                    return Optional.empty();
                }
                if (!temporary || System.nanoTime() - end > 0) {
                    throw failed;
                }
            }
            if (tried.equals(task)) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    /** Fails for a task that has ended, after choosing its successor for the next attempt. */
    private TaskApi.PortTicket openOrReplace(TaskKey tried, String port) {
        try {
            return PortForward.request(workload.master(), tried, port);
        } catch (FailedException failed) {
            if (hasEnded(failed) && workload.hasSuccessors()) {
                replace(tried);
            }
            throw failed;
        }
    }

    private synchronized void replace(TaskKey ended) {
        if (!task.equals(ended)) {
            return;
        }
        var next = workload.running().stream()
                .filter(one -> !one.taskId().equals(ended.taskId().value()))
                .min(Comparator.comparing(Sandbox::taskId));
        if (next.isPresent()) {
            task = new TaskKey(
                    new FrameworkId(next.get().frameworkId()),
                    new TaskId(next.get().taskId()));
            notices.accept("Task %s has ended. New connections go to %s."
                    .formatted(Task.name(ended.taskId().value()), next.get().name()));
            return;
        }
        workload.whyOver().ifPresent(why -> {
            throw FailedException.refused(stopped(), why, "List the workloads with 'moor ps'.");
        });
    }

    private String stopped() {
        return "Stopped forwarding to '%s'.".formatted(workload.target().id());
    }

    private static boolean hasEnded(FailedException failed) {
        return failed.why().endsWith(" is not running.");
    }
}
