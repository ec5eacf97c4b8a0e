package io.moorage.service.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.volume.DataLoss;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.AppReader;
import io.moorage.service.model.EveryAgent;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What users ask for. Each either changes the state and says under which deployment, or is refused and changes nothing. */
public final class Commands {
    public static final int APPS_MAX = 10_000;

    private final ServiceState state;
    private final Shutdowns shutdowns;

    Commands(ServiceState state, Shutdowns shutdowns) {
        this.state = state;
        this.shutdowns = shutdowns;
    }

    /** What came of a command. */
    public record Change(Instant version, String deploymentId, boolean created) {}

    public Result<App> create(Turn turn, JsonNode body, boolean force) {
        return AppReader.read(body, Optional.empty()).flatMap(given -> {
            var id = given.id();
            return state.app(id).isPresent() || state.quarantined(id)
                    ? Result.refused(Kind.CONFLICT, "An app with id [%s] already exists.", id)
                    : put(turn, given, force).map(change -> state.app(id).orElseThrow());
        });
    }

    /** Changes an app, or makes it. {@code partial}: fields that are absent stay as they are. */
    public Result<Change> update(Turn turn, AppId id, JsonNode body, boolean partial, boolean force) {
        var read = readUpdate(view(turn), id, body, partial);
        return read.flatMap(given -> body.has("instances") && body.size() == (body.has("id") ? 2 : 1)
                ? putAwake(turn, given, force)
                : put(turn, given, force));
    }

    /** Sets the number of instances of an app or pod. */
    public Result<Change> scale(Turn turn, AppId id, int count, boolean force) {
        var app = view(turn).app(id).map(App::definition);
        if (app.isEmpty()) {
            return new Result.Refused<>(Refusals.noApp(id));
        }
        if (app.get().everyAgent()) {
            return new Result.Refused<>(Refusals.invalidObject("/instances", EveryAgent.CANNOT_SCALE));
        }
        if (count > AppLimits.INSTANCES_MAX) {
            return new Result.Refused<>(
                    Refusals.invalidObject("/instances", "Must be at most %d.".formatted(AppLimits.INSTANCES_MAX)));
        }
        return putAwake(turn, app.get().withInstances(count), force);
    }

    /** A sleeping service already has the count that it wakes with, so storing that count would not wake it. */
    private Result<Change> putAwake(Turn turn, AppDefinition scaled, boolean force) {
        var result = put(turn, scaled, force);
        if (result instanceof Result.Ok<Change>) {
            new Sleep(state).end(scaled.id());
        }
        return result;
    }

    /** Returns the definition that {@link #update} would store, or its rejection. Changes nothing. */
    public Result<AppDefinition> preview(Turn turn, AppId id, JsonNode body, boolean partial, boolean force) {
        return readUpdate(view(turn), id, body, partial).flatMap(given -> preview(turn, given, PutOptions.NONE, force));
    }

    /** Creates or replaces a definition that has already been read. */
    public Result<Change> put(Turn turn, AppDefinition definition, boolean force) {
        return put(turn, definition, PutOptions.NONE, force);
    }

    public Result<Change> put(Turn turn, AppDefinition definition, PutOptions options, boolean force) {
        return changes(turn).with(options).want(definition).apply(force);
    }

    /** Makes an app's current configuration run these digests, for the tags that it uses. */
    public void pinImages(App app, Map<String, String> digests) {
        new ImagePins(state).pin(app, digests);
    }

    /** Returns the definition that {@link #put} would store, or its rejection. */
    public Result<AppDefinition> preview(Turn turn, AppDefinition given, PutOptions options, boolean force) {
        var change = changes(turn).with(options).want(given);
        return Result.unless(change.validate(force), () -> change.definition(given.id()));
    }

    private Result<AppDefinition> readUpdate(TenantView view, AppId id, JsonNode body, boolean partial) {
        var current = view.app(id);
        if (current.isPresent() && body.size() <= 2 && body.hasNonNull("version") && onlyVersion(body)) {
            return storedVersion(view, current.get(), body.get("version").asText());
        }
        var read = partial && current.isPresent()
                ? AppReader.merge(current.get().definition(), body)
                : AppReader.read(body, Optional.of(id));
        return read.map(given -> view.omittedCount().fill(given, body));
    }

    /**
     * Changes or makes several apps under one deployment.
     *
     * @param create whether those that are not there are made
     */
    public Result<Change> updateAll(Turn turn, JsonNode body, boolean partial, boolean create, boolean force) {
        var changes = changes(turn);
        return addAll(turn, changes, body, partial, create)
                .<Result<Change>>map(Result.Refused::new)
                .orElseGet(() -> changes.apply(force));
    }

    /** Changes the settings of groups and a list of apps together, removing nothing. Returns the steps. */
    public Result<List<Deployment.Step>> deploy(
            Turn turn, List<GroupUpdate> groups, JsonNode apps, boolean partial, boolean force, boolean dryRun) {
        var changes = changes(turn);
        groups.forEach(changes::configure);
        var rejection = addAll(turn, changes, apps, partial, true).or(() -> changes.validate(force));
        if (rejection.isPresent()) {
            return new Result.Refused<>(rejection.get());
        }
        var plan = changes.plan();
        if (!dryRun) {
            changes.apply(force);
        }
        return plan;
    }

    private Optional<Refusal> addAll(Turn turn, JointChange changes, JsonNode body, boolean partial, boolean create) {
        if (!body.isArray()) {
            return Optional.of(Refusals.invalidJson("", "error.expected.jsarray"));
        }
        if (body.size() > AppLimits.APPS_TOGETHER_MAX) {
            return Optional.of(Refusal.of(
                    Kind.INVALID,
                    "Too many apps in one request: %d (limit %d). Send them in smaller batches."
                            .formatted(body.size(), AppLimits.APPS_TOGETHER_MAX)));
        }
        for (int i = 0; i < body.size(); i++) {
            var id = AppId.parse(body.get(i).path("id").asText());
            var current = id.flatMap(view(turn)::app);
            if (!create && id.isPresent() && current.isEmpty()) {
                return Optional.of(Refusals.noApp(id.get()));
            }
            var read = partial && current.isPresent()
                    ? AppReader.merge(current.get().definition(), body.get(i))
                    : AppReader.read(body.get(i), Optional.empty());
            switch (read) {
                case Result.Refused<AppDefinition> refused -> {
                    return Optional.of(refused.refusal().under("(%d)".formatted(i)));
                }
                case Result.Ok<AppDefinition> ok ->
                    changes.want(view(turn).omittedCount().fill(ok.value(), body.get(i)));
            }
        }
        return Optional.empty();
    }

    public Result<Change> delete(Turn turn, AppId id, boolean force, boolean wipe) {
        if (!view(turn).ownsId(id) || (state.app(id).isEmpty() && !state.quarantined(id))) {
            return new Result.Refused<>(Refusals.noApp(id));
        }
        return changes(turn).wiping(wipe).remove(id).apply(force);
    }

    public Result<Change> restart(Turn turn, AppId id, boolean force) {
        var app = view(turn).app(id);
        if (app.isEmpty()) {
            return new Result.Refused<>(Refusals.noApp(id));
        }
        return changes(turn).restart(app.get()).apply(force);
    }

    /**
     * Stores a new count. It starts no deployment: in a full cluster, that would never end, and would block both updates
     * and scaling down. While a deployment is on hold, it creates no version either: the recorded failure belongs to the
     * current one, and new versions would push out the one that a rollback needs. Nor does a count that follows
     * requests, which changes too often.
     */
    public void autoscale(Turn turn, AppId id, int count) {
        var app = state.app(id).orElseThrow();
        boolean sameVersion = state.deploymentOf(id).isPresent()
                || app.definition().requestScale().isPresent();
        if (!sameVersion) {
            new VersionHistory(state).beforeChange(app, turn.now());
        }
        var at = turn.now().isAfter(app.version()) ? turn.now() : app.version().plusMillis(1);
        var version = sameVersion ? app.version() : at;
        state.put(new App(
                app.definition().withInstances(count),
                version,
                app.configVersion(),
                at,
                app.sameConfigs(),
                app.createdAt(),
                app.pathsNeedOptIn()));
    }

    /** Ends these instances; they are replaced. */
    public void kill(Turn turn, Collection<Instance> instances) {
        instances.forEach(instance -> shutdowns.stop(turn, instance));
    }

    /** Deletes the persistent volumes of these instances as soon as they have been killed. */
    public void wipe(Collection<Instance> instances) {
        instances.forEach(instance -> instance.details()
                .bindingId()
                .flatMap(state.volumes()::findById)
                .ifPresent(binding -> state.volumes().destroy(binding.key())));
    }

    /** Returns what wiping all of the app's persistent volumes gives up. */
    public List<DataLoss> wipeLosses(AppId id) {
        return state.volumes().losses(ResidentVolumes.prefix(id));
    }

    /** Deletes the app's persistent volumes that no instance uses, on one host or on all. */
    public void wipeIdle(AppId id, Optional<String> host) {
        state.app(id)
                .ifPresent(app -> new ResidentVolumes(state, app.definition())
                        .destroyIdle(binding -> host.map(binding.host()::equals).orElse(true)));
    }

    /** Ends these instances and wants so many fewer. */
    public Result<Change> killAndScale(Turn turn, Collection<Instance> instances, boolean force) {
        var counts = new LinkedHashMap<AppId, Integer>();
        instances.stream()
                .filter(i -> !i.stopping() && state.app(i.appId()).isPresent())
                .forEach(i -> counts.merge(i.appId(), 1, Integer::sum));
        var changes = changes(turn);
        counts.forEach((id, count) -> {
            var definition = state.app(id).orElseThrow().definition();
            changes.want(definition.withInstances(Math.max(0, definition.instances() - count)));
        });
        var result = changes.apply(force);
        if (result instanceof Result.Ok<Change>) {
            kill(turn, instances);
        }
        return result;
    }

    /** False if the app does not wait. */
    public boolean resetDelay(AppId id) {
        var history = state.history(id);
        state.put(id, history.with(Optional.empty()));
        state.touch(id);
        return history.delay().isPresent();
    }

    private static boolean onlyVersion(JsonNode body) {
        return body.size() == 1 || body.has("id");
    }

    private Result<AppDefinition> storedVersion(TenantView view, App current, String version) {
        return view.version(current.id(), version)
                .<Result<AppDefinition>>map(app -> new Result.Ok<>(app.definition()))
                .orElseGet(() -> Result.refused(
                        Kind.NOT_FOUND, "App '%s' does not exist in version '%s'", current.id(), version));
    }

    private TenantView view(Turn turn) {
        return new TenantView(state, turn);
    }

    private JointChange changes(Turn turn) {
        return new JointChange(state, turn);
    }
}
