package io.moorage.cron.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.cron.engine.CronState;
import io.moorage.cron.engine.History;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Chronos' metrics in Dropwizard's JSON format. Histograms are in milliseconds and cover each job's history. */
final class MetricsJson {
    private static final String QUEUES = "org.apache.mesos.chronos.scheduler.jobs.TaskManager.";
    private static final Map<String, Double> QUANTILES = new TreeMap<>(Map.of(
            "min", 0.0, "p50", 0.5, "p75", 0.75, "p95", 0.95, "p98", 0.98, "p99", 0.99, "p999", 0.999, "max", 1.0));

    private MetricsJson() {}

    static JsonNode write(CronState state, Requester caller) {
        var jobs = state.jobs(caller).toList();
        var queued = jobs.stream()
                .collect(Collectors.partitioningBy(
                        job -> job.policy().highPriority(),
                        Collectors.summingInt(job -> state.runs(job.name()).size())));
        var json = JsonText.object().put("version", "3.0.0");
        var gauges = json.putObject("gauges");
        queued.forEach((high, count) -> gauges.putObject(QUEUES + (high ? "highQueueSize" : "queueSize"))
                .put("value", count));
        var counters = json.putObject("counters");
        var histograms = json.putObject("histograms");
        for (var job : jobs) {
            var counts = job.progress().counters();
            var history = state.history(job.name());
            counters.set("jobs.run.success." + job.name(), counter(counts.successes()));
            counters.set("jobs.run.failure." + job.name(), counter(counts.errors()));
            histograms.set("jobs.run.time." + job.name(), LazyJson.of(() -> histogram(history)));
        }
        json.putObject("meters");
        json.putObject("timers");
        return json;
    }

    private static JsonNode counter(long count) {
        return LazyJson.of(() -> JsonText.object().put("count", count));
    }

    private static ObjectNode histogram(History history) {
        var millis = StatJson.ended(history).stream()
                .map(run -> Math.rint(1000 * StatJson.seconds(run)))
                .sorted()
                .toList();
        double mean = millis.stream().mapToDouble(Double::doubleValue).average().orElse(0);
        double variance = millis.stream()
                .mapToDouble(value -> Math.pow(value - mean, 2))
                .average()
                .orElse(0);
        var json =
                JsonText.object().put("count", millis.size()).put("mean", mean).put("stddev", Math.sqrt(variance));
        QUANTILES.forEach((name, share) -> json.put(name, (long) StatJson.quantile(millis, share)));
        return json;
    }
}
