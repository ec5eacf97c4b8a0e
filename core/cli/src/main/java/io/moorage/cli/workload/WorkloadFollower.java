package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Outage;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Prints the progress of a workload until it is ready or has finished.
 *
 * @param timeout the longest wait without progress
 * @param errorLines returns the end of stderr for an entry of a report's tasks
 */
public record WorkloadFollower(
        KindClient kind, Duration timeout, Consumer<String> print, Function<JsonNode, List<String>> errorLines) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final Duration EXPLAIN_INTERVAL = Duration.ofSeconds(1);

    public WorkloadReport await(String id) throws InterruptedException {
        var reference = kind.reference(id);
        var workload =
                poll(id, Set.of("ready", "succeeded", "failed")::contains).orElseGet(() -> kind.get(id));
        if (workload.state().equals("failed")) {
            var stderr = workload.list("tasks").stream()
                    .filter(task -> task.path("state").asText().equals("TASK_FAILED"))
                    .findFirst()
                    .map(errorLines)
                    .orElse(List.of());
            throw FailedException.refused(
                    "'%s' has failed.".formatted(reference),
                    workload.progress()
                            + (stderr.isEmpty() ? "" : "\nLast lines of stderr:\n  " + String.join("\n  ", stderr)),
                    "Read the output with 'moor logs %s --stderr'.".formatted(reference));
        }
        print.accept(reference + ": " + workload.progress());
        return workload;
    }

    /** Waits while the workload is stopping, and prints its message if it stays listed. */
    public void awaitRemoval(String id) throws InterruptedException {
        poll(id, state -> !state.equals("stopping"))
                .map(WorkloadReport::message)
                .filter(message -> !message.isEmpty())
                .ifPresent(print);
    }

    /** Returns the first report in a final state, or empty once the workload no longer exists. */
    private Optional<WorkloadReport> poll(String id, Predicate<String> isFinal) throws InterruptedException {
        var outage = new Outage(kind.master(), timeout, print);
        var reference = kind.reference(id);
        var printed = "";
        var progress = "";
        var causes = Causes.NONE;
        long progressAt = System.nanoTime();
        long explainedAt = progressAt;
        while (true) {
            var found = outage.bridge(() -> kind.find(id));
            if (found.isEmpty() || isFinal.test(found.get().state())) {
                return found;
            }
            var workload = found.get();
            boolean changed = !workload.progress().equals(progress);
            if (changed || System.nanoTime() - explainedAt > EXPLAIN_INTERVAL.toNanos()) {
                causes = workload.causes();
                explainedAt = System.nanoTime();
            }
            var line = causes.blocked() ? workload.progress(causes) : workload.progress();
            if (!line.equals(printed)) {
                printed = line;
                print.accept("  " + line);
            }
            if (changed) {
                progress = workload.progress();
                progressAt = System.nanoTime();
            } else if (!workload.state().equals("running") && System.nanoTime() - progressAt > timeout.toNanos()) {
                throw FailedException.refused(
                        "Timed out waiting for '%s'.".formatted(reference),
                        "No progress for %s: %s".formatted(Words.duration(timeout), workload.progress(causes)),
                        "Run 'moor explain %s' to see why it is waiting, or 'moor rm %s' to remove it."
                                .formatted(reference, reference));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
