package io.moorage.service.engine.rules;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.stored.App;
import io.moorage.service.format.ServiceWriter;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import io.moorage.service.model.Refusals;
import io.moorage.workload.mount.NamedMount;
import io.moorage.workload.volume.PersistentVolumes;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The rules for submitting and updating an app or pod with persistent volumes. */
public final class ResidentRules {
    /** Deleting an app rewrites all its volume records in one batch. */
    public static final int INSTANCES_MAX = 1_000;

    private static final SortedMap<String, Function<AppDefinition, Object>> FIXED =
            new TreeMap<>(Map.<String, Function<AppDefinition, Object>>of(
                    "/role", app -> app.roles().role(),
                    "/requirePorts", app -> app.networking().requirePorts()));

    private ResidentRules() {}

    /**
     * Gives an app without a role that of its volumes. A confined caller gets its own role later.
     *
     * @param stateful whether it has or takes over persistent volumes, which cannot be in {@code *}
     */
    public static AppDefinition withRole(AppDefinition app, Optional<App> current, Requester caller, boolean stateful) {
        if (!(stateful
                        || !app.ownMounts().isEmpty()
                        || current.filter(old -> sharesVolume(old.definition(), app))
                                .isPresent())
                || caller.confined()
                || !app.roles().role().equals(Role.DEFAULT)) {
            return app;
        }
        var role = current.map(stored -> stored.definition().roles().role()).orElse(Role.DEFAULT);
        return app.withSpec(app.spec()
                .withIdentity(
                        stateful ? PersistentVolumes.roleFor(role) : role,
                        app.spec().user()));
    }

    public static Optional<Refusal> check(AppDefinition app, Optional<App> current) {
        var before = current.map(App::definition).orElse(app);
        if (app.indexed()
                && Math.max(
                                app.instances(),
                                app.autoscale().map(Autoscale::maxInstances).orElse(0))
                        > INSTANCES_MAX) {
            return Optional.of(Refusals.invalidObject(
                    "/instances", "Must be at most %d with named volumes.".formatted(INSTANCES_MAX)));
        }
        if (sharesVolume(before, app)
                && !before.roles().role().equals(app.roles().role())) {
            return Optional.of(Refusals.invalidObject(
                    "/role",
                    "Cannot be changed: the named volumes belong to role '%s', so the service would start without its data.%s"
                            .formatted(
                                    before.roles().role().value(),
                                    before.ownMounts().isEmpty()
                                                    && !app.ownMounts().isEmpty()
                                            ? " Give every volume a name."
                                            : "")));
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
        if (!before.spec().sizes().gpuAmount().equals(app.spec().sizes().gpuAmount())
                && (sharesGpu(before) || sharesGpu(app))) {
            return Optional.of(Refusals.invalidObject(
                    "/gpus", "Cannot be changed from or to a share of a GPU with persistent volumes."));
        }
        if (ServiceWriter.runTheSameTasks(before, app)) {
            return Optional.empty();
        }
        return FIXED.entrySet().stream()
                .filter(field ->
                        !field.getValue().apply(before).equals(field.getValue().apply(app)))
                .findFirst()
                .map(field -> Refusals.invalidObject(field.getKey(), "Cannot be changed with persistent volumes."));
    }

    /** Returns the rejection of an update that shrinks a volume and is not forced. Nothing measures a volume's content. */
    public static Optional<Refusal> unconfirmedShrink(AppDefinition app, AppDefinition before) {
        return before.options().persistentVolumes().stream()
                .flatMap(old -> app.options().persistentVolumes().stream()
                        .filter(next ->
                                next.containerPath().equals(old.containerPath()) && next.sizeMib() < old.sizeMib())
                        .map(next -> Refusals.invalidObject(
                                "/",
                                "Volume '%s' of '%s' would shrink from %d to %d MiB, and may hold more than that. Check its use with 'du', then repeat with --force or ?force=true. No data is deleted."
                                        .formatted(old.containerPath(), app.id(), old.sizeMib(), next.sizeMib()))))
                .findFirst();
    }

    private static boolean sharesVolume(AppDefinition one, AppDefinition other) {
        return one.spec().mounts().stream()
                .anyMatch(mount ->
                        other.spec().mounts().stream().map(NamedMount::name).anyMatch(mount.name()::equals));
    }

    /** A reservation cannot ensure that a share and its addition are on the same device. */
    private static boolean sharesGpu(AppDefinition app) {
        return app.spec().sizes().gpuAmount().units() != app.spec().sizes().gpus();
    }

    private static Optional<Refusal> tooMany(String path) {
        return Optional.of(
                Refusals.invalidObject(path, "Must be at most %d with persistent volumes.".formatted(INSTANCES_MAX)));
    }
}
