package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Deployment.Action;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The records that a {@link JointChange} has accepted. It orders them into a deployment and stores them under one version. */
final class ChangeSet {
    private final ServiceState state;
    private final Turn turn;
    private final TenantView view;
    private final Map<AppId, Step> steps = new LinkedHashMap<>();
    private final Map<AppId, Function<Instant, App>> apps = new HashMap<>();
    private final Map<GroupPath, Optional<Group>> groups = new LinkedHashMap<>();
    private final Map<AppId, Instant> imageSources = new HashMap<>();
    private final Map<AppId, App> amended = new LinkedHashMap<>();
    private Instant version;

    ChangeSet(ServiceState state, Turn turn) {
        this.state = state;
        this.turn = turn;
        view = new TenantView(state, turn);
        version = turn.now();
        follow(state.changes().newest());
    }

    /** Versions are times, but two changes in one millisecond are two versions. */
    private void follow(Instant earlier) {
        version = version.isAfter(earlier) ? version : earlier.plusMillis(1);
    }

    void add(Step step) {
        step.from().ifPresent(this::follow);
        steps.put(step.appId(), step);
    }

    void add(Step step, Function<Instant, App> inVersion) {
        add(step);
        apps.put(step.appId(), inVersion);
    }

    /** Changes an app within its version, and leaves its deployment as it is. */
    void amend(App app) {
        amended.put(app.id(), app);
    }

    /** Lets an app's new configuration run the digests of an earlier one. */
    void keepImages(AppId id, Instant configVersion) {
        imageSources.put(id, configVersion);
    }

    void set(GroupPath path, Optional<Group> group) {
        groups.put(path, group);
    }

    Instant version() {
        return version;
    }

    Collection<Step> steps() {
        return steps.values();
    }

    int groupCount() {
        return groups.size();
    }

    /** Returns an app as it will be after the change. */
    Optional<App> app(AppId id) {
        return steps.containsKey(id)
                ? Optional.ofNullable(apps.get(id)).map(app -> app.apply(version))
                : Optional.ofNullable(amended.get(id)).or(() -> state.app(id));
    }

    /** Returns the settings that will bind the caller after the change: its own and the operator's. */
    Optional<Group> group(GroupPath path) {
        return groups.getOrDefault(path, state.group(path))
                .filter(group -> group.owner().isEmpty() || view.owns(group.owner()));
    }

    List<Deployment> locking() {
        return state.locking(steps.keySet());
    }

    boolean onlyScales() {
        return steps().stream().allMatch(step -> step.action() == Action.ScaleApplication);
    }

    /** Returns a cycle among new dependencies. Apps with a cycle that an earlier release stored stay manageable. */
    List<String> cycle() {
        var ids = new LinkedHashSet<>(steps.keySet());
        ids.addAll(amended.keySet());
        var order = order(ids);
        for (var id : ids) {
            if (app(id).isPresent() && !dependencies(app(id)).equals(dependencies(state.app(id)))) {
                order.level(id.value());
            }
        }
        groups.values().stream()
                .flatMap(Optional::stream)
                .filter(group -> !group.dependencies().isEmpty())
                .forEach(group -> order.level(group.path().prefix()));
        return order.cycle();
    }

    private static Optional<List<String>> dependencies(Optional<App> app) {
        return app.map(known -> known.definition().dependencies());
    }

    /** Returns the steps in their stages: removals first, then each app after its dependencies. */
    List<Step> staged() {
        var all = new LinkedHashMap<>(steps);
        locking().forEach(replaced -> inherit(replaced, all));
        var order = order(all.keySet());
        int first = all.values().stream().anyMatch(step -> step.action() == Action.StopApplication) ? 1 : 0;
        return all.values().stream()
                .map(step -> step.inStage(
                        step.action() == Action.StopApplication
                                ? 0
                                : first + order.level(step.appId().value())))
                .toList();
    }

    /** Takes over unfinished steps, so that overriding a deployment neither skips their order nor promotes their canaries. */
    private void inherit(Deployment replaced, Map<AppId, Step> all) {
        for (var step : replaced.steps()) {
            var app = state.app(step.appId());
            boolean guarded = replaced.halted()
                    || step.canary()
                    || step.comparison() != Deployment.Comparison.NONE
                    || replaced.stages().size() > 1
                    || app.filter(known -> known.rollout().progressDeadlineSeconds() > 0)
                            .isPresent();
            if (guarded && app.isPresent() && step.stage() >= replaced.stage()) {
                boolean unstarted = step.action() == Action.StartApplication && step.stage() > replaced.stage();
                all.merge(
                        step.appId(),
                        step,
                        (own, earlier) -> own.action() == Action.ScaleApplication
                                        || (unstarted && own.action() == Action.RestartApplication)
                                ? earlier
                                : own);
            }
        }
    }

    private DependencyOrder order(Set<AppId> ids) {
        var changed = new TreeMap<String, Optional<AppDefinition>>();
        ids.forEach(id -> changed.put(id.value(), app(id).map(App::definition)));
        return new DependencyOrder(view, changed, this::group);
    }

    void store(String deploymentId, boolean rollback) {
        boolean paused = !rollback
                && onlyScales()
                && locking().stream().anyMatch(Deployment::halted)
                && staged().stream().anyMatch(step -> step.action() == Action.RestartApplication);
        var deployment = new Deployment(deploymentId, version, staged(), 0, paused, Optional.empty(), rollback);
        state.changes()
                .append(Stream.concat(
                                steps.keySet().stream().map(this::undo),
                                groups.keySet().stream().map(this::undo))
                        .toList());
        locking().forEach(state::cancel);
        groups.forEach((path, group) ->
                group.ifPresentOrElse(settings -> state.put(settings.at(version)), () -> state.remove(path)));
        for (var step : steps()) {
            var id = step.appId();
            if (step.action() == Action.RestartApplication) {
                state.put(id, state.history(id).with(Optional.empty())); // Replacements may start at once.
            }
            if (step.action() == Action.StartApplication) {
                app(id).ifPresent(created -> new VolumeMigration(state, turn).claimKept(created.definition()));
            }
            if (step.action() == Action.StopApplication) {
                new KeptVolumes(state).keep(turn, id, version);
                state.changes().appRemoved();
            }
            if (imageSources.containsKey(id)) {
                new ImagePins(state).inherit(id, imageSources.get(id), version);
            }
            app(id).ifPresentOrElse(app -> state.put(app, turn.caller().principal()), () -> state.removeApp(id));
        }
        amended.values().forEach(state::put);
        if (!steps.isEmpty()) {
            state.start(deployment);
        }
    }

    private ChangeLog.Entry undo(AppId id) {
        var role = state.app(id)
                .or(() -> app(id))
                .map(app -> app.definition().roles().role());
        return ChangeLog.Entry.of(id.value(), version, role, state.app(id).map(StateCodec::write), app(id).isEmpty());
    }

    private ChangeLog.Entry undo(GroupPath path) {
        var role = state.group(path).or(() -> group(path)).flatMap(Group::owner);
        return ChangeLog.Entry.of(
                path.prefix(), version, role, state.group(path).map(StateCodec::write), false);
    }
}
