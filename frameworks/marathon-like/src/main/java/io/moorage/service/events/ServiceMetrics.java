package io.moorage.service.events;

import io.moorage.api.scheduler.Metric;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The framework's Prometheus metrics. They are totals without IDs, because {@code /metrics} is not filtered by role. */
final class ServiceMetrics {
    private final Map<String, Long> eventsByType = new TreeMap<>();

    void count(MarathonEvent event) {
        eventsByType.merge(event.type(), 1L, Long::sum);
    }

    List<Metric> collect(ServiceEngine engine, int streams) {
        var state = engine.state();
        long pods =
                state.apps().stream().filter(app -> app.definition().isPod()).count();
        var metrics = new ArrayList<>(List.of(
                gauge("apps", "Apps.", state.apps().size() - pods),
                gauge("pods", "Pods.", pods),
                gauge(
                        "deployments",
                        "Deployments in progress.",
                        state.deployments().size()),
                gauge("event_streams", "Clients of /v2/events.", streams),
                gauge(
                        "instances_desired",
                        "Instances that apps and pods specify.",
                        state.apps().stream().mapToLong(engine::desired).sum()),
                gauge(
                        "instances_waiting",
                        "Instances in the launch queue.",
                        engine.waiting().values().stream()
                                .mapToLong(Integer::longValue)
                                .sum()),
                gauge(
                        "instances_unhealthy",
                        "Instances that fail a health check.",
                        state.counts().unhealthy())));
        for (var condition : Instance.Condition.values()) {
            metrics.add(gauge("instances", "Launched instances.", state.counts().in(condition))
                    .withLabel("state", condition.name().toLowerCase(Locale.ROOT)));
        }
        eventsByType.forEach(
                (type, count) -> metrics.add(Metric.counter("events_total", "Published events.", count.doubleValue())
                        .withLabel("type", type)));
        return metrics;
    }

    private static Metric gauge(String name, String help, long value) {
        return Metric.gauge(name, help, (double) value);
    }
}
