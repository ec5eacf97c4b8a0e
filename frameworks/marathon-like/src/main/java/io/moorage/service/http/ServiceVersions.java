package io.moorage.service.http;

import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory.Outcome;
import io.moorage.service.format.StoredForm;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Versions;
import java.util.List;
import java.util.Optional;

/** Serves the versions that Marathon's API shows through the routes of every kind. */
record ServiceVersions(ServiceEngine engine) implements Versions {
    @Override
    public List<Version> list(Turn turn, String id) {
        var appId = new AppId(id);
        return engine.state().versions(appId).reversed().stream()
                .flatMap(version -> engine.view(turn).version(appId, version).stream())
                .map(this::version)
                .toList();
    }

    private Version version(App app) {
        var history = engine.state().history(app.id());
        var outcome = history.outcome(app.version()).filter(known -> !known.brief());
        var failure = AutomaticRollback.from(history, app.version())
                .map(AutomaticRollback::sentence)
                .or(() -> outcome.flatMap(Outcome::failure));
        boolean automatic = history.rollbacks().stream()
                .anyMatch(rollback -> rollback.version().equals(app.version()));
        return new Version(
                Timestamps.print(app.version()),
                Optional.of(app.version()),
                automatic
                        ? Optional.of(AutomaticRollback.AUTHOR)
                        : engine.state().author(app),
                StoredForm.of(app.definition()),
                failure.isPresent() ? Optional.of("failed") : outcome.map(known -> "healthy"),
                failure);
    }

    @Override
    public Optional<String> rollbackTarget(Turn turn, String id) {
        return engine.deployments().rollbackTarget(turn, app(id)).map(target -> Timestamps.print(target.version()));
    }

    @Override
    public String whyNoRollbackTarget(Turn turn, String id) {
        var app = app(id);
        return AutomaticRollback.current(engine, app)
                .map(rollback -> rollback.refusal(app))
                .orElseGet(() -> Versions.super.whyNoRollbackTarget(turn, id));
    }

    @Override
    public List<String> rollBack(Change change, Version version) {
        var app = app(change.id());
        var target =
                engine.view(change.turn()).version(app.id(), version.name()).orElseThrow();
        HistoryRoutes.writerConflict(change.turn(), app, target).ifPresent(message -> {
            throw new RejectedException(409, message);
        });
        ServiceKind.require(engine.deployments().rollBack(change.turn(), app, target));
        return List.of();
    }

    private App app(String id) {
        return engine.state().app(new AppId(id)).orElseThrow();
    }
}
