package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Metric;
import io.moorage.workload.Turn;
import java.util.List;

/** The limit on the evictions of one revocable task, and the counter of a framework's evictions. */
@Experimental(since = "0.3")
public final class Evictions {
    /** The number of evictions after which a task waits for regular resources, so that it can finish. */
    public static final int MAX = 3;

    private long total;

    /** Counts one eviction and publishes the counter, which replaces any other metrics of the plugin. */
    public void count(Turn turn) {
        total++;
        turn.io(new IoCall.PublishMetrics(
                List.of(Metric.counter("evictions_total", "Revocable tasks that were evicted.", (double) total))));
    }
}
