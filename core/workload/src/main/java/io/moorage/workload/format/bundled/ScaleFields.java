package io.moorage.workload.format.bundled;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.format.Field;
import java.time.Duration;
import java.util.Optional;

/** The field {@code scale} of services. */
final class ScaleFields {
    private static final Duration HOUR = Duration.ofHours(1);

    static final Field FIELD = Field.object(
                    "scale",
                    "Adjusts the number of instances to the requests or to the use of resources, instead of 'instances'.",
                    Field.integer(
                                    "min",
                                    0,
                                    ServiceFields.INSTANCES_MAX,
                                    "The smallest count. With 0, the service sleeps while it is idle, and a request wakes it.")
                            .byDefault(1)
                            .formerly("minInstances"),
                    Field.integer("max", 1, ServiceFields.INSTANCES_MAX, "The largest count.")
                            .required()
                            .formerly("maxInstances"),
                    Field.percent("cpus", 0.01, 100, "The target of the CPU use, as a whole percentage of cpus.")
                            .formerly("cpuPercent"),
                    Field.percent("mem", 0.01, 1, "The target of the resident memory, as a whole percentage of mem.")
                            .formerly("memPercent"),
                    Field.integer(
                                    "concurrency",
                                    1,
                                    100_000,
                                    "The requests or connections for each instance. A proxy sends an instance no more HTTP requests at a time.")
                            .byDefaultFromSiblings(
                                    "100 with 'min: 0'",
                                    scale -> Optional.of(100)
                                            .filter(any -> sleeps(scale) && !scale.has("cpus") && !scale.has("mem")))
                            .formerly("containerConcurrency", "target_ongoing_requests"),
                    Field.duration(
                                    "upAfter",
                                    Duration.ZERO,
                                    HOUR,
                                    "How long use must stay high before instances are added.")
                            .byDefaultFromSiblings(
                                    "30s without concurrency",
                                    scale -> Optional.of("30s").filter(any -> !followsRequests(scale))),
                    Field.duration(
                                    "downAfter",
                                    Duration.ZERO,
                                    HOUR,
                                    "How long use or demand must stay low before instances are removed.")
                            .byDefaultFromSiblings(
                                    "5m, or 1m with concurrency",
                                    scale -> Optional.of(followsRequests(scale) ? "1m" : "5m")),
                    Field.duration("idle", 1, "The time without a request after which the service sleeps.")
                            .byDefaultFromSiblings(
                                    "5m with 'min: 0'",
                                    scale -> Optional.of("5m").filter(any -> sleeps(scale))),
                    Field.duration(
                                    "wait",
                                    Duration.ofSeconds(1),
                                    HOUR,
                                    "How long a request or connection waits for an instance.")
                            .byDefaultFromSiblings(
                                    "2m with concurrency",
                                    scale -> Optional.of("2m").filter(any -> followsRequests(scale))),
                    Field.integer(
                                    "queue",
                                    1,
                                    10_000,
                                    "How many requests or connections may wait at one proxy or agent.")
                            .byDefaultFromSiblings(
                                    "1000 with concurrency",
                                    scale -> Optional.of(1000).filter(any -> followsRequests(scale))),
                    Field.text(
                                    "ignore",
                                    256,
                                    "The paths whose GET and HEAD requests neither wake the service nor keep it awake.")
                            .list(16)
                            .byDefaultFromSiblings(
                                    "/metrics, and the paths of 'health' and 'ready' except /",
                                    scale -> Optional.empty()))
            .formerly("autoscale");

    private ScaleFields() {}

    private static boolean sleeps(JsonNode scale) {
        return scale.path("min").asInt(1) == 0;
    }

    private static boolean followsRequests(JsonNode scale) {
        return scale.has("concurrency");
    }
}
