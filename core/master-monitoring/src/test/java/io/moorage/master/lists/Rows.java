package io.moorage.master.lists;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.link.PluginTraits;
import io.moorage.master.workloads.WorkloadRow;
import java.util.Map;

/** Makes rows with the traits that the bundled kinds declare. */
final class Rows {
    private Rows() {}

    static WorkloadRow read(String kind, JsonNode json) {
        Map<String, String> labels = switch (kind) {
            case "service", "pod" -> Map.of(PluginLabels.ALWAYS_ON, "true");
            case "batch" ->
                Map.of(SharingLabels.FINITE, "true", PluginLabels.NAMING, "steps", PluginLabels.NOUN, "Batch job");
            case "cron" -> Map.of(SharingLabels.FINITE, "true", PluginLabels.NOUN, "Cron job");
            case "pool" -> Map.of(Tenancy.PRIVILEGED_LABEL, "true");
            default -> Map.of();
        };
        return WorkloadRow.read(kind, new PluginTraits(labels), json);
    }
}
