package io.moorage.link;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.PluginLabels;
import java.util.Map;

/** Reads the labels of a plugin's framework. Registries and agents' journals before 0.6 stored the bundled ones without {@link PluginLabels}. */
final class StoredPluginLabels {
    private static final Map<String, Map<String, String>> BY_NAME = Map.of(
            "marathon",
            Map.of(
                    PluginLabels.NAMING, "instances",
                    PluginLabels.ALWAYS_ON, "true",
                    PluginLabels.CATALOG, "/v2/discovery"),
            "chronos",
            Map.of(
                    PluginLabels.NAMING,
                    "names",
                    PluginLabels.RUNS_IN,
                    "batch",
                    PluginLabels.JSON_METRICS,
                    "/v1/scheduler/metrics",
                    SharingLabels.FINITE,
                    "true"),
            "batch",
            Map.of(PluginLabels.NAMING, "steps", SharingLabels.FINITE, "true"),
            "engines",
            Map.of(PluginLabels.TASK_ROUTES, "/moorage/v1/engines/records /moorage/v1/engines/moorage-flink.jar"));

    private StoredPluginLabels() {}

    static Map<String, String> of(FrameworkInfo framework) {
        var labels = framework.profile().labels();
        return labels.containsKey(PluginLabels.NAMING) ? labels : BY_NAME.getOrDefault(framework.name(), labels);
    }
}
