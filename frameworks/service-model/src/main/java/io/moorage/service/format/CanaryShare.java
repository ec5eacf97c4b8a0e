package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.ProxyLabelReader;
import io.moorage.workload.format.Values;
import java.util.Map;
import java.util.Optional;

/** Reads and writes {@code update.canaryPercent}. Both take the label that says the same out of the labels. */
final class CanaryShare {
    private static final String FIELD = "canaryPercent";

    private CanaryShare() {}

    static Optional<Integer> read(Values update, Map<String, String> labels) {
        if (update.integer("canaries") == 0) {
            if (update.has(FIELD)) {
                update.invalid(FIELD, "There are no canaries. Set 'canaries' to 1 or more.");
            }
            return Optional.empty();
        }
        var percent = update.optionalInteger(FIELD).or(() -> ProxyLabelReader.canaryPercent(labels));
        percent.ifPresent(any -> labels.remove(ProxyLabelReader.CANARY_PERCENT));
        return percent;
    }

    static ObjectNode omit(ObjectNode service) {
        service.withObjectProperty("update").remove(FIELD);
        return service;
    }

    static void write(ObjectNode service, AppDefinition app, Map<String, String> labels) {
        app.routing()
                .canaryPercent()
                .filter(any -> app.lifecycle().rollout().canaries() > 0)
                .ifPresent(percent -> {
                    service.withObjectProperty("update").put(FIELD, percent);
                    labels.remove(ProxyLabelReader.CANARY_PERCENT);
                });
    }
}
