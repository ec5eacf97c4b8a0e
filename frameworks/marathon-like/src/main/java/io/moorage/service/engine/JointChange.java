package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.Deployment.Action;
import io.moorage.service.engine.Deployment.Step;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.Refusal;
import io.moorage.service.model.Refusal.Kind;
import io.moorage.service.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import io.moorage.workload.spec.Admission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Changes of any number of apps, made together under one deployment or not at all. Each is judged when it is added, beside those
 * before it; nothing happens before {@link #apply}.
 */
final class JointChange {
    /** The master takes so much of one turn and no more; an app is removed with up to fifty versions. */
    static final int APPS_MAX = 100;
    /** Of all definitions together, each of which is put twice: as what is wanted and as a version. */
    static final int DEFINITIONS_CHARS_MAX = 384 * 1024;

    private final ServiceState state;
    private final Turn turn;
    private final TenantView view;
    private final Map<AppId, App> next = new LinkedHashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final Set<Role> roles = new TreeSet<>(Role.BY_TREE);
    private final Set<Integer> addedPorts = new HashSet<>();

    private Optional<Refusal> refusal = Optional.empty();
    private Optional<Instant> version = Optional.empty();
    private int apps;
    private int chars;

    JointChange(ServiceState state, Turn turn) {
        this.state = state;
        this.turn = turn;
        view = new TenantView(state, turn);
        roles.addAll(state.roles().roles());
        apps = state.apps().size();
    }

    /** Makes an app, or makes it what is given. */
    JointChange want(AppDefinition submitted) {
        var current = view.app(submitted.id());
        var given = admit(submitted, current.map(App::definition));
        judge(given, current).ifPresent(this::refuse);
        if (refusal.isPresent()) {
            return this;
        }
        var before = current.map(App::definition);
        var ownPorts = before.map(app -> app.networking().servicePorts()).orElse(List.of());
        var assigned = ServicePorts.assign(
                given,
                before,
                port -> addedPorts.contains(port)
                        || state.servicePortUses(port) > Collections.frequency(ownPorts, port));
        if (assigned.isEmpty()) {
            refuse(noPort());
        } else if (current.isEmpty()) {
            apps++;
            add(new App(assigned.get(), turn.now(), turn.now(), turn.now()), Action.StartApplication);
        } else if (assigned.equals(before)) {
            note(current.get().version());
        } else {
            change(current.get(), assigned.get());
        }
        return this;
    }

    /** Applies the caller's roles and launch policy. Scaling is exempt, so that stored apps stay manageable. */
    private AppDefinition admit(AppDefinition given, Optional<AppDefinition> stored) {
        if (view.foreign(given.id())) {
            refuse(Refusal.of(Kind.DUPLICATE, Admission.taken(given.id().value())));
        }
        if (stored.isPresent() && !given.differsBeyondCount(stored.get())) {
            return given;
        }
        given.dependencies().stream()
                .flatMap(name -> AppId.parse(name).stream())
                .filter(view::foreign)
                .forEach(id -> refuse(Refusal.of(
                        Kind.FORBIDDEN, "Dependency '%s' is in another role. Remove the dependency.".formatted(id))));
        var admission = Admission.of(turn.caller(), given.spec(), stored.map(AppDefinition::spec));
        admission.rejection().ifPresent(message -> refuse(Refusal.of(Kind.FORBIDDEN, message)));
        return given.withSpec(admission.spec());
    }

    private void change(App current, AppDefinition wanted) {
        var at = nextVersion(current);
        var scaledAt = wanted.instances() == current.definition().instances() ? current.lastScalingAt() : at;
        if (wanted.differsBeyondCount(current.definition())) {
            add(new App(wanted, at, at, scaledAt), Action.RestartApplication);
        } else {
            add(new App(wanted, at, current.configVersion(), scaledAt), Action.ScaleApplication);
        }
    }

    /** Replaces all instances of an app that stays what it is. */
    JointChange restart(App current) {
        var at = nextVersion(current);
        add(new App(current.definition(), at, at, current.lastScalingAt()), Action.RestartApplication);
        return this;
    }

    JointChange remove(AppId id) {
        note(turn.now());
        steps.add(new Step(id, Action.StopApplication));
        return this;
    }

    /** What would be done, or the first reason against it. */
    Result<List<Step>> plan() {
        if (steps.size() > APPS_MAX) {
            refuse(tooMuch("%d apps".formatted(steps.size()), APPS_MAX));
        } else if (chars > DEFINITIONS_CHARS_MAX) {
            refuse(tooMuch("%d characters of app definitions".formatted(chars), DEFINITIONS_CHARS_MAX));
        }
        return refusal.<Result<List<Step>>>map(Result.Refused::new)
                .orElseGet(() -> new Result.Ok<>(List.copyOf(steps)));
    }

    /** Returns why {@link #apply} would reject the change, without changing anything. */
    Optional<Refusal> validate(boolean force) {
        if (plan() instanceof Result.Refused<List<Step>> refused) {
            return Optional.of(refused.refusal());
        }
        var locking = locking();
        return locking.isEmpty() || (force && locking.stream().allMatch(view::ownsAll))
                ? Optional.empty()
                : Optional.of(locked(locking));
    }

    /** Returns the definition that an app would have after the change. */
    AppDefinition definition(AppId id) {
        return Optional.ofNullable(next.get(id))
                .or(() -> state.app(id))
                .orElseThrow()
                .definition();
    }

    private Collection<Deployment> locking() {
        return state.locking(steps.stream().map(Step::appId).toList());
    }

    /** @param force whether deployments that are in the way end */
    Result<Change> apply(boolean force) {
        var rejection = validate(force);
        if (rejection.isPresent()) {
            return new Result.Refused<>(rejection.get());
        }
        locking().forEach(state::remove);
        steps.forEach(this::clear);
        next.values().forEach(state::put);
        var deployment = new Deployment(turn.entropy().uuid(), version.orElse(turn.now()), steps);
        if (!steps.isEmpty()) {
            state.put(deployment);
        }
        boolean created = steps.stream().anyMatch(step -> step.action() == Action.StartApplication);
        return new Result.Ok<>(new Change(deployment.version(), deployment.id(), created));
    }

    private void clear(Step step) {
        var id = step.appId();
        if (step.action() == Action.StopApplication) {
            state.removeApp(id);
        } else if (step.action() == Action.RestartApplication) {
            state.put(id, state.history(id).with(Optional.empty())); // what replaces them may start at once
        }
    }

    private void add(App app, Action action) {
        addedPorts.addAll(app.definition().networking().servicePorts());
        if (next.put(app.id(), app) != null) {
            refuse(Refusal.of(Kind.INVALID, "App '%s' is listed twice. Remove the duplicate.".formatted(app.id())));
        }
        note(app.version());
        chars += AppWriter.write(app.definition()).toString().length();
        steps.add(new Step(app.id(), action));
    }

    /** The newest of all that is touched is what the change is known by. */
    private void note(Instant touched) {
        version = Optional.of(later(version.orElse(touched), touched));
    }

    private Optional<Refusal> judge(AppDefinition given, Optional<App> current) {
        if (current.isEmpty() && state.quarantined(given.id())) {
            return Optional.of(Refusal.of(
                    Kind.DUPLICATE,
                    "The stored record of app '%s' cannot be read. Delete the app first.".formatted(given.id())));
        }
        if (current.isEmpty() && apps >= Commands.APPS_MAX) {
            return Optional.of(Refusal.of(
                    Kind.INVALID,
                    "The limit of %d apps has been reached. Delete an app first.".formatted(Commands.APPS_MAX)));
        }
        var role = given.roles().role();
        if (!roles.contains(role) && roles.size() >= RoleUse.ROLES_MAX) {
            return Optional.of(Refusal.invalidObject("/role", RoleUse.noRoom(role)));
        }
        roles.add(role);
        return Optional.empty();
    }

    /** The first reason is the one that is told. */
    private void refuse(Refusal reason) {
        refusal = Optional.of(refusal.orElse(reason));
    }

    /** Versions are times, but two changes in one millisecond are two versions. */
    private Instant nextVersion(App current) {
        return later(turn.now(), current.version().plusMillis(1));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isBefore(other) ? other : one;
    }

    private static Refusal tooMuch(String what, int max) {
        return Refusal.of(
                Kind.INVALID,
                "Cannot change %s at once (limit %d). Split the change into smaller requests.".formatted(what, max));
    }

    private static Refusal noPort() {
        return Refusal.invalidObject(
                "/portDefinitions",
                "All service ports from %d to %d are in use. Specify a port explicitly."
                        .formatted(ServicePorts.FIRST, ServicePorts.LAST));
    }

    private static Refusal locked(Collection<Deployment> locking) {
        return new Refusal(
                Kind.LOCKED,
                "App is locked by one or more deployments. Override with the option '?force=true'. "
                        + "View details at '/v2/deployments/<DEPLOYMENT_ID>'.",
                List.of(),
                locking.stream().map(Deployment::id).toList());
    }
}
