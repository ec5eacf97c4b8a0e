package io.moorage.cli.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The requests, errors and latency that proxies have counted. */
public record RequestFigures(JsonNode json) {
    private static final String PATH = "/moorage/v1/traffic";
    private static final int CURRENT_SECONDS = 30;

    /** Reads the last minutes of a workload and its services. Empty if no proxy serves them, or if the caller may not see that. */
    public static Optional<RequestFigures> of(MasterClient master, String kind, String id) {
        return read(master, "?workload=" + MasterClient.query(kind + ":" + id));
    }

    /** Reads the last seconds of all workloads with requests. */
    public static Optional<RequestFigures> current(MasterClient master) {
        return read(master, "?seconds=" + CURRENT_SECONDS);
    }

    private static Optional<RequestFigures> read(MasterClient master, String query) {
        var response = master.get(PATH + query);
        return response.ok() && !response.json().path("items").isEmpty()
                ? Optional.of(new RequestFigures(response.json()))
                : Optional.empty();
    }

    /** Returns the current figures of the workload in a row of {@code /usage/top}, if it has requests. */
    public Optional<JsonNode> ofRow(JsonNode row) {
        return items().stream()
                .filter(item -> item.path("id").equals(row.path("workload"))
                        && item.path("role").equals(row.path("role")))
                .findFirst()
                .map(item -> Json.object()
                        .put("perSecond", item.path("requests").asDouble() / seconds())
                        .put("errorPercent", errorPercent(item))
                        .set("latencyMillis", item.get("latencyMillis")));
    }

    /** Prints the sum, and why requests are missing from it. */
    public void summarize(BiConsumer<String, String> field) {
        var counted = items().stream().filter(item -> item.has("requests")).toList();
        long requests = sum(counted, "requests");
        var period = seconds() % 60 == 0 ? seconds() / 60 + " min" : seconds() + " s";
        if (requests > 0) {
            field.accept(
                    "traffic",
                    "%d %s in the last %s, of which %d failed"
                            .formatted(
                                    requests, requests == 1 ? "request" : "requests", period, sum(counted, "errors")));
        } else if (!counted.isEmpty()) {
            field.accept("traffic", "no requests in the last " + period);
        }
        items().stream()
                .flatMap(item -> Json.texts(item.path("uncounted")).stream())
                .distinct()
                .forEach(sentence -> field.accept("traffic", sentence));
    }

    /** Returns a row for each release with requests. Only a service has releases. */
    public Table byRelease() {
        var table = new Table("WORKLOAD", "RELEASE", "REQUESTS", "ERRORS", "ERROR %", "P50 MS", "P95 MS", "P99 MS");
        for (var item : items()) {
            boolean hasReleases = item.path("releases").valueStream().anyMatch(row -> row.has("release"));
            for (var row : item.path("releases")) {
                table.row(
                        item.path("id").asText(),
                        row.path("release").asText(hasReleases ? "no instance" : "")
                                + (row.path("current").asBoolean() ? " (current)" : ""),
                        row.path("requests").asText(),
                        row.path("errors").asText(),
                        String.format(Locale.ROOT, "%.1f", errorPercent(row)),
                        millis(row.at("/latencyMillis/p50")),
                        millis(row.at("/latencyMillis/p95")),
                        millis(row.at("/latencyMillis/p99")));
            }
        }
        return table;
    }

    /** Returns a latency as a table's cell. */
    public static String millis(JsonNode number) {
        return number.isNumber()
                ? BigDecimal.valueOf(number.asDouble()).stripTrailingZeros().toPlainString()
                : "";
    }

    private static double errorPercent(JsonNode row) {
        return 100
                * row.path("errors").asDouble()
                / Math.max(1, row.path("requests").asLong());
    }

    private static long sum(List<JsonNode> items, String field) {
        return items.stream().mapToLong(item -> item.path(field).asLong()).sum();
    }

    private long seconds() {
        return Math.max(1, json.path("seconds").asLong());
    }

    private List<JsonNode> items() {
        return Json.elements(json.path("items"));
    }
}
