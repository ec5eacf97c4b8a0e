package io.moorage.link;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.PluginId;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.PluginLabels;
import io.moorage.api.tenancy.Tenancy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a framework has declared with {@link PluginLabels}. */
public record PluginTraits(Map<String, String> labels) {
    /** The traits of a plugin without labels. */
    public static final PluginTraits NONE = new PluginTraits(Map.of());

    /** The traits of every framework that uses the Mesos API. */
    public static final PluginTraits EXTERNAL = new PluginTraits(Map.of(PluginLabels.NAMING, "numbered"));

    /** How a task names its workload; see {@link PluginLabels#NAMING}. */
    public enum Naming {
        MEMBERS,
        NAMES,
        STEPS,
        INSTANCES,
        /** The name may end with a serial number. */
        NUMBERED
    }

    /** Returns the traits of a framework. One that uses the Mesos API has no plugin. */
    public static PluginTraits of(Optional<PluginId> plugin, FrameworkInfo framework) {
        return plugin.isEmpty() ? EXTERNAL : ofPlugin(framework);
    }

    public static PluginTraits ofPlugin(FrameworkInfo framework) {
        return new PluginTraits(StoredPluginLabels.of(framework));
    }

    public Naming naming() {
        return switch (labels.getOrDefault(PluginLabels.NAMING, "")) {
            case "names" -> Naming.NAMES;
            case "steps" -> Naming.STEPS;
            case "instances" -> Naming.INSTANCES;
            case "numbered" -> Naming.NUMBERED;
            default -> Naming.MEMBERS;
        };
    }

    public Optional<String> noun() {
        return value(PluginLabels.NOUN);
    }

    public Optional<String> runsIn() {
        return value(PluginLabels.RUNS_IN);
    }

    public boolean alwaysOn() {
        return isSet(PluginLabels.ALWAYS_ON);
    }

    /** Returns whether its tasks end by themselves. */
    public boolean finite() {
        return isSet(SharingLabels.FINITE);
    }

    /** Returns whether its workloads belong to the cluster's operators. */
    public boolean privileged() {
        return isSet(Tenancy.PRIVILEGED_LABEL);
    }

    public Optional<String> catalog() {
        return value(PluginLabels.CATALOG);
    }

    public List<String> taskRoutes() {
        return value(PluginLabels.TASK_ROUTES)
                .map(paths -> List.of(paths.split(" ", -1)))
                .orElse(List.of());
    }

    public Optional<String> jsonMetrics() {
        return value(PluginLabels.JSON_METRICS);
    }

    private Optional<String> value(String label) {
        return Optional.ofNullable(labels.get(label)).filter(text -> !text.isEmpty());
    }

    private boolean isSet(String label) {
        return Boolean.parseBoolean(labels.get(label));
    }
}
