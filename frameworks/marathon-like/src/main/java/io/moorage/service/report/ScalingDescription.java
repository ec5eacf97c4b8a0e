package io.moorage.service.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.kind.ReportText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The lines of {@code moor describe} about autoscaling. */
public record ScalingDescription(BiConsumer<String, String> field) {
    /** A count that follows requests changes often. The JSON output has more. */
    private static final int REQUEST_DECISIONS_MAX = 5;

    /** Prints a response of {@code /v2/autoscale/ID}. */
    public void print(JsonNode definition, JsonNode state) {
        boolean requests = state.has("requests");
        var policy = (requests ? state : definition).path("autoscale");
        field.accept(
                "autoscale",
                "%s to %s instances%s. %s"
                        .formatted(
                                policy.path("minInstances"),
                                policy.path("maxInstances"),
                                requests
                                        ? ", each for %s at a time"
                                                .formatted(ReportText.count(
                                                        policy.path("concurrency")
                                                                .asInt(),
                                                        "request"))
                                        : "",
                                state.path("status").asText()));
        if (requests) {
            requests(state.path("requests"));
            sleep(state);
        }
        state.path("decisions")
                .valueStream()
                .limit(requests ? REQUEST_DECISIONS_MAX : Long.MAX_VALUE)
                .forEach(decision -> field.accept(
                        "scaled",
                        "from %s to %s, %s. %s"
                                .formatted(
                                        decision.path("from"),
                                        decision.path("to"),
                                        decision.path("at").asText(),
                                        decision.path("reason").asText())));
    }

    private void requests(JsonNode requests) {
        field.accept(
                "requests",
                "%s running, %s waiting; %s in all, of which %s failed (%s for lack of an instance)"
                        .formatted(
                                requests.path("running"),
                                requests.path("waiting"),
                                requests.path("total"),
                                requests.path("errors"),
                                requests.path("rejected")));
        if (requests.has("latencyMillis")) {
            field.accept(
                    "latency",
                    requests.path("latencyMillis")
                            .propertyStream()
                            .map(one ->
                                    one.getKey() + " " + millis(one.getValue().asDouble()))
                            .collect(Collectors.joining(", ", "", " in the last 5 minutes")));
        }
    }

    private void sleep(JsonNode state) {
        if (state.has("lastColdStartMillis")) {
            field.accept(
                    "cold starts",
                    "%s; the last took %s"
                            .formatted(
                                    state.path("coldStarts"),
                                    millis(state.path("lastColdStartMillis").asDouble())));
        }
        if (state.path("asleepSeconds").asLong() > 0) {
            field.accept(
                    "saved",
                    state.path("savedHours")
                            .propertyStream()
                            .map(one -> "%s %s-hours"
                                    .formatted(rounded(one.getValue().asDouble()), unit(one.getKey())))
                            .collect(Collectors.joining(
                                    ", ",
                                    "",
                                    " in %s of sleep"
                                            .formatted(ReportText.duration(Duration.ofSeconds(
                                                    state.path("asleepSeconds").asLong()))))));
        }
    }

    private static String rounded(double hours) {
        return hours >= 1
                ? String.format(Locale.ROOT, "%.1f", hours)
                : BigDecimal.valueOf(hours)
                        .round(new MathContext(2))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    private static String unit(String resource) {
        return switch (resource) {
            case "cpus" -> "CPU";
            case "gpus" -> "GPU";
            case "mem" -> "GiB";
            default -> resource;
        };
    }

    private static String millis(double millis) {
        return millis >= 1000
                ? String.format(Locale.ROOT, "%.1f s", millis / 1000)
                : String.format(Locale.ROOT, millis < 10 ? "%.1f ms" : "%.0f ms", millis);
    }
}
