package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import io.moorage.service.model.Behavior;
import io.moorage.service.model.RequestScale;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.offer.Sizes;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads and writes the field {@code scale}. */
final class ScaleField {
    private ScaleField() {}

    static Autoscale read(Values scale, Sizes sizes) {
        Function<String, Optional<Integer>> target =
                name -> scale.optionalText(name).map(any -> (int) Math.round(scale.fraction(name) * 100));
        var policy = new Autoscale(
                scale.integer("min"),
                scale.integer("max"),
                target.apply("cpus"),
                target.apply("mem"),
                scale.seconds("downAfter"),
                scale.has("upAfter") ? scale.seconds("upAfter") : 0,
                scale.optionalInteger("concurrency").map(concurrency -> requests(scale, concurrency)));
        if (policy.maxInstances() < policy.minInstances()) {
            scale.invalid("max", "Must be at least 'min', which is %d.", policy.minInstances());
        }
        if (policy.requests().isPresent()) {
            reject(
                    scale,
                    "Does not apply with 'concurrency', which follows requests. Remove one.",
                    "cpus",
                    "mem",
                    "upAfter");
            if (policy.minInstances() > 0) {
                reject(scale, "Applies only with 'min: 0', which lets the service sleep.", "idle");
            }
        } else if (policy.minInstances() == 0) {
            scale.invalid("min", "Only requests can wake a service. Use 'concurrency' instead of 'cpus' and 'mem'.");
        } else if ((!scale.has("cpus") && !scale.has("mem")) || !policy.appliesTo(sizes)) {
            scale.invalid(
                    "",
                    "Needs a target such as 'cpus: 70%%', for a resource that the service reserves, or 'concurrency: 4'.");
        } else {
            reject(scale, "Applies only with 'concurrency'.", "idle", "wait", "queue", "ignore");
        }
        return policy;
    }

    private static RequestScale requests(Values scale, int concurrency) {
        if (!scale.texts("ignore").stream().allMatch(path -> path.matches("/[!-~&&[^?#]]*"))) {
            scale.invalid("ignore", "Must list paths without a query, such as /healthz.");
        }
        return new RequestScale(
                concurrency,
                scale.has("idle") ? scale.seconds("idle") : 0,
                scale.seconds("wait"),
                scale.integer("queue"),
                Optional.of(scale.texts("ignore")).filter(any -> scale.has("ignore")));
    }

    private static void reject(Values scale, String reason, String... names) {
        Stream.of(names).filter(scale::has).forEach(name -> scale.invalid(name, "%s", reason));
    }

    /** Rejects the settings with which requests could not be counted, or a sleeping service would hold resources. */
    static void check(Values service, AppDefinition app) {
        if (app.requestScale().isEmpty() || app.isPod()) {
            return;
        }
        var ports = app.networking().ports();
        if (ports.isEmpty() || ports.stream().anyMatch(port -> port.protocol().contains("udp"))) {
            service.invalid(
                    "scale", "Following requests needs a TCP port and no UDP port, because UDP is not counted.");
        }
        if (app.resident() && app.canSleep()) {
            service.invalid(
                    "scale",
                    "A persistent volume reserves resources while the service sleeps. Give the volume a name.");
        }
        if (app.labels().containsKey(Behavior.RESTART_LABEL)) {
            service.invalid("labels/MOORAGE_RESTART", "Does not apply to a service that follows requests. Remove it.");
        }
    }

    static void write(ObjectNode service, Autoscale policy) {
        var scale = service.putObject("scale").put("min", policy.minInstances()).put("max", policy.maxInstances());
        scale.put("downAfter", Units.seconds(policy.stabilizationSeconds()));
        policy.cpuPercent().ifPresent(percent -> scale.put("cpus", percent + "%"));
        policy.memPercent().ifPresent(percent -> scale.put("mem", percent + "%"));
        policy.requests()
                .ifPresentOrElse(
                        requests -> write(scale, requests),
                        () -> scale.put("upAfter", Units.seconds(policy.scaleUpSeconds())));
    }

    private static void write(ObjectNode scale, RequestScale requests) {
        scale.put("concurrency", requests.concurrency())
                .put("wait", Units.seconds(requests.waitSeconds()))
                .put("queue", requests.queue());
        if (requests.idleSeconds() > 0) {
            scale.put("idle", Units.seconds(requests.idleSeconds()));
        }
        requests.ignore().ifPresent(paths -> paths.forEach(scale.putArray("ignore")::add));
    }
}
