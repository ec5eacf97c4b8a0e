package io.moorage.service.autoscale;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Metric;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Describes a service that follows its requests, as JSON and as metrics. */
record RequestReport(ScaledService service, Instant now) {
    private static final List<Integer> PERCENTILES = List.of(50, 95, 99);

    /** @param counted whether all proxies report the service's requests */
    ObjectNode json(boolean counted) {
        var stats = service.stats;
        var load = service.demand.load(now);
        var json = JsonText.object().put("status", status(load, counted));
        var requests = json.putObject("requests")
                .put("total", stats.count("requests"))
                .put("errors", stats.count("errors"))
                .put("rejected", stats.count("rejected"))
                .put("running", load.running())
                .put("waiting", load.waiting());
        var latency = service.latency(now);
        PERCENTILES.forEach(percent -> latency.percentileMillis(percent)
                .ifPresent(
                        millis -> requests.withObjectProperty("latencyMillis").put("p" + percent, millis)));
        json.put("asleep", service.asleep().isPresent())
                .put(
                        "asleepSeconds",
                        stats.count("asleepSeconds") + service.asleepFor(now).toSeconds())
                .put("coldStarts", stats.count("coldStarts"));
        if (stats.count("coldStarts") > 0) {
            json.put("lastColdStartMillis", stats.count("lastColdStartMillis"));
        }
        saved().forEach(json.putObject("savedHours")::put);
        service.policy().write(json);
        return json;
    }

    private String status(Load load, boolean counted) {
        if (service.suspended()) {
            return "Paused while the service is scaled to 0. No request wakes it.";
        }
        var sentences = new ArrayList<String>();
        if (service.asleep().isPresent()) {
            sentences.add("Asleep.");
        } else if (service.awaitsExit()) {
            sentences.add("Waiting for a stopping instance to exit. Make the program exit on SIGTERM, or raise 'max'.");
        } else if (!service.works()) {
            sentences.add(service.live().isEmpty() ? "Waiting for room to start." : "Starting.");
        } else if (load.waiting() > 0 && service.count() == service.policy().maxInstances()) {
            sentences.add("Requests wait because the service has reached 'max'.");
        } else if (load.waiting() > 0 && service.live().size() < service.count()) {
            sentences.add("Requests wait because further instances have no room.");
        } else if (load.current() == 0 && service.app().definition().canSleep() && !service.proving()) {
            long left = service.settings().idleSeconds()
                    - service.demand.idleFor(now).toSeconds();
            sentences.add(
                    counted
                            ? "Idle. It sleeps in %d s.".formatted(Math.max(0, left))
                            : "It stays awake, because a proxy does not report requests. Upgrade that proxy.");
        } else {
            sentences.add("Awake.");
        }
        service.failure.ifPresent(exit -> sentences.add("The last start failed. " + exit.sentence()));
        service.pausedUntil.ifPresent(at ->
                sentences.add("Requests get status 503 for %d s.".formatted(RequestScaler.secondsUntil(at, now))));
        service.stats.lastRejection(now).map(this::rejection).ifPresent(sentences::add);
        return String.join(" ", sentences).strip();
    }

    private String rejection(RequestStats.Rejection last) {
        long ago = Duration.between(last.at(), now).toSeconds();
        return switch (last.cause()) {
            case "queue" ->
                "A request was rejected %d s ago, because %d were already waiting. Raise 'max' or 'queue'."
                        .formatted(ago, service.settings().queue());
            case "wait" ->
                "A request was rejected %d s ago, after it had waited %d s for an instance."
                        .formatted(ago, service.settings().waitSeconds());
            default -> "";
        };
    }

    private Map<String, Double> saved() {
        return service.stats.saved(service.app().definition().spec().sizes(), service.asleepFor(now));
    }

    /** The label {@code role} lets a team read its own series. */
    List<Metric> metrics() {
        var all = new ArrayList<Metric>();
        Consumer<Metric> add = metric -> all.add(metric.withLabel("workload", service.id.value())
                .withLabel("role", service.role().value()));
        var stats = service.stats;
        var load = service.demand.load(now);
        add.accept(counter("requests_rejected_total", "Errors for lack of an instance.", "rejected"));
        add.accept(counter("cold_starts_total", "Wakes that started an instance.", "coldStarts"));
        add.accept(Metric.gauge("requests_running", "Requests and connections in progress.", load.running()));
        add.accept(Metric.gauge("requests_waiting", "Those that wait for an instance.", load.waiting()));
        add.accept(Metric.gauge(
                "asleep", "Whether the service sleeps.", service.asleep().isPresent() ? 1 : 0));
        add.accept(Metric.gauge(
                "cold_start_seconds",
                "The duration of the last cold start.",
                stats.count("lastColdStartMillis") / 1e3));
        var latency = service.latency(now);
        PERCENTILES.forEach(percent -> latency.percentileMillis(percent)
                .ifPresent(millis -> add.accept(
                        Metric.gauge("request_seconds", "Time until the response began, over 5 minutes.", millis / 1e3)
                                .withLabel("quantile", Double.toString(percent / 100.0)))));
        saved().forEach((resource, hours) -> add.accept(Metric.counter(
                        "saved_hours_total", "Resource-hours of one instance during sleep; mem is in GiB.", hours)
                .withLabel("resource", resource)));
        return all;
    }

    private Metric counter(String name, String help, String total) {
        return Metric.counter(name, help, (double) service.stats.count(total));
    }
}
