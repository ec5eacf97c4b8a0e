package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The counts of all workloads, for the masters and for the proxy's own metrics. Thread-safe. */
final class RequestCounts {
    /** The requests for which no route was found. They are not reported. */
    final Counters unrouted = new Counters(WorkloadCounts.STATUSES);

    private final Map<String, WorkloadCounts> byId = new ConcurrentHashMap<>();

    /** The route remembers the result, which saves its further requests the lookup. */
    WorkloadCounts of(Routes.Route route) {
        var counts = route.counts;
        if (counts == null || counts.dropped) {
            counts = of(route.service);
            route.counts = counts;
        }
        return counts;
    }

    WorkloadCounts of(String id) {
        return byId.computeIfAbsent(id, WorkloadCounts::new);
    }

    /** Returns what was counted since the last call, and drops the idle workloads that have no route any more. */
    List<ObjectNode> take(Supplier<Set<String>> routed) {
        var samples = new ArrayList<ObjectNode>();
        byId.values().forEach(counts -> counts.take(samples::add));
        if (byId.values().stream().anyMatch(WorkloadCounts::isIdle)) {
            var kept = routed.get();
            byId.forEach((id, counts) -> {
                if (counts.isIdle() && !kept.contains(id)) {
                    byId.remove(id);
                    counts.dropped = true;
                }
            });
        }
        return samples;
    }

    /** Returns the totals in Prometheus' text format. */
    String metrics() {
        var text = new StringBuilder("# TYPE moorage_proxy_requests_total counter\n");
        var all = new TreeMap<>(Map.of("", unrouted));
        byId.forEach((id, counts) -> all.put(id, counts.byStatus));
        all.forEach((id, byStatus) -> {
            for (int status = 0; status < WorkloadCounts.STATUSES; status++) {
                long count = byStatus.get(status);
                if (count > 0) {
                    text.append(
                            "moorage_proxy_requests_total{app=\"%s\",code=\"%d\"} %d\n".formatted(id, status, count));
                }
            }
        });
        return text.toString();
    }
}
