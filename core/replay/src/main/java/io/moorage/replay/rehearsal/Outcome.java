package io.moorage.replay.rehearsal;

import io.moorage.replay.history.History;
import java.util.List;
import java.util.Map;

/**
 * The measurements of a replay or of the recording. They cover the history's period, or the time until the last job ended.
 *
 * @param utilization by resource, the requests of running tasks as a part of the capacity; revocable tasks can take it above 1
 * @param machines the most at one time
 * @param rented the machines that pools started
 */
public record Outcome(
        double seconds,
        Waits all,
        Map<String, Waits> roles,
        Map<String, Double> utilization,
        int machines,
        int rented,
        double machineHours,
        double cost,
        Series series) {
    /**
     * A wait lasts from when a task could have started to the launch of its last attempt.
     *
     * @param finishSeconds from the first submission of any job to the end of the last job of these tasks
     */
    public record Waits(
            int started,
            int neverStarted,
            int evictions,
            double meanSeconds,
            double p99Seconds,
            double finishSeconds) {}

    /** The means in equal steps. */
    public record Series(List<Double> cpus, List<Double> waitingTasks, List<Double> machines) {}

    /** Measures what really happened. */
    public static Outcome recorded(History history) {
        var ledger = new Ledger(history.header());
        for (var job : Job.of(history)) {
            for (var task : job.tasks) {
                double ready = job.recordedReady(task);
                ledger.waited(task.role(), ready, Math.max(ready, task.start()));
                if (!task.isService()) {
                    ledger.finished(task.role(), task.submitted(), task.end());
                }
            }
        }
        for (var task : history.tasks()) {
            ledger.held(task.start(), task.end(), task.resources());
            if (task.outcome().equals("evicted")) {
                ledger.evicted(task.role());
            }
        }
        new Fleet(history)
                .recorded()
                .forEach(stay ->
                        ledger.machine(stay, History.Pool.price(history.header().pools(), stay.attributes())));
        return ledger.outcome();
    }
}
