package io.moorage.service.model;

import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.Constraint;
import io.moorage.workload.spec.TaskSpec;

/** The rules for the field {@value #FIELD}, which takes the place of an instance count. */
public final class EveryAgent {
    public static final String FIELD = "everyAgent";
    public static final String CANNOT_SCALE =
            "With everyAgent, there is one instance on each matching agent, so the count cannot be set or scaled. "
                    + "Use constraints to choose the agents.";

    private EveryAgent() {}

    /** Ignores a value of another type, which a definition for Marathon can have for another purpose. */
    static boolean isSet(Cursor app) {
        return app.get(FIELD).asText().matches("true|1") && app.bool(FIELD, false);
    }

    /** Rejects the settings that choose a count, run a second instance on an agent, or move instances. */
    static void check(Cursor app, TaskSpec spec, AppOptions options, AppDefinition.Lifecycle lifecycle) {
        if (app.has("instances")) {
            app.invalidAt("instances", CANNOT_SCALE);
        }
        if (lifecycle.autoscale().isPresent()) {
            app.invalidAt("autoscale", "Cannot be combined with everyAgent. Remove one of them.");
        }
        if (lifecycle.rollout().canaries() > 0) {
            app.invalidAt(
                    "upgradeStrategy/canaries",
                    "Cannot be combined with everyAgent, which never runs two instances on an agent.");
        }
        if (!options.persistentVolumes().isEmpty() || !options.externalVolumes().isEmpty()) {
            app.invalidAt(FIELD, "Cannot be combined with persistent or external volumes. Use a host volume.");
        }
        spec.constraints().stream()
                .filter(Constraint::dependsOnPeers)
                .findFirst()
                .ifPresent(constraint -> app.invalidAt(
                        "constraints",
                        "Remove '%s': with everyAgent, a constraint cannot depend on the other instances.",
                        Cursor.shorten(constraint.toString())));
    }
}
