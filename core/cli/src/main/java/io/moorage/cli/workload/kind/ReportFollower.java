package io.moorage.cli.workload.kind;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Follows a workload of any kind by its report. The state is empty once the workload no longer exists. */
public final class ReportFollower extends Follower<Optional<WorkloadReport>> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final KindClient kind;
    private final Predicate<String> isFinal;
    private final long startedAt = System.nanoTime();
    private long printedAt = startedAt;
    private boolean finite;
    private boolean advised;
    private String progress = "";
    private Causes causes = Causes.NONE;

    ReportFollower(Verb verb, KindClient kind, String id, Duration timeout, Predicate<String> isFinal) {
        super(kind.master(), kind.name(), id, timeout, verb::say);
        this.kind = kind;
        this.isFinal = isFinal;
    }

    /** Waits until the workload is ready or has succeeded. Reports a failure with the task's stderr. */
    public static WorkloadReport awaitReady(Verb verb, KindClient kind, String id, Duration timeout)
            throws InterruptedException {
        var follower = new ReportFollower(verb, kind, id, timeout, state -> state.matches("ready|succeeded|failed"));
        var workload = follower.await().orElseGet(() -> kind.get(id));
        if (workload.state().equals("failed") && workload.json().has("result")) {
            throw workload.failure();
        } else if (workload.state().equals("failed")) {
            var failed = workload.sandboxes("TASK_FAILED").stream().findFirst();
            var stderr = failed.map(Sandbox::errorLines).orElse(List.of());
            throw FailedException.refused(
                    "'%s' has failed.".formatted(workload.label()),
                    workload.progress()
                            + (stderr.isEmpty()
                                    ? failed.map(Sandbox::lastLines).orElse("")
                                    : "\nLast lines of stderr:\n  " + String.join("\n  ", stderr)),
                    failed.isEmpty()
                            ? "Fix the cause and run it again, or remove it with 'moor rm %s'."
                                    .formatted(workload.label())
                            : "Read the output with 'moor logs %s --stderr'.".formatted(workload.label()));
        }
        verb.say(workload.json().at("/result/summary").asText(workload.label() + ": " + workload.progress()));
        return workload;
    }

    @Override
    protected Optional<WorkloadReport> read() {
        return kind.find(id);
    }

    @Override
    protected Step update(Optional<WorkloadReport> found, Duration idle) {
        if (found.isEmpty() || isFinal.test(found.get().state())) {
            return Step.DONE;
        }
        var workload = found.orElseThrow();
        boolean changed = !workload.progress().equals(progress);
        progress = workload.progress();
        if ((changed && !workload.isFinite()) || causesDue()) {
            causes = causes();
        }
        workload.json().optional("advice").filter(any -> !advised).ifPresent(advice -> {
            advised = true;
            print(advice.asText());
        });
        finite = workload.isFinite();
        if (printDue() && printProgress(causes.blocked() ? workload.progress(causes) : progress)) {
            printedAt = System.nanoTime();
        }
        return changed || workload.state().equals("running") ? Step.PROGRESS : Step.IDLE;
    }

    @Override
    protected FailedException timedOut(Optional<WorkloadReport> found) {
        return FailedException.refused(
                "Timed out waiting for '%s'.".formatted(kind.reference(id)),
                "No progress for %s: %s"
                        .formatted(Words.duration(timeout), found.orElseThrow().progress(causes)),
                "Run 'moor explain %1$s' to see why it is waiting, or 'moor rm %1$s' to remove it."
                        .formatted(kind.reference(id)));
    }

    @Override
    protected void pause() throws InterruptedException {
        // Short work is seen to end soon, and long work is not asked too often.
        Thread.sleep(
                finite ? Duration.ofMillis(Math.clamp(since(startedAt).toMillis() / 4, 50, 1_000)) : POLL_INTERVAL);
    }

    /** The counts of finite work can change with every poll. They are printed once a second, and after a minute less often. */
    private boolean printDue() {
        return !finite || since(printedAt).toSeconds() >= (since(startedAt).toMinutes() < 1 ? 1 : 10);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
