package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.Sizes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The limits and targets of an app's autoscaling.
 *
 * @param cpuPercent the target of the mean CPU use, as a percentage of the app's {@code cpus}
 * @param memPercent the target of the mean resident memory, as a percentage of the app's {@code mem}
 * @param stabilizationSeconds how long the use must stay low before instances are removed
 * @param scaleUpSeconds how long the use must stay high before instances are added
 * @param requests present if the count follows requests instead of a target of use
 */
public record Autoscale(
        int minInstances,
        int maxInstances,
        Optional<Integer> cpuPercent,
        Optional<Integer> memPercent,
        int stabilizationSeconds,
        int scaleUpSeconds,
        Optional<RequestScale> requests) {
    private static final String FIELD = "autoscale";
    private static final List<String> KEYS = List.of(
            "minInstances", "maxInstances", "cpuPercent", "memPercent", "stabilizationSeconds", "scaleUpSeconds");
    private static final int WINDOW_SECONDS_MAX = 3_600;
    /** A task may use idle CPUs beyond its share. */
    private static final int CPU_PERCENT_MAX = 10_000;

    /** Reads an app's field. An empty object turns autoscaling off, which a partial update needs. */
    static Optional<Autoscale> read(Cursor app, Sizes sizes) {
        return app.object(FIELD).filter(json -> !json.node().isEmpty()).map(json -> {
            int min = json.integer("minInstances", 1, 1, AppLimits.INSTANCES_MAX);
            int max = json.integer("maxInstances", min, min, AppLimits.INSTANCES_MAX);
            var cpu = json.integer("cpuPercent", 1, CPU_PERCENT_MAX);
            var mem = json.integer("memPercent", 1, 100);
            int down = json.integer("stabilizationSeconds", 300, 0, WINDOW_SECONDS_MAX);
            int up = json.integer("scaleUpSeconds", Math.min(30, down), 0, WINDOW_SECONDS_MAX);
            json.node()
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> !KEYS.contains(name))
                    .forEach(name -> json.invalidAt(Cursor.shorten(name), "Unknown field. Valid fields: %s.", KEYS));
            if (!json.has("maxInstances")) {
                json.invalidAt("maxInstances", "Specify the largest number of instances.");
            }
            if (!json.has("cpuPercent") && !json.has("memPercent")) {
                json.invalid("Specify cpuPercent, memPercent or both.");
            }
            var policy = new Autoscale(min, max, cpu, mem, down, up, Optional.empty());
            if (!policy.appliesTo(sizes)) {
                json.invalid("A target is a percentage of the app's cpus or mem, which must not be 0.");
            }
            return policy;
        });
    }

    /** Returns whether every target is a percentage of more than 0. */
    public boolean appliesTo(Sizes sizes) {
        return (cpuPercent.isEmpty() || sizes.cpus() != 0) && (memPercent.isEmpty() || sizes.mem() != 0);
    }

    /** Returns the smallest count of a service that is awake. */
    public int minAwake() {
        return Math.max(1, minInstances);
    }

    public void write(ObjectNode app) {
        var json = app.putObject(FIELD).put("minInstances", minInstances).put("maxInstances", maxInstances);
        cpuPercent.ifPresent(percent -> json.put("cpuPercent", percent));
        memPercent.ifPresent(percent -> json.put("memPercent", percent));
        json.put("stabilizationSeconds", stabilizationSeconds).put("scaleUpSeconds", scaleUpSeconds);
        requests.ifPresent(own -> json.put("concurrency", own.concurrency()).put("idleSeconds", own.idleSeconds()));
    }
}
