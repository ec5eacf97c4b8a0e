package io.moorage.service.http;

import io.moorage.api.Role;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.PodReader;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.spec.SharedFields;
import java.util.Optional;

/** Serves pods as the workload kind {@code pod}. */
public final class PodKind extends ServiceKind {
    public static final String NAME = "pod";

    public PodKind(ServiceEngine engine, WorkloadHistory history) {
        super(engine, history);
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        SharedFields.validate(definition);
        if (!definition.problems().all().isEmpty()) {
            SharedFields.takeAll(definition);
            return () -> {};
        }
        var pod = read(definition);
        preview(change, pod);
        return () -> require(engine.commands().put(change.turn(), pod, change.force()));
    }

    @Override
    public Role roleOf(Change change, Cursor definition) {
        return preview(change, read(definition)).roles().role();
    }

    private AppDefinition preview(Change change, AppDefinition pod) {
        return require(engine.commands().preview(change.turn(), pod, change.force()));
    }

    private static AppDefinition read(Cursor definition) {
        return require(PodReader.read(SharedFields.toMarathonPod(SharedFields.takeAll(definition)), Optional.empty()));
    }

    @Override
    boolean serves(App app) {
        return app.definition().isPod();
    }
}
