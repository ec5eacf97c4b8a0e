package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.service.model.Autoscale;
import io.moorage.workload.page.Content;
import io.moorage.workload.page.Page;
import io.moorage.workload.page.PageTable;
import io.moorage.workload.page.Section;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The settings, measurements and decisions of an app's autoscaling in the console. */
record ScalingTab(Autoscale policy, JsonNode report) {
    private static final Map<String, String> UNITS = Map.of("cpus", "CPU", "gpus", "GPU", "mem", "GiB");

    void addTo(Page page) {
        var tab = page.tab("autoscaling", policy.requests().isPresent() ? "Requests" : "Autoscaling")
                .fact("Status", report.path("status").asText())
                .fact("Range", "%d to %d instances".formatted(policy.minInstances(), policy.maxInstances()));
        policy.cpuPercent().ifPresent(percent -> tab.fact("CPU target", percent + "% of the request"));
        policy.memPercent().ifPresent(percent -> tab.fact("Memory target", percent + "% of the request"));
        policy.requests().ifPresent(requests -> {
            tab.fact("Concurrency", requests.concurrency() + " for each instance");
            if (policy.minInstances() == 0) {
                tab.fact("Sleeps after", new Content().duration(Duration.ofSeconds(requests.idleSeconds())));
            }
        });
        report.optional("requests").ifPresent(requests -> addRequests(tab, requests));
        tab.table(decisions());
    }

    private void addRequests(Section tab, JsonNode requests) {
        tab.fact("Running", requests.path("running").asText())
                .fact("Waiting", requests.path("waiting").asText())
                .fact("Total", requests.path("total").asText())
                .fact(
                        "Errors",
                        "%s, of which %s for lack of an instance"
                                .formatted(requests.path("errors"), requests.path("rejected")))
                .fact(
                        "Latency, last 5 minutes",
                        requests.path("latencyMillis")
                                .propertyStream()
                                .map(one -> one.getKey() + " " + millis(one.getValue()))
                                .collect(Collectors.joining(", ")))
                .fact(
                        "Cold starts",
                        report.optional("lastColdStartMillis")
                                .map(last -> "%s; the last took %s".formatted(report.path("coldStarts"), millis(last)))
                                .orElse("0"));
        var asleep = Duration.ofSeconds(report.path("asleepSeconds").asLong());
        if (asleep.isPositive()) {
            var saved = report.path("savedHours")
                    .propertyStream()
                    .map(one -> "%s %s-hours"
                            .formatted(
                                    amount(one.getValue().asDouble()), UNITS.getOrDefault(one.getKey(), one.getKey())))
                    .collect(Collectors.joining(", "));
            tab.fact("Saved", Content.of(saved + " in").duration(asleep).text("of sleep"));
        }
    }

    private PageTable<JsonNode> decisions() {
        return new PageTable<JsonNode>(
                        "Decisions",
                        () -> report.path("decisions")
                                .valueStream()
                                .sorted(Comparator.comparing(ScalingTab::at).reversed())
                                .toList(),
                        JsonNode::toString)
                .column("When", one -> new Content().time(at(one)), ScalingTab::at)
                .column("Instances", one -> Content.of("%s → %s".formatted(one.path("from"), one.path("to"))))
                .column("Reason", one -> Content.of(one.path("reason").asText()))
                .whenEmpty("Autoscaling has not changed the number of instances yet.");
    }

    private static Instant at(JsonNode decision) {
        return Instant.parse(decision.path("at").asText());
    }

    private static String millis(JsonNode value) {
        double millis = value.asDouble();
        return millis < 1000 ? amount(millis) + " ms" : amount(millis / 1000) + " s";
    }

    private static String amount(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
