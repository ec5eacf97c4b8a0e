package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Syntax;
import io.moorage.service.model.AppDefinition.BackoffSeconds;
import io.moorage.service.model.AppDefinition.KillSelection;
import io.moorage.service.model.AppDefinition.Lifecycle;
import io.moorage.service.model.AppDefinition.UnreachableStrategy;
import io.moorage.service.model.AppDefinition.UpgradeStrategy;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.SpecReader;
import io.moorage.workload.spec.TaskSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads app definitions in every form that Marathon took. Unknown fields are ignored, as it did. */
public final class AppReader {
    private AppReader() {}

    /** A definition that stands for itself; {@code id} is the path's, where there is one. */
    public static Result<AppDefinition> read(JsonNode node, Optional<AppId> id) {
        var problems = new Problems(Dialect.MARATHON);
        return node instanceof ObjectNode given
                ? readRewritten(DeprecatedForms.rewrite(given, problems), id, problems)
                : new Result.Refused<>(Refusals.invalidJson("", "error.expected.jsobject"));
    }

    /** Reads a pod if the definition has containers, and otherwise an app. */
    public static Result<AppDefinition> readAppOrPod(JsonNode json) {
        return json.has("containers") ? PodReader.read(json, Optional.empty()) : read(json, Optional.empty());
    }

    /** The current definition with the given fields in place of its own. */
    public static Result<AppDefinition> merge(AppDefinition current, JsonNode node) {
        if (current.isPod()) {
            return new Result.Refused<>(Refusals.taken(current));
        }
        var problems = new Problems(Dialect.MARATHON);
        if (!(node instanceof ObjectNode given)) {
            return new Result.Refused<>(Refusals.invalidJson("", "error.expected.jsobject"));
        }
        if (Syntax.of(current.spec()) == Syntax.FORMAT
                && given.path("instances").isInt()
                && given.deepCopy().remove(List.of("id", "instances")).isEmpty()) {
            // Marathon's view of such a service is not always valid in its syntax.
            int count = new Cursor(given, problems).integer("instances", 0, 0, AppLimits.INSTANCES_MAX);
            return Result.unless(Refusals.ofProblems(problems), () -> current.withInstances(count));
        }
        var changes = DeprecatedForms.rewrite(given, problems);
        var merged = AppWriter.write(current);
        if (changes.has("cmd") && !changes.has("args")) {
            merged.remove("args");
        } else if (changes.has("args") && !changes.has("cmd")) {
            merged.remove("cmd");
        }
        if (DeprecatedForms.mapsPorts(changes)) {
            merged.remove("portDefinitions"); // The old host ports must not become additional mappings.
        }
        if (changes.path(EveryAgent.FIELD).asBoolean()) {
            merged.remove("instances");
        }
        merged.setAll(changes);
        return readRewritten(merged, Optional.of(current.id()), problems);
    }

    static Result<AppDefinition> readRewritten(ObjectNode node, Optional<AppId> pathId, Problems problems) {
        var app = new Cursor(node, problems);
        var id = readId(app, pathId);

        var roles = readRoles(app);
        var specReader = new AppSpecReader(roles);
        var spec = specReader.read(app);
        var networking = NetworkReader.read(app, specReader.mode());
        var labels = app.textByName("labels", AppLimits.LABELS_MAX);
        var proxies = new ProxyLabelReader(labels, networking);
        var behavior = Behavior.marathon(AddressVariables.ofApp(labels, true, AddressVariables.Port.ON_HOST), labels);
        var options = AppOptions.read(app, spec, networking, proxies.routing(), behavior);
        var checks = app.objects("healthChecks", AppLimits.HEALTH_CHECKS_MAX).stream()
                .map(check -> HealthCheckReader.read(check, networking.ports().size()))
                .toList();

        var backoff = new BackoffSeconds(
                app.number("backoffSeconds", 1, 0, AppLimits.SECONDS_MAX),
                app.number("backoffFactor", 1.15, 1, AppLimits.BACKOFF_FACTOR_MAX),
                app.number("maxLaunchDelaySeconds", 300, 0, AppLimits.SECONDS_MAX));
        var autoscale = Autoscale.read(app, spec.sizes());
        int instances =
                app.integer("instances", autoscale.map(Autoscale::minInstances).orElse(1), 0, AppLimits.INSTANCES_MAX);

        if (!options.externalVolumes().isEmpty() && !app.has("upgradeStrategy")) {
            // The old instance must release the volume first.
            node.putObject("upgradeStrategy").put("minimumHealthCapacity", 0).put("maximumOverCapacity", 0);
        }
        if (autoscale.isPresent() && !options.externalVolumes().isEmpty()) {
            app.invalidAt("autoscale", "An app with an external volume has one instance and cannot be autoscaled.");
        }
        boolean resident = !options.persistentVolumes().isEmpty();
        if (resident) {
            PersistentVolumeJson.addDefaults(node);
        }
        var lifecycle = readLifecycle(app, networking, autoscale, labels);
        if (resident) {
            PersistentVolumeJson.check(app, lifecycle);
        }
        if (options.everyAgent()) {
            EveryAgent.check(app, spec, options, lifecycle);
        }
        var dependencies = app.texts("dependencies", AppLimits.DEPENDENCIES_MAX, AppId.LENGTH_MAX);
        checkWhole(app, spec);
        return Result.unless(
                Refusals.ofProblems(problems),
                () -> new AppDefinition(
                        id.orElseThrow(),
                        spec,
                        instances,
                        proxies.networking(),
                        checks,
                        backoff,
                        lifecycle,
                        labels,
                        roles,
                        new GroupPath(id.orElseThrow().value()).withAbsoluteSiblings(dependencies),
                        options));
    }

    private static Optional<AppId> readId(Cursor app, Optional<AppId> pathId) {
        if (!app.has("id") && pathId.isEmpty()) {
            app.wrongTypeAt("id", "error.path.missing");
            return pathId;
        }
        var text = app.text("id", AppLimits.VALUE_LENGTH_MAX);
        if (text.isEmpty()) {
            return pathId;
        }
        var problem = AppId.problem(text.get());
        if (!problem.isEmpty()) {
            app.invalidAt("id", "Invalid app ID '%s': %s.", Cursor.shorten(text.get()), problem);
            return pathId;
        }
        var id = AppId.parse(text.get());
        if (pathId.isPresent() && !pathId.equals(id)) {
            app.invalidAt("id", "The ID '%s' must match '%s' in the request path.", text.get(), pathId.get());
        }
        return id;
    }

    private static Lifecycle readLifecycle(
            Cursor app, Networking networking, Optional<Autoscale> autoscale, Map<String, String> labels) {
        var upgrade = app.object("upgradeStrategy");
        return new Lifecycle(
                app.integer("taskKillGracePeriodSeconds", 0, AppLimits.SECONDS_MAX),
                new UpgradeStrategy(
                        upgrade.map(u -> u.number("minimumHealthCapacity", 1, 0, 1))
                                .orElse(1.0),
                        upgrade.map(u -> u.number("maximumOverCapacity", 1, 0, 1))
                                .orElse(1.0)),
                app.choice("killSelection", KillSelection.class, KillSelection.YOUNGEST_FIRST),
                readUnreachable(app),
                Rollout.read(upgrade, ReadinessCheck.read(app, networking), labels),
                autoscale);
    }

    private static UnreachableStrategy readUnreachable(Cursor app) {
        if (app.has("unreachableStrategy")
                && app.node().get("unreachableStrategy").isTextual()) {
            if (!app.node().get("unreachableStrategy").textValue().equals("disabled")) {
                app.invalidAt(
                        "unreachableStrategy",
                        "Must be \"disabled\" or an object with inactiveAfterSeconds and expungeAfterSeconds.");
            }
            return new UnreachableStrategy.Disabled();
        }
        return app.object("unreachableStrategy")
                .map(strategy -> {
                    int inactive = strategy.integer("inactiveAfterSeconds", 0, 0, AppLimits.SECONDS_MAX);
                    int expunge = strategy.integer("expungeAfterSeconds", 0, 0, AppLimits.SECONDS_MAX);
                    if (inactive > expunge) {
                        strategy.invalid(
                                "inactiveAfterSeconds (%d) must not exceed expungeAfterSeconds (%d).",
                                inactive, expunge);
                    }
                    return new UnreachableStrategy.After(inactive, expunge);
                })
                .orElse(new UnreachableStrategy.After(0, 0));
    }

    private static AppRoles readRoles(Cursor app) {
        var role = SpecReader.role(app);
        var accepted = app.texts("acceptedResourceRoles", AppLimits.ACCEPTED_ROLES_MAX, AppLimits.NAME_LENGTH_MAX);

        var others = accepted.stream()
                .filter(name -> !name.equals("*"))
                .map(name -> RoleClaim.readRole(name, problem -> app.invalidAt("acceptedResourceRoles", "%s", problem)))
                .distinct()
                .toList();
        var own = role.or(() -> others.stream().findFirst());
        if (others.stream().anyMatch(other -> !own.equals(Optional.of(other)))) {
            app.invalidAt(
                    "acceptedResourceRoles",
                    "An app can only accept resources of \"*\" and its own role, '%s'.",
                    Cursor.shorten(own.orElse(Role.DEFAULT).value()));
        }
        return new AppRoles(role, accepted);
    }

    private static void checkWhole(Cursor app, TaskSpec spec) {
        if (spec.image().isEmpty()) {
            if (app.get("container").hasNonNull("appc")) {
                app.invalidAt("container/appc", "APPC images are not supported. Use container.docker.image.");
            } else if (!app.has("cmd") && spec.command().arguments().isEmpty()) {
                app.invalid("AppDefinition must either contain one of 'cmd' or 'args', and/or a 'container'.");
            }
        }
        if (spec.executor().isPresent() && app.get("healthChecks").size() > 1) {
            app.invalidAt("healthChecks", "A custom executor can run only one health check.");
        }
        if (app.node().at("/container/docker").hasNonNull("credential")) {
            app.invalidAt("container/docker/credential", "This field is not supported. Use pullConfig with a secret.");
        }
        int chars = app.node().toString().length();
        if (chars > AppLimits.DEFINITION_CHARS_MAX) {
            app.invalid(
                    "The definition is too large: %d characters (limit %d). Move large content into files.",
                    chars, AppLimits.DEFINITION_CHARS_MAX);
        }
    }
}
