package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppDefinition.BackoffSeconds;
import io.moorage.service.model.AppDefinition.KillSelection;
import io.moorage.service.model.AppDefinition.Lifecycle;
import io.moorage.service.model.AppDefinition.UnreachableStrategy;
import io.moorage.service.model.AppDefinition.UpgradeStrategy;
import io.moorage.service.model.ReadinessCheck;
import io.moorage.service.model.Rollout;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.offer.Sizes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Reads and writes the fields that say how a service's instances are counted, updated and replaced. */
final class Policies {
    private Policies() {}

    static Lifecycle read(
            Values service, Optional<Integer> stopSeconds, Optional<ReadinessCheck> readiness, Sizes sizes) {
        var update = service.object("update").orElseThrow();
        var rollout = new Rollout(
                readiness,
                update.is("timeout", "never") ? 0 : update.seconds("timeout"),
                update.flag("rollback"),
                update.integer("canaries"),
                update.flag("autoPromote"),
                update.seconds("healthyFor"),
                service.seconds("stopDelay"),
                update.seconds("warmup"),
                update.integer("failures"),
                update.is("errors", "ignore") ? Optional.empty() : Optional.of(update.fraction("errors")));
        if (rollout.autoPromote() && rollout.canaries() == 0) {
            update.invalid("autoPromote", "There is nothing to promote. Set 'canaries' to 1 or more.");
        }
        long needed = (long) rollout.minHealthySeconds() + rollout.warmupSeconds();
        if (rollout.progressDeadlineSeconds() > 0 && rollout.progressDeadlineSeconds() <= needed) {
            update.invalid(
                    "timeout",
                    "Must be longer than 'warmup' and 'healthyFor' together, which are %s.",
                    Units.seconds((double) needed));
        }
        return new Lifecycle(
                stopSeconds,
                new UpgradeStrategy(update.fraction("keep"), update.fraction("surge")),
                KillSelection.YOUNGEST_FIRST,
                service.is("lostAfter", "never")
                        ? new UnreachableStrategy.Disabled()
                        : new UnreachableStrategy.After(service.seconds("lostAfter"), service.seconds("lostAfter")),
                rollout,
                service.object("scale").map(scale -> ScaleField.read(scale, sizes)));
    }

    static BackoffSeconds backoff(Values service) {
        var backoff = service.object("backoff").orElseThrow();
        ToDoubleFunction<String> seconds =
                name -> backoff.optionalDuration(name).orElse(Duration.ZERO).toMillis() / 1000.0;
        return new BackoffSeconds(
                seconds.applyAsDouble("first"), backoff.number("factor"), seconds.applyAsDouble("max"));
    }

    /** Rejects the settings that persistent volumes, {@code everyAgent} and {@code scale} exclude. */
    static void check(Values service, AppDefinition app) {
        var lifecycle = app.lifecycle();
        if (app.resident()
                && (lifecycle.upgrade().maximumOverCapacity() > 0
                        || lifecycle.rollout().canaries() > 0)) {
            service.invalid("update", "With persistent volumes, 'surge' and 'canaries' must be 0.");
        }
        if (app.resident() && !service.is("lostAfter", "never")) {
            service.invalid("lostAfter", "Must be 'never' with persistent volumes, which stay on their agent.");
        }
        if (app.hasNamedVolumes()) {
            checkNamedVolumes(service, app);
        }
        if (Stream.of(service.has("instances"), service.has("scale"), app.everyAgent())
                        .filter(given -> given)
                        .count()
                > 1) {
            service.invalid(
                    service.has("instances") ? "instances" : "scale",
                    "Specify only one of 'instances', 'scale' and 'everyAgent'.");
        }
        if (app.everyAgent()
                && (app.resident()
                        || lifecycle.rollout().canaries() > 0
                        || app.spec().dependsOnPeers())) {
            service.invalid(
                    "everyAgent",
                    "Cannot be combined with persistent volumes, canaries, or a constraint that depends on other instances.");
        }
        ScaleField.check(service, app);
        if (app.isPod() && service.has("scale")) {
            service.invalid("scale", "A service with containers cannot scale by itself. Use 'instances'.");
        }
    }

    private static void checkNamedVolumes(Values service, AppDefinition app) {
        if (app.indexed()
                && (app.lifecycle().upgrade().maximumOverCapacity() > 0
                        || app.lifecycle().rollout().canaries() > 0)) {
            service.invalid(
                    "update",
                    "'surge' and 'canaries' must be 0, or an instance and its successor would use one volume at once.");
        }
        if (!service.is("lostAfter", "never")) {
            service.invalid("lostAfter", "Must be 'never' with named volumes. Set the volume's 'recover' instead.");
        }
        if (app.resident()) {
            service.invalid("volumes", "Cannot mix named volumes, which move, with persistent ones, which do not.");
        } else if (service.has("onVolumeLoss")) {
            service.invalid("onVolumeLoss", "Does not apply to named volumes. Set the volume's 'recover' instead.");
        }
        if (app.everyAgent()) {
            service.invalid("everyAgent", "A named volume is on one agent. Use a 'host' path.");
        }
    }

    static void write(ObjectNode json, AppDefinition app, Consumer<String> lost) {
        json.put("everyAgent", app.everyAgent());
        app.autoscale().ifPresent(policy -> ScaleField.write(json, policy));
        if (!app.everyAgent() && app.autoscale().isEmpty()) {
            json.put("instances", app.instances());
        }
        var lifecycle = app.lifecycle();
        var rollout = lifecycle.rollout();
        json.putObject("update")
                .put("keep", Units.percent(lifecycle.upgrade().minimumHealthCapacity()))
                .put("surge", Units.percent(lifecycle.upgrade().maximumOverCapacity()))
                .put("warmup", Units.seconds(rollout.warmupSeconds()))
                .put("healthyFor", Units.seconds(rollout.minHealthySeconds()))
                .put("failures", rollout.failuresMax())
                .put("errors", rollout.errorMargin().map(Units::percent).orElse("ignore"))
                .put("timeout", secondsOr(rollout.progressDeadlineSeconds(), "never"))
                .put("rollback", rollout.autoRollback())
                .put("canaries", rollout.canaries())
                .put("autoPromote", rollout.autoPromote());
        json.put("stopDelay", Units.seconds(rollout.shutdownDelaySeconds()));
        json.putObject("backoff")
                .put("first", secondsOr(app.backoff().seconds(), "none"))
                .put("factor", app.backoff().factor())
                .put("max", secondsOr(app.backoff().maxDelaySeconds(), "none"));
        json.put("lostAfter", "never");
        if (lifecycle.unreachable() instanceof UnreachableStrategy.After(int inactive, int expunge)) {
            json.put("lostAfter", Units.seconds(inactive));
            if (inactive != expunge) {
                lost.accept("'unreachableStrategy.expungeAfterSeconds': an instance is given up when it is replaced.");
            }
        }
        if (lifecycle.killSelection() != KillSelection.YOUNGEST_FIRST) {
            lost.accept("'killSelection': a scale-down stops the youngest instances.");
        }
    }

    private static String secondsOr(double seconds, String zero) {
        return seconds < 0.0005 ? zero : Units.seconds(seconds);
    }
}
