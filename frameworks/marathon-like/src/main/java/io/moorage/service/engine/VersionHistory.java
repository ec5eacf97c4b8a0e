package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.AppHistory.Outcome;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.format.ServiceWriter;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records which versions of an app became healthy, and finds versions to return to. */
record VersionHistory(ServiceState state) {
    /** How long all instances must work, at least, for their version to count as healthy. */
    static final int HEALTHY_AFTER_SECONDS = 10;

    /** Returns when the version is to be marked healthy, or {@link Instant#MAX} if it is marked or does not qualify. */
    Instant healthyAt(App app) {
        if (!awaitsOutcome(app)) {
            return Instant.MAX;
        }
        return new Sleep(state).of(app).filter(AppHistory.Asleep::worked).isPresent()
                ? Instant.EPOCH
                : workedEnoughAt(app);
    }

    /** Returns when the present instances will have worked long enough, or {@link Instant#MAX} if too few work. */
    Instant workedEnoughAt(App app) {
        return workedAt(app, Math.max(HEALTHY_AFTER_SECONDS, app.rollout().minHealthySeconds()));
    }

    /** A version that is replaced early remains a rollback target if all of its instances work and none has exited. */
    void beforeChange(App app, Instant now) {
        var history = state.history(app.id());
        int seconds =
                app.definition().behavior().alwaysAwaitsHealth() ? app.rollout().minHealthySeconds() : 0;
        if (!healthyAt(app).isAfter(now)) {
            markHealthy(app);
        } else if (awaitsOutcome(app)
                && history.exits().stream().allMatch(exit -> exit.version().isBefore(app.configVersion()))
                && !workedAt(app, seconds).isAfter(now)) {
            state.put(app.id(), history.with(new Outcome(app.version(), Optional.empty(), true)));
        }
    }

    /** Marks the last version that was replaced early as healthy, if its instances go on working. Returns when to ask again. */
    Instant reviewBrief(AppId id, Instant now) {
        var history = state.history(id);
        var brief = history.lastHealthy().flatMap(history::outcome).filter(Outcome::brief);
        var due = brief.flatMap(outcome -> state.version(id, outcome.version()))
                .map(this::workedEnoughAt)
                .orElse(Instant.MAX);
        if (due.isAfter(now)) {
            return due;
        }
        var healthy = brief.map(outcome -> new Outcome(outcome.version(), Optional.empty(), false));
        state.put(id, history.replacing(brief.orElseThrow(), healthy));
        return Instant.MAX;
    }

    /** A version that was replaced early is no rollback target once one of its instances has failed. */
    void exited(Instance instance, Exit exit) {
        var id = instance.appId();
        for (var outcome : state.history(id).outcomes()) {
            if (outcome.brief()
                    && exit.isFailure()
                    && state.version(id, outcome.version())
                            .filter(app -> app.matches(instance))
                            .isPresent()) {
                state.put(id, state.history(id).replacing(outcome, Optional.empty()));
            }
        }
    }

    private boolean awaitsOutcome(App app) {
        return !state.history(app.id()).lastHealthy().equals(Optional.of(app.version()))
                && state.stepOf(app.id())
                        .filter(step -> step.action() != Deployment.Action.ScaleApplication)
                        .isEmpty();
    }

    private Instant workedAt(App app, int seconds) {
        var working = state.instances(app.id()).stream()
                .filter(instance -> app.matches(instance) && instance.works())
                .toList();
        if (app.definition().instances() == 0
                || working.size() < Math.max(1, app.definition().instancesToProve())) {
            return Instant.MAX;
        }
        return Collections.max(
                working.stream().map(instance -> instance.provenAt(seconds)).toList());
    }

    void markHealthy(App app) {
        state.put(app.id(), state.history(app.id()).with(new Outcome(app.version(), Optional.empty(), false)));
    }

    Optional<App> lastHealthy(AppId id) {
        return state.history(id).lastHealthy().flatMap(version -> state.version(id, version));
    }

    /** Returns the version that a step replaces. The first release did not store it. */
    Optional<App> before(Deployment.Step step) {
        return step.from()
                .or(() ->
                        state.versions(step.appId()).reversed().stream().skip(1).findFirst())
                .flatMap(version -> state.version(step.appId(), version));
    }

    /** Records that an app has automatically left a failed version for an earlier one. */
    void rolledBack(App failed, App restored) {
        state.app(failed.id())
                .filter(app -> app.version().isAfter(failed.version()))
                .ifPresent(app -> state.put(
                        app.id(),
                        state.history(app.id())
                                .with(new AppHistory.Rollback(failed.version(), restored.version(), app.version()))));
    }

    /**
     * Returns the newest earlier configuration that has worked. A user who wants to undo a failed update must not lose the version
     * that an automatic rollback has already restored, so nothing older than that is returned.
     */
    Optional<App> rollbackTarget(App app) {
        boolean restarting = !state.instances(app.id()).stream().allMatch(app::matches);
        var history = state.history(app.id());
        var oldest = history.rollbackOf(app).map(AppHistory.Rollback::restored).orElse(Instant.MIN);
        return history.healthy()
                .filter(version -> !version.isBefore(oldest))
                .flatMap(version -> state.version(app.id(), version).stream())
                .filter(earlier -> isOtherConfiguration(earlier.definition(), app.definition())
                        || (restarting && !earlier.configVersion().equals(app.configVersion())))
                .findFirst();
    }

    private static boolean isOtherConfiguration(AppDefinition earlier, AppDefinition current) {
        return earlier.differsBeyondCount(current)
                && !ServiceWriter.differOnlyInRelations(earlier.withInstances(current.instances()), current);
    }

    /** Returns the configuration versions of the live instances that already have the given configuration. */
    List<Instant> runningConfigs(AppDefinition wanted) {
        var unknown = state.instances(wanted.id()).stream()
                .filter(instance -> !instance.stopping())
                .map(Instance::configVersion)
                .collect(Collectors.toCollection(HashSet::new));
        var same = new ArrayList<Instant>();
        for (var versions = state.versions(wanted.id()).reversed().iterator();
                versions.hasNext() && !unknown.isEmpty(); ) {
            state.version(wanted.id(), versions.next())
                    .ifPresent(app -> configs(app).forEach(config -> {
                        if (unknown.remove(config) && ServiceWriter.runTheSameTasks(wanted, app.definition())) {
                            same.add(config);
                        }
                    }));
        }
        return same;
    }

    boolean includesHealthy(AppId id, List<Instant> configs) {
        return !configs.isEmpty()
                && lastHealthy(id).stream().flatMap(VersionHistory::configs).anyMatch(configs::contains);
    }

    static Stream<Instant> configs(App app) {
        return Stream.concat(Stream.of(app.configVersion()), app.sameConfigs().stream());
    }
}
