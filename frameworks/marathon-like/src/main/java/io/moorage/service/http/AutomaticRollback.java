package io.moorage.service.http;

import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import java.time.Instant;
import java.util.Optional;

/** Describes an automatic rollback in the same words for lists, pages, descriptions and the history. */
record AutomaticRollback(AppHistory history, AppHistory.Rollback rollback) {
    /** The author of the version that it creates. */
    static final String AUTHOR = "automatic rollback";

    /** Returns the rollback that gave the app its present configuration. */
    static Optional<AutomaticRollback> current(ServiceEngine engine, App app) {
        var history = engine.state().history(app.id());
        return history.rollbackOf(app).map(rollback -> new AutomaticRollback(history, rollback));
    }

    /** Returns the rollback that ended a version. */
    static Optional<AutomaticRollback> from(AppHistory history, Instant failed) {
        return history.rollbacks().stream()
                .filter(rollback -> rollback.failed().equals(failed))
                .findFirst()
                .map(rollback -> new AutomaticRollback(history, rollback));
    }

    Instant at() {
        return rollback.version();
    }

    String sentence() {
        return "Version %s failed, and was rolled back automatically to version %s. %s"
                .formatted(
                        Timestamps.print(rollback.failed()),
                        Timestamps.print(rollback.restored()),
                        history.outcome(rollback.failed())
                                .flatMap(AppHistory.Outcome::failure)
                                .orElse("Another service of its deployment has failed."));
    }

    /** Returns why a rollback has no default target. */
    String refusal(App app) {
        return "Cannot roll back '%1$s': it has already returned automatically to version %2$s. To go back further, name a version from 'moor history %1$s'."
                .formatted(app.id(), Timestamps.print(rollback.restored()));
    }
}
