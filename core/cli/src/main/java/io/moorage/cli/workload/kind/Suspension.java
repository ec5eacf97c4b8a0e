package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Recognizes a service or pod that is scaled to 0, which counts as ready although nothing serves it. */
public final class Suspension {
    private Suspension() {}

    /** Returns what to tell the user if the stored definition has no instances. */
    public static Optional<String> notice(String id, JsonNode definition) {
        var count = definition.has("scaling") ? definition.at("/scaling/instances") : definition.path("instances");
        if (count.asInt(1) != 0 || definition.path("everyAgent").asBoolean()) {
            return Optional.empty();
        }
        var start = Math.max(1, definition.at("/autoscale/minInstances").asInt());
        return Optional.of("%1$s is suspended: it is scaled to 0%2$s. Start it with 'moor scale %1$s %3$d'."
                .formatted(id, definition.has("autoscale") ? ", which also pauses autoscaling" : "", start));
    }
}
