package io.moorage.service.engine.rules;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import io.moorage.service.model.Refusals;
import io.moorage.workload.volume.PersistentVolumes;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The rules for submitting and updating an app or pod with persistent volumes. */
public final class ResidentRules {
    /** Deleting an app rewrites all its volume records in one batch. */
    static final int INSTANCES_MAX = 1_000;

    private static final SortedMap<String, Function<AppDefinition, Object>> FIXED =
            new TreeMap<>(Map.<String, Function<AppDefinition, Object>>of(
                    "/cpus", app -> app.spec().sizes().cpus(),
                    "/mem", app -> app.spec().sizes().mem(),
                    "/disk", app -> app.spec().sizes().disk(),
                    "/gpus", app -> app.spec().sizes().gpuAmount(),
                    "/role", app -> app.roles().role(),
                    "/requirePorts", app -> app.networking().requirePorts()));

    private ResidentRules() {}

    /** Gives a resident app without a role one that can reserve. A confined caller gets its own role later. */
    public static AppDefinition withRole(AppDefinition app, Optional<App> current, Requester caller) {
        if (!app.resident() || caller.confined() || !app.roles().role().equals(Role.DEFAULT)) {
            return app;
        }
        var role = current.map(stored -> stored.definition().roles().role()).orElse(Role.DEFAULT);
        return app.withSpec(app.spec()
                .withIdentity(PersistentVolumes.roleFor(role), app.spec().user()));
    }

    public static Optional<Refusal> check(AppDefinition app, Optional<App> current) {
        var before = current.map(App::definition).orElse(app);
        if (!before.options().persistentVolumes().equals(app.options().persistentVolumes())) {
            return Optional.of(Refusals.invalidObject(
                    "/", "Persistent volumes cannot be added, changed or removed. Use a new ID."));
        }
        if (!app.resident()) {
            return Optional.empty();
        }
        if (app.roles().role().equals(Role.DEFAULT)) {
            return Optional.of(Refusals.invalidObject("/role", "Persistent volumes need a role other than '*'."));
        }
        if (app.autoscale().map(Autoscale::maxInstances).orElse(0) > INSTANCES_MAX) {
            return tooMany("/autoscale/maxInstances");
        }
        if (app.instances() > INSTANCES_MAX) {
            return tooMany("/instances");
        }
        return FIXED.entrySet().stream()
                .filter(field ->
                        !field.getValue().apply(before).equals(field.getValue().apply(app)))
                .findFirst()
                .map(field -> Refusals.invalidObject(field.getKey(), "Cannot be changed with persistent volumes."));
    }

    private static Optional<Refusal> tooMany(String path) {
        return Optional.of(
                Refusals.invalidObject(path, "Must be at most %d with persistent volumes.".formatted(INSTANCES_MAX)));
    }
}
