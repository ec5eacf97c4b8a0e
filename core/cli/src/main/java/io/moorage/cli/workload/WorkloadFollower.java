package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Outage;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Prints the progress of a workload until it is ready or has finished.
 *
 * @param timeout the longest wait without progress
 */
public record WorkloadFollower(KindClient kind, Duration timeout, Consumer<String> print) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    public WorkloadReport await(String id) throws InterruptedException {
        var outage = new Outage(kind.master(), timeout, print);
        var reference = kind.reference(id);
        var printed = "";
        long progressAt = System.nanoTime();
        while (true) {
            var workload = outage.bridge(() -> kind.get(id));
            if (workload.state().equals("ready") || workload.state().equals("succeeded")) {
                print.accept(reference + ": " + workload.progress());
                return workload;
            }
            if (workload.state().equals("failed")) {
                throw FailedException.refused(
                        "'%s' has failed.".formatted(reference),
                        workload.progress(),
                        "Read the output with 'moor logs %s --stderr'.".formatted(reference));
            }
            if (!workload.progress().equals(printed)) {
                printed = workload.progress();
                print.accept("  " + printed);
                progressAt = System.nanoTime();
            } else if (!workload.state().equals("running") && System.nanoTime() - progressAt > timeout.toNanos()) {
                throw FailedException.refused(
                        "Timed out waiting for '%s'.".formatted(reference),
                        "No progress for %s: %s".formatted(Words.duration(timeout), printed),
                        "Run 'moor explain %s' to see why it is waiting, or 'moor rm %s' to remove it."
                                .formatted(reference, reference));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
