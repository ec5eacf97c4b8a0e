package io.moorage.service.http;

import io.moorage.api.TaskState;
import io.moorage.service.engine.BlockingAgents;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.model.AppId;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.notify.Observation.Condition;
import io.moorage.workload.notify.Observation.Outage;
import java.time.Instant;
import java.util.Optional;

/** Describes an app or pod to the notifier. It adds the failures and causes that the list row leaves out. */
public record AppObservation(ServiceEngine engine, Instant now) {

    public Optional<Observation> of(String id) {
        return AppId.parse(id).flatMap(engine.state()::app).map(this::of);
    }

    private Observation of(App app) {
        var row = new AppListEntry(engine, app, now).build().observation();
        var failure = engine.state().history(app.id()).exits().stream()
                .filter(exit -> !exit.version().isBefore(app.configVersion()) && isFailure(exit))
                .findFirst();
        return new Observation(
                row.condition(),
                cause(app, row, failure),
                failure.filter(any -> row.condition() != Condition.CRASHING)
                        .map(Exit::taskId)
                        .or(row::failedTask),
                row.outage().map(outage -> withProgress(app, outage)));
    }

    /** Drains, preemptions and exit code 0 may well occur a few times an hour. */
    private static boolean isFailure(Exit exit) {
        return exit.state() == TaskState.TASK_FAILED
                || exit.state() == TaskState.TASK_ERROR
                || exit.failedHealthCheck();
    }

    private String cause(App app, Observation row, Optional<Exit> failure) {
        if (row.outage().isEmpty()) {
            return row.message().isEmpty() ? failure.map(Exit::sentence).orElse("") : row.message();
        }
        return new BlockingAgents(engine.state())
                .explain(app)
                .filter(agent -> row.condition() != Condition.CRASHING)
                .orElse(row.message().isEmpty() ? "An instance has not finished starting." : row.message());
    }

    /** A rolling update advances although the number of ready instances stays the same. */
    private Outage withProgress(App app, Outage outage) {
        long updated = engine.state().instances(app.id()).stream()
                .filter(instance -> instance.works() && app.matches(instance))
                .count();
        return new Outage(outage.total(), outage.summary(), Math.min(updated, outage.progress()));
    }
}
