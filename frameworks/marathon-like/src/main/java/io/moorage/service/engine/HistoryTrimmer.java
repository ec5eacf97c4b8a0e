package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.model.AppId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/** Deletes old changes and versions when the master's state is nearly full, or to free uploads. It keeps what a rollback needs. */
public record HistoryTrimmer(ServiceState state) {
    private static final int APPS_PER_TURN_MAX = 50;

    /** Trims the change log, and if {@code urgent} also the versions of apps. */
    public void trim(boolean urgent) {
        // Undoing a removal reads the change log. Other rollbacks need it only for the settings of groups.
        var keptFrom = state.deployments().stream()
                .filter(deployment -> !urgent
                        || deployment.steps().stream()
                                .anyMatch(step -> step.action() == Deployment.Action.StopApplication))
                .map(Deployment::version)
                .min(Comparator.naturalOrder());
        state.changes().trim(keptFrom.orElse(Instant.MAX));
        if (urgent) {
            for (var id : state.appVersions().takeUntrimmed(APPS_PER_TURN_MAX)) {
                state.app(id).ifPresent(app -> state.appVersions().retain(id, needed(app)));
            }
        }
    }

    void expireUploads(Instant now) {

        state.changes()
                .expireUploads(
                        now,
                        id -> state.app(new AppId(id)).isPresent(),
                        version -> state.deployments().stream()
                                .anyMatch(deployment -> deployment.version().equals(version)));
    }

    private Set<Instant> needed(App app) {
        var history = new VersionHistory(state);
        var needed = new HashSet<Instant>();
        needed.add(app.version());
        state.history(app.id()).lastHealthy().ifPresent(needed::add);
        history.rollbackTarget(app).ifPresent(target -> needed.add(target.version()));
        state.stepOf(app.id()).flatMap(history::before).ifPresent(before -> needed.add(before.version()));
        state.launchVersion(app.id()).ifPresent(launched -> needed.add(launched.version()));
        state.instances(app.id()).forEach(instance -> needed.add(instance.version()));
        return needed;
    }
}
