package io.moorage.master.metrics;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.master.workloads.WorkloadCensus;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/** The series of each workload, from the rows that the web UI lists. */
public final class WorkloadMetrics {
    private WorkloadMetrics() {}

    public static void collect(Scrape scrape, WorkloadCensus census) {
        if (census.counts().isEmpty()) {
            return;
        }
        census.counts()
                .forEach((group, count) -> scrape.gauge(
                        "moorage_workloads",
                        "Workloads by status.",
                        count,
                        "kind",
                        group.kind(),
                        "status",
                        group.status()));
        int open = census.counts().entrySet().stream()
                .filter(count -> !count.getKey().succeeded())
                .mapToInt(Map.Entry::getValue)
                .sum();
        scrape.gauge(
                "moorage_workloads_omitted",
                "Workloads beyond the limit for per-workload series.",
                Math.max(0, open - WorkloadCensus.SAMPLES_MAX));
        census.samples().stream()
                .sorted(Comparator.comparing(sample -> sample.group().healthy()))
                .limit(WorkloadCensus.SAMPLES_MAX)
                .forEach(sample -> add(scrape, sample));
    }

    private static void add(Scrape scrape, WorkloadCensus.Sample sample) {
        var group = sample.group();
        String[] labels = {
            "kind", group.kind(), "workload", sample.id(), "role", group.role().value()
        };
        scrape.gauge("moorage_workload_ready", "Ready instances, or succeeded tasks.", sample.ready(), labels);
        scrape.gauge("moorage_workload_desired", "Specified instances or tasks.", sample.desired(), labels);
        var withStatus = Stream.concat(Stream.of(labels), Stream.of("status", group.status()));
        scrape.gauge("moorage_workload_status", "1 for the current status.", 1, withStatus.toArray(String[]::new));
    }
}
