package io.moorage.cron.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cron.engine.History;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How long the runs that are remembered took, in the form of Chronos. */
final class StatJson {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MM/dd/yy HH:mm:ss").withZone(ZoneOffset.UTC);
    private static final Map<String, Double> QUANTILES = new TreeMap<>(Map.of(
            "75thPercentile", 0.75,
            "95thPercentile", 0.95,
            "98thPercentile", 0.98,
            "99thPercentile", 0.99,
            "median", 0.5));

    private StatJson() {}

    static JsonNode write(Job job, History history) {
        var runs = ended(history);
        var body = JsonText.object();
        var histogram = body.putObject("histogram");
        figures(runs).forEach(histogram::put);
        histogram.put("count", runs.size());
        var tasks = body.putArray("taskStatHistory");
        runs.forEach(run -> tasks.addObject()
                .put("taskId", run.task().taskId().value())
                .put("jobName", job.name().value())
                .put("slaveId", run.task().agentId().value())
                .put("startTime", TIME.format(start(run)))
                .put("endTime", TIME.format(run.endedAt()))
                .put("duration", Duration.between(start(run), run.endedAt()).toString())
                .put("status", run.outcome().name())
                .put("numElementsProcessed", run.elements()));
        return body;
    }

    /** One figure of each job, the least first: {@code 99thPercentile}, {@code mean} and the like. Empty if it is none of them. */
    static Optional<JsonNode> compare(String figure, Map<JobName, History> jobs) {
        if (!figures(List.of()).containsKey(figure)) {
            return Optional.empty();
        }
        var body = JsonText.array();
        jobs.entrySet().stream()
                .map(job -> Map.entry(
                        job.getKey().value(), figures(ended(job.getValue())).get(figure)))
                .sorted(Map.Entry.<String, Double>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .forEach(job ->
                        body.addObject().put("jobNameLabel", job.getKey()).put("time", job.getValue()));
        return Optional.of(body);
    }

    static List<Ended> ended(History history) {
        return history.entries().stream()
                .filter(Ended.class::isInstance)
                .map(Ended.class::cast)
                .toList();
    }

    /** In seconds; 0 of no runs. */
    private static Map<String, Double> figures(List<Ended> runs) {
        var sorted = runs.stream().map(StatJson::seconds).sorted().toList();
        var figures = new TreeMap<String, Double>();
        QUANTILES.forEach((name, share) -> figures.put(name, quantile(sorted, share)));
        figures.put(
                "mean",
                sorted.stream().mapToDouble(Double::doubleValue).average().orElse(0));
        return figures;
    }

    static double seconds(Ended run) {
        return Duration.between(start(run), run.endedAt()).toMillis() / 1000.0;
    }

    private static Instant start(Ended run) {
        return run.startedAt().orElse(run.endedAt());
    }

    static double quantile(List<Double> sorted, double share) {
        return sorted.isEmpty() ? 0 : sorted.get(Math.max(0, (int) Math.ceil(share * sorted.size()) - 1));
    }
}
