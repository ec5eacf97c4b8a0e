package io.moorage.master.metrics;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.master.lists.WorkloadRow;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The series of each workload, from the rows that the web UI lists. */
public final class WorkloadMetrics {
    static final int WORKLOADS_MAX = 10_000;

    private static final Set<String> HEALTHY = Set.of("running", "ready", "scheduled", "suspended");

    private WorkloadMetrics() {}

    public static void collect(Scrape scrape, List<WorkloadRow> rows) {
        if (rows.isEmpty()) {
            return;
        }
        rows.forEach(row -> scrape.gauge(
                "moorage_workloads", "Workloads by status.", 1, "kind", row.kind(), "status", status(row)));
        var open = rows.stream()
                .filter(row -> !status(row).equals("succeeded"))
                .sorted(Comparator.comparing(row -> HEALTHY.contains(status(row))))
                .toList();
        scrape.gauge(
                "moorage_workloads_omitted",
                "Workloads beyond the limit for per-workload series.",
                Math.max(0, open.size() - WORKLOADS_MAX));
        open.stream().limit(WORKLOADS_MAX).forEach(row -> add(scrape, row));
    }

    /** A cron job stays failed during its next run, or a job that runs often would never alert. */
    private static String status(WorkloadRow row) {
        boolean rerun = row.status().equals("running") || row.status().equals("waiting");
        return rerun && row.details().path("lastResult").asText().equals("failed") ? "failed" : row.status();
    }

    private static void add(Scrape scrape, WorkloadRow row) {
        String[] labels = {
            "kind", row.kind(), "workload", row.id(), "role", row.role().value()
        };
        scrape.gauge("moorage_workload_ready", "Ready instances, or succeeded tasks.", row.ready(), labels);
        scrape.gauge("moorage_workload_desired", "Specified instances or tasks.", row.desired(), labels);
        var withStatus = Stream.concat(Stream.of(labels), Stream.of("status", status(row)));
        scrape.gauge("moorage_workload_status", "1 for the current status.", 1, withStatus.toArray(String[]::new));
    }
}
