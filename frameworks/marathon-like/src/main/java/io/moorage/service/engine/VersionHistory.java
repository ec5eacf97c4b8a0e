package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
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
        return healthyAfter(app, Math.max(HEALTHY_AFTER_SECONDS, app.rollout().minHealthySeconds()));
    }

    /** A version that is replaced sooner is healthy if all of its instances are available and none has exited. */
    void beforeChange(App app, Instant now) {
        if (state.history(app.id()).exits().stream()
                        .allMatch(exit -> exit.version().isBefore(app.configVersion()))
                && !healthyAfter(
                                app,
                                app.definition().isNative() ? 0 : app.rollout().minHealthySeconds())
                        .isAfter(now)) {
            markHealthy(app);
        }
    }

    private Instant healthyAfter(App app, int seconds) {
        var history = state.history(app.id());
        if (history.lastHealthy().equals(Optional.of(app.version()))
                || app.definition().instances() == 0
                || state.stepOf(app.id())
                        .filter(step -> step.action() != Deployment.Action.ScaleApplication)
                        .isPresent()) {
            return Instant.MAX;
        }
        if (new Sleep(state).of(app).filter(AppHistory.Asleep::proven).isPresent()) {
            return Instant.EPOCH;
        }
        var working = state.instances(app.id()).stream()
                .filter(instance -> app.matches(instance) && instance.works())
                .toList();
        if (working.size() < app.definition().instancesToProve()) {
            return Instant.MAX;
        }
        return Collections.max(
                working.stream().map(instance -> instance.provenAt(seconds)).toList());
    }

    void markHealthy(App app) {
        state.put(app.id(), state.history(app.id()).with(new AppHistory.Outcome(app.version(), Optional.empty())));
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

    /** Returns the newest earlier configuration that was healthy, or else the newest that is not known to have failed. */
    Optional<App> rollbackTarget(App app) {
        var history = state.history(app.id());
        var untried = state.versions(app.id()).reversed().stream()
                .filter(version -> history.outcome(version).isEmpty());
        boolean restarting = !state.instances(app.id()).stream().allMatch(app::matches);
        return Stream.concat(history.healthy(), untried)
                .flatMap(version -> state.version(app.id(), version).stream())
                .filter(earlier -> earlier.definition().differsBeyondCount(app.definition())
                        || (restarting && !earlier.configVersion().equals(app.configVersion())))
                .findFirst();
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

    private static Stream<Instant> configs(App app) {
        return Stream.concat(Stream.of(app.configVersion()), app.sameConfigs().stream());
    }
}
