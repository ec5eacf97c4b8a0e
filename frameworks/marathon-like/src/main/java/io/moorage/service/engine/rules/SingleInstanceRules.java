package io.moorage.service.engine.rules;

import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import io.moorage.service.model.Behavior;
import io.moorage.service.model.Refusals;
import java.util.Optional;

/** The rules for an app with {@link Behavior#singleInstance}. They exclude every setting that runs a second instance. */
public final class SingleInstanceRules {

    private SingleInstanceRules() {}

    /** Checks a submission. A stored app that breaks the rules can still be scaled down. */
    public static Optional<Refusal> check(AppDefinition app, Optional<AppDefinition> stored) {
        if (app.isPod() || !app.behavior().singleInstance()) {
            return Optional.empty();
        }
        var scaled = stored.filter(before -> !app.differsBeyondCount(before));
        if (app.instances() > Math.max(1, scaled.map(AppDefinition::instances).orElse(1))) {
            return reject("/", "can have only one instance");
        }
        return scaled.isPresent() ? Optional.empty() : checkSettings(app);
    }

    private static Optional<Refusal> checkSettings(AppDefinition app) {
        if (app.everyAgent()) {
            return reject("/everyAgent", "can have only one instance");
        }
        var upgrade = app.lifecycle().upgrade();
        if (upgrade.minimumHealthCapacity() > 0 || upgrade.maximumOverCapacity() > 0) {
            return reject("/upgradeStrategy", "needs minimumHealthCapacity 0 and maximumOverCapacity 0");
        }
        if (app.lifecycle().rollout().canaries() > 0) {
            return reject("/upgradeStrategy/canaries", "cannot have canaries");
        }
        return app.autoscale().map(Autoscale::maxInstances).orElse(1) > 1
                ? reject("/autoscale/maxInstances", "can have only one instance")
                : Optional.empty();
    }

    private static Optional<Refusal> reject(String path, String rule) {
        return Optional.of(Refusals.invalidObject(
                path, "An app with the label %s %s.".formatted(Behavior.SINGLE_INSTANCE_LABEL, rule)));
    }
}
