package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.launch.TemplateRules;
import io.moorage.service.engine.rules.DefinitionRules;
import io.moorage.service.engine.rules.IpProtocolRules;
import io.moorage.service.engine.rules.ResidentRules;
import io.moorage.service.engine.rules.RestartCycles;
import io.moorage.service.engine.rules.SharedNames;
import io.moorage.service.engine.rules.SingleInstanceRules;
import io.moorage.service.engine.rules.TemplatePorts;
import io.moorage.service.engine.rules.VolumeChangeRules;
import io.moorage.service.engine.rules.WriterRules;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Deployment.Action;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.format.ImportedEdit;
import io.moorage.service.format.ServiceWriter;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.spec.Admission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Changes of any number of apps, made together under one deployment or not at all. Each is judged when it is added, beside those
 * before it; nothing happens before {@link #apply}.
 */
final class JointChange {
    /** The master takes so much of one turn and no more; an app is removed with up to fifty versions. */
    static final int APPS_MAX = 100;
    /** Of all definitions together, each of which is put twice: as what is wanted and as a version. */
    static final int DEFINITIONS_CHARS_MAX = 384 * 1024;

    static final int GROUPS_MAX = 10_000;

    private final ServiceState state;
    private final Turn turn;
    private final TenantView view;
    private final AddressPolicy addresses;
    private final ChangeSet changes;
    private final VersionHistory history;
    private final ServicePorts servicePorts;
    private final Set<AppId> listed = new HashSet<>();
    private final Set<Role> roles = new TreeSet<>(Role.BY_TREE);

    private Optional<Refusal> shrink = Optional.empty();
    private Optional<Refusal> refusal = Optional.empty();
    private final List<Instant> unchanged = new ArrayList<>();
    private final List<App> revived = new ArrayList<>();

    /** The configuration version to which each app returns. */
    private final Map<AppId, Instant> restored = new HashMap<>();

    private PutOptions options = PutOptions.NONE;
    private boolean rollback;
    private boolean wipe;
    private int groups;
    private int apps;
    private int chars;

    JointChange(ServiceState state, Turn turn) {
        this.state = state;
        this.turn = turn;
        view = new TenantView(state, turn);
        addresses = new AddressPolicy(state, turn.caller());
        roles.addAll(state.roles().roles());
        apps = state.apps().size();
        groups = state.groups(GroupPath.ROOT).size();
        changes = new ChangeSet(state, turn);
        history = new VersionHistory(state);
        servicePorts = new ServicePorts(state);
    }

    /** Marks the change as a rollback, which has no canaries. Call this first. */
    JointChange asRollback() {
        rollback = true;
        return this;
    }

    /** Sets the options for all apps. Call this first. */
    JointChange with(PutOptions given) {
        options = given;
        return this;
    }

    /** Sets whether the volumes of removed apps are deleted instead of kept. */
    JointChange wiping(boolean deletesVolumes) {
        wipe = deletesVolumes;
        return this;
    }

    /** Stores a group's settings. Call this before adding the group's apps. */
    void wantGroup(GroupPath path, List<String> dependencies, boolean enforceRole) {
        var stored = state.group(path);
        var owner = stored.map(Group::owner)
                .orElseGet(() -> turn.caller().roles().stream().findFirst());
        var wanted = new Group(
                path,
                dependencies,
                enforceRole,
                owner,
                stored.map(Group::version).orElse(turn.now()));
        boolean plain = dependencies.isEmpty() && !enforceRole;
        if (stored.equals(Optional.of(wanted)) || (plain && stored.isEmpty() && path.equals(GroupPath.ROOT))) {
            return;
        }
        if (turn.caller().confined()
                && (!view.owns(owner)
                        || path.equals(GroupPath.ROOT)
                        || !state.apps(path).stream().allMatch(view::owns))) {
            if (!plain || stored.isPresent()) {
                refuse(Refusal.of(
                        Kind.FORBIDDEN,
                        "Cannot change the settings of group '%s': it is shared with another role.".formatted(path)));
            }
            return;
        }
        DefinitionRules.reservedGroup(turn.caller(), wanted, stored.isEmpty()).ifPresent(this::refuse);
        if (stored.isEmpty() && ++groups > GROUPS_MAX) {
            refuse(Refusal.of(
                    Kind.INVALID,
                    "The limit of %d groups has been reached. Delete a group first.".formatted(GROUPS_MAX)));
        }
        chars += dependencies.toString().length();
        changes.set(path, Optional.of(wanted));
    }

    /** Stores the settings that an update names, and keeps the others. */
    void configure(GroupUpdate update) {
        var stored = state.group(update.path());
        wantGroup(
                update.path(),
                update.dependencies().or(() -> stored.map(Group::dependencies)).orElse(List.of()),
                update.enforceRole().or(() -> stored.map(Group::enforceRole)).orElse(false));
    }

    void removeGroup(GroupPath path) {
        if (state.group(path).filter(group -> view.owns(group.owner())).isPresent()) {
            changes.set(path, Optional.empty());
        }
    }

    /** Makes an app, or makes it what is given. */
    JointChange want(AppDefinition definition) {
        var current = view.app(definition.id());
        var submitted = current.map(App::definition)
                .filter(old -> !rollback)
                .flatMap(old -> ImportedEdit.apply(old, definition).orElseReport(this::refuse))
                .orElse(definition);
        boolean stateful = submitted.resident() || new VolumeMigration(state, turn).hasDataInStatefulRole(submitted);
        var given = admit(
                ResidentRules.withRole(enforceRole(submitted, current), current, turn.caller(), stateful),
                current.map(App::definition));
        judge(given, current).ifPresent(this::refuse);
        current.map(App::definition)
                .filter(old -> old.isPod() != given.isPod())
                .filter(old -> !ImportedEdit.canChangeShape(old, given))
                .map(Refusals::taken)
                .ifPresent(this::refuse);
        var others = Stream.concat(state.apps().stream().map(App::id), listed.stream())
                .flatMap(id -> changes.app(id).stream());
        current.flatMap(old -> VolumeChangeRules.check(old.definition(), given, turn.volumes()))
                .or(() -> ResidentRules.check(given, current))
                .ifPresent(this::refuse);
        if (given.indexed()
                && FinishedInstances.staysFinished(given)
                && (given.instances() > 1 || given.autoscale().isPresent())) {
            refuse(Refusals.invalidObject(
                    "/labels", "With named volumes, only a single instance can stay finished. Use a job."));
        }
        DefinitionRules.externalVolumes(given, others).ifPresent(this::refuse);
        var before = current.map(App::definition);
        shrink = shrink.or(() -> before.flatMap(old -> ResidentRules.unconfirmedShrink(given, old)));
        DefinitionRules.everyAgent(given, before).ifPresent(this::refuse);
        WriterRules.checkScaling(given, before, turn.volumes()).ifPresent(this::refuse);
        SingleInstanceRules.check(given, before).ifPresent(this::refuse);
        addresses.check(given, before).ifPresent(this::refuse);
        SharedNames.check(turn.caller(), given, before).ifPresent(this::refuse);
        // An automatic rollback has no caller, and so no policy to check against.
        if (!rollback && !turn.fromForeignClient()) {
            Admission.notifyViolation(turn.caller(), given.spec(), before.map(AppDefinition::spec))
                    .ifPresent(message -> refuse(Refusal.of(Kind.FORBIDDEN, message)));
        }
        if (refusal.isPresent()) {
            return this;
        }
        var assigned = servicePorts.assign(given, before);
        if (assigned.isEmpty()) {
            refuse(ServicePorts.exhausted());
        } else if (current.isEmpty()) {
            apps++;
            add(assigned.get(), Action.StartApplication, false, at -> App.created(assigned.get(), at, false));
        } else if (options.restart() && ServiceWriter.runTheSameTasks(assigned.get(), before.orElseThrow())) {
            restart(current.get(), assigned.get());
        } else if (assigned.equals(before) && !needsOtherInstances(current.get())) {
            unchanged.add(current.get().version());
        } else if (!rollback
                && !needsOtherInstances(current.get())
                && ServiceWriter.differOnlyInRelations(assigned.get(), before.orElseThrow())) {
            // A new version would wake a service, run a finished one again, and override an open deployment.
            unchanged.add(current.get().version());
            changes.amend(current.get().with(assigned.get()));
        } else {
            change(current.get(), assigned.get());
        }
        return this;
    }

    /** Returns an app to an earlier version, but not to its earlier owner. If it has been removed since, it gets back the volumes that are kept. */
    void wantAgain(App earlier, AppDefinition definition) {
        if (state.app(earlier.id()).isEmpty()) {
            revived.add(earlier);
        }
        restored.put(earlier.id(), earlier.configVersion());
        want(state.app(earlier.id())
                .map(current -> definition.withSourceOf(current.definition()))
                .orElse(definition));
    }

    /** Gives an app the role that its top-level group enforces. An app that already has another role may keep it. */
    private AppDefinition enforceRole(AppDefinition given, Optional<App> current) {
        var group = GroupPath.above(given.id()).stream()
                .skip(1)
                .findFirst()
                .flatMap(changes::group)
                .filter(Group::enforceRole);
        var named = given.roles().role();
        if (group.isEmpty()
                || current.filter(app -> app.definition().roles().role().equals(named))
                        .isPresent()) {
            return given;
        }
        var role = new Role(group.get().path().value().substring(1));
        if (!named.equals(role) && (given.roles().given().isPresent() || !named.equals(Role.DEFAULT))) {
            refuse(Refusals.invalidObject(
                    "/role",
                    "Group '%s' enforces role '%s'.".formatted(group.get().path(), role.value())));
        }
        return given.withSpec(given.spec().withIdentity(role, given.spec().user()));
    }

    /** Applies the caller's roles and launch policy. Scaling is exempt, so that stored apps stay manageable. */
    private AppDefinition admit(AppDefinition given, Optional<AppDefinition> stored) {
        if (view.foreign(given.id())) {
            refuse(Refusal.of(Kind.CONFLICT, Admission.taken(given.id().value())));
        }
        if (stored.isPresent() && !given.differsBeyondCount(stored.get())) {
            return given.withSubmitter(stored.get().spec().options().submitter());
        }
        given.dependencies().stream()
                .flatMap(name -> AppId.parse(name).stream())
                .filter(view::foreign)
                .forEach(id -> refuse(Refusal.of(
                        Kind.FORBIDDEN, "Dependency '%s' is in another role. Remove the dependency.".formatted(id))));
        DefinitionRules.parameters(given).ifPresent(this::refuse);
        DefinitionRules.resources(turn.caller(), given, stored).ifPresent(this::refuse);
        IpProtocolRules.check(given).ifPresent(this::refuse);
        TemplateRules.check(given).ifPresent(this::refuse);
        var admission = Admission.of(turn.caller(), given.spec(), stored.map(AppDefinition::spec));
        boolean podWithToken = given.isPod()
                && given.tasks().stream()
                        .anyMatch(task -> task.spec().options().token().isPresent());
        var admitted = given.withSpec(
                podWithToken
                        ? admission.spec().withSubmitter(turn.caller().users().submitter())
                        : admission.spec());
        admitted.tasks().stream()
                .flatMap(task ->
                        Admission.runtimeViolation(turn.caller(), task.spec(), stored.map(AppDefinition::spec))
                                .stream())
                .findFirst()
                .ifPresent(message -> refuse(Refusal.of(Kind.FORBIDDEN, message)));
        DefinitionRules.policy(turn.caller(), admitted).ifPresent(this::refuse);
        var role = admitted.roles().role();
        if (stored.filter(old -> old.roles().role().equals(role)).isEmpty()) {
            turn.caller()
                    .policy()
                    .idViolation(role, given.id().value())
                    .ifPresent(message -> refuse(Refusal.of(Kind.FORBIDDEN, message)));
        }
        return admitted;
    }

    private boolean needsOtherInstances(App current) {
        return (rollback && !state.instances(current.id()).stream().allMatch(current::matches))
                || wantsOtherImages(current.id(), current.configVersion());
    }

    private boolean wantsOtherImages(AppId id, Instant configVersion) {
        var pins = new ImagePins(state);
        return (restored.containsKey(id) && pins.differ(id, restored.get(id), configVersion))
                || pins.differ(id, configVersion, options.images());
    }

    private void change(App current, AppDefinition wanted) {
        UnaryOperator<Instant> scaledAt =
                at -> wanted.instances() == current.definition().instances() ? current.lastScalingAt() : at;
        if (!ServiceWriter.runTheSameTasks(wanted, current.definition()) || needsOtherInstances(current)) {
            var same = history.runningConfigs(wanted).stream()
                    .filter(config -> !wantsOtherImages(wanted.id(), config))
                    .toList();
            Optional.ofNullable(restored.get(wanted.id()))
                    .or(() -> same.stream().findFirst())
                    .ifPresent(config -> changes.keepImages(wanted.id(), config));
            add(
                    wanted,
                    Action.RestartApplication,
                    !history.includesHealthy(wanted.id(), same),
                    at -> new App(
                            wanted, at, at, scaledAt.apply(at), same, current.createdAt(), current.pathsNeedOptIn()));
        } else {
            add(
                    wanted,
                    Action.ScaleApplication,
                    false,
                    at -> new App(
                            wanted,
                            at,
                            current.configVersion(),
                            scaledAt.apply(at),
                            current.sameConfigs(),
                            current.createdAt(),
                            current.pathsNeedOptIn()));
        }
    }

    /** Replaces all instances of an app that stays what it is. */
    JointChange restart(App current) {
        return restart(current, current.definition());
    }

    private JointChange restart(App current, AppDefinition wanted) {
        if (new ImagePins(state).haveWorked(current)) {
            changes.keepImages(current.id(), current.configVersion());
        }
        add(
                wanted,
                Action.RestartApplication,
                true,
                at -> new App(
                        wanted,
                        at,
                        at,
                        wanted.instances() == current.definition().instances() ? current.lastScalingAt() : at,
                        List.of(),
                        current.createdAt(),
                        current.pathsNeedOptIn()));
        return this;
    }

    JointChange remove(AppId id) {
        var app = state.app(id);
        changes.add(new Step(
                id,
                Action.StopApplication,
                app.map(App::definition).filter(AppDefinition::isPod).isPresent(),
                0,
                app.map(App::version),
                false,
                Deployment.Comparison.NONE));
        return this;
    }

    /** What would be done, or the first reason against it. */
    Result<List<Step>> plan() {
        var steps = changes.steps();
        var cycle = changes.cycle();
        if (!cycle.isEmpty()) {
            refuse(Refusals.invalidObject(
                    "/", "Dependency graph has cyclic dependencies: %.1000s.".formatted(String.join(" -> ", cycle))));
        } else if (changes.groupCount() > AppLimits.APPS_TOGETHER_MAX) {
            refuse(tooMuch("%d groups".formatted(changes.groupCount()), AppLimits.APPS_TOGETHER_MAX));
        } else if (steps.size() > APPS_MAX) {
            refuse(tooMuch("%d services".formatted(steps.size()), APPS_MAX));
        } else if (chars > DEFINITIONS_CHARS_MAX) {
            refuse(tooMuch("%d characters of definitions".formatted(chars), DEFINITIONS_CHARS_MAX));
        }
        var restarts = new RestartCycles(id -> changes.app(id).map(App::definition));
        // Also when scaling, because a change of visibleTo counts as that.
        steps.stream()
                .filter(step -> refusal.isEmpty())
                .forEach(step -> changes.app(step.appId())
                        .map(App::definition)
                        .flatMap(restarts::check)
                        .ifPresent(this::refuse));
        var ports = new TemplatePorts(restarts.apps());
        steps.stream()
                .filter(step -> refusal.isEmpty() && !rollback)
                .flatMap(step -> changes.app(step.appId()).map(App::definition).stream())
                .filter(app -> state.app(app.id()).stream().allMatch(old -> app.differsBeyondCount(old.definition())))
                .forEach(app -> ports.check(app).ifPresent(this::refuse));
        checkRoutes(steps);
        if (!rollback) {
            InstanceLimit.check(
                            state,
                            turn.caller(),
                            steps.stream().map(Step::appId).toList(),
                            changes::app)
                    .ifPresent(this::refuse);
        }
        return Result.unless(refusal, changes::staged);
    }

    /** Looks at the result of the whole change, so that one request can move a route between apps. */
    private void checkRoutes(Collection<Step> steps) {
        var changed = steps.stream()
                .filter(step -> refusal.isEmpty())
                .flatMap(step -> changes
                        .app(step.appId())
                        .filter(app -> step.action() != Action.ScaleApplication || mayChangeRoutes(app))
                        .stream())
                .toList();
        changed.forEach(app -> app.definition()
                .routing()
                .error()
                .ifPresent(error -> refuse(Refusals.invalidObject("/labels", error))));
        var rules = new RouteRules(
                turn.caller(),
                state.routes(),
                () -> Stream.concat(state.apps().stream().map(App::id), listed.stream())
                        .distinct()
                        .flatMap(id -> changes.app(id).stream()),
                options.replaces());
        changed.stream()
                .filter(app -> refusal.isEmpty())
                .forEach(app -> rules.checkConflicts(app, state.app(app.id())).ifPresent(this::refuse));
    }

    /** The routes of a service can change without replacing its instances. */
    private boolean mayChangeRoutes(App app) {
        return state.app(app.id()).stream().anyMatch(old -> app.definition().differsBeyondCount(old.definition()));
    }

    /** Returns why {@link #apply} would reject the change, without changing anything. */
    Optional<Refusal> validate(boolean force) {
        if (plan() instanceof Result.Refused<List<Step>> refused) {
            return Optional.of(refused.refusal());
        }
        if (shrink.isPresent() && !force) {
            return shrink;
        }
        var locking = changes.locking();
        boolean yields =
                locking.stream().allMatch(open -> onlyScales(open) || (!changes.onlyScales() && isFailing(open)));
        return locking.isEmpty() || ((force || yields) && locking.stream().allMatch(view::ownsAll))
                ? Optional.empty()
                : Optional.of(locked(locking));
    }

    /** A new count may wait for room for ever, so it should not block the next change. */
    private boolean onlyScales(Deployment open) {
        return open.steps().stream()
                .allMatch(step -> step.action() == Action.ScaleApplication
                        && state.app(step.appId())
                                .filter(app -> !app.definition().behavior().scalingLocks()
                                        && state.instances(app.id()).stream().allMatch(app::matches))
                                .isPresent());
    }

    /** Returns whether a deployment has halted, or one of its new instances has failed. A correction must not wait for it. */
    private boolean isFailing(Deployment open) {
        return open.failure().isPresent()
                || open.stages().stream()
                        .flatMap(List::stream)
                        .flatMap(step -> state.app(step.appId()).stream())
                        .anyMatch(app -> state.instances(app.id()).stream()
                                        .anyMatch(one -> app.matches(one)
                                                && one.healthy().equals(Optional.of(false)))
                                || state.history(app.id()).exits().stream()
                                        .filter(exit -> !exit.version().isBefore(open.version()))
                                        .anyMatch(Exit::isFailure));
    }

    /** Returns the definition that an app would have after the change. */
    AppDefinition definition(AppId id) {
        return changes.app(id).orElseThrow().definition();
    }

    /** @param force whether deployments that are in the way end */
    Result<Change> apply(boolean force) {
        var rejection = validate(force);
        if (rejection.isPresent()) {
            return new Result.Refused<>(rejection.get());
        }
        var steps = changes.steps();
        steps.forEach(step -> state.app(step.appId()).ifPresent(app -> history.beforeChange(app, turn.now())));
        var id = turn.entropy().uuid();
        steps.stream()
                .filter(step -> wipe && step.action() == Action.StopApplication)
                // Volumes that are becoming named ones stay, as those do.
                .filter(step -> state.app(step.appId()).stream()
                        .allMatch(app -> app.definition().resident()))
                .flatMap(step -> state.volumes().withPrefix(ResidentVolumes.prefix(step.appId())).stream())
                .forEach(binding -> state.volumes().destroy(binding.key()));
        changes.store(id, rollback);
        revived.forEach(new KeptVolumes(state)::undoRemoval);
        boolean same = steps.isEmpty() && changes.groupCount() == 0 && !unchanged.isEmpty();
        boolean created = steps.stream().anyMatch(step -> step.action() == Action.StartApplication);
        return new Result.Ok<>(new Change(same ? Collections.max(unchanged) : changes.version(), id, created));
    }

    private void add(AppDefinition app, Action action, boolean unproven, Function<Instant, App> inVersion) {
        servicePorts.add(app);
        if (!listed.add(app.id())) {
            refuse(Refusal.of(Kind.INVALID, "'%s' is listed twice. Remove the duplicate.".formatted(app.id())));
        }
        chars += AppWriter.write(app).toString().length();
        boolean canary = unproven
                && !rollback
                && app.instances() > 0
                && app.lifecycle().rollout().canaries() > 0
                && (state.instances(app.id()).stream().anyMatch(Instance::works)
                        || (app.canSleep() && history.lastHealthy(app.id()).isPresent()));
        var comparison = action == Action.RestartApplication
                        && !rollback
                        && !options.restores()
                        && app.lifecycle().rollout().errorMargin().isPresent()
                ? Deployment.Comparison.IF_TRAFFIC
                : Deployment.Comparison.NONE;
        var from = state.app(app.id()).map(App::version);
        changes.add(new Step(app.id(), action, app.isPod(), 0, from, canary, comparison), inVersion);
    }

    private Optional<Refusal> judge(AppDefinition given, Optional<App> current) {
        if (current.isEmpty() && state.quarantined(given.id())) {
            return Optional.of(Refusal.of(
                    Kind.CONFLICT,
                    "The stored record of '%s' cannot be read. Remove the service first.".formatted(given.id())));
        }
        var role = given.roles().role();
        LongSupplier own = () -> apps
                - state.apps().size()
                + state.apps().stream()
                        .map(app -> app.definition().roles().role())
                        .filter(SharedLimit.tenant(turn.caller(), role))
                        .count();
        if (current.isEmpty() && !new SharedLimit(Commands.APPS_MAX, "apps").admits(apps, 1, own)) {
            return Optional.of(Refusal.of(
                    Kind.INVALID,
                    "The limit of %d services has been reached. Remove one first.".formatted(Commands.APPS_MAX)));
        }
        if (!RoleUse.admits(roles, turn.caller(), role)) {
            return Optional.of(Refusals.invalidObject("/role", RoleUse.noRoom(role)));
        }
        roles.add(role);
        return Optional.empty();
    }

    /** The first reason is the one that is told. */
    void refuse(Refusal reason) {
        refusal = Optional.of(refusal.orElse(reason));
    }

    private static Refusal tooMuch(String what, int max) {
        return Refusal.of(
                Kind.INVALID,
                "Cannot change %s at once (limit %d). Split the change into smaller requests.".formatted(what, max));
    }

    private static Refusal locked(Collection<Deployment> locking) {
        return new Refusal(
                Kind.CONFLICT,
                "App is locked by one or more deployments. Override with the option '?force=true'. "
                        + "View details at '/v2/deployments/<DEPLOYMENT_ID>'.",
                List.of(),
                locking.stream().map(Deployment::id).toList());
    }
}
