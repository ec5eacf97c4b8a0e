package io.moorage.service.traffic;

import io.moorage.api.scheduler.Metric;
import io.moorage.framework.model.Timestamps;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The Prometheus series of each release. They start at 0 with each scheduler, so a counter never falls to another value. */
public record TrafficMetrics(Traffic traffic) {
    /** Each is also a bound of {@link Latency}. */
    private static final List<Long> BOUNDS_MILLIS =
            List.of(1L, 5L, 10L, 25L, 50L, 100L, 250L, 500L, 1_000L, 2_500L, 5_000L, 10_000L, 30_000L, 100_000L);

    /** The label {@code role} lets a team read its own series. */
    public List<Metric> collect() {
        var all = new ArrayList<Metric>();
        for (var workload : traffic.workloads().values()) {
            var name = workload.name();
            if (Math.max(name.id().length(), name.role().value().length()) > Metric.TEXT_LENGTH_MAX) {
                continue;
            }
            for (var release : workload.releases()) {
                of(release)
                        .forEach(metric -> all.add(metric.withLabel("kind", name.kind())
                                .withLabel("workload", name.id())
                                .withLabel("role", name.role().value())
                                .withLabel(
                                        "release",
                                        release.release.map(Timestamps::print).orElse(""))));
            }
        }
        return all;
    }

    private static Stream<Metric> of(ReleaseTraffic release) {
        var latency = release.totalLatency;
        var buckets = BOUNDS_MILLIS.stream()
                .map(millis -> new Metric.Bucket(millis / 1e3, latency.countUpTo(millis * 1_000)))
                .toList();
        return Stream.of(
                Metric.counter("requests_total", "Requests and connections at the proxies.", (double)
                        release.total.requests()),
                Metric.counter("request_errors_total", "Those that failed on the server's side.", (double)
                        release.total.errors()),
                Metric.histogram(
                        "request_duration_seconds",
                        "Time until the response began.",
                        latency.sumSeconds(),
                        new Metric.Histogram(buckets, latency.count())));
    }
}
