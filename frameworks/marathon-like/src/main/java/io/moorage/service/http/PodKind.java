package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.PutOptions;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.PodReader;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.Rollout;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadHistory;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.spec.SharedFields;
import java.util.List;
import java.util.Optional;

/** Serves pods as the workload kind {@code pod}. */
public final class PodKind extends ServiceKind {
    public static final String NAME = "pod";

    public PodKind(ServiceEngine engine, WorkloadHistory history, Sources sources) {
        super(engine, history, sources);
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return Optional.of(ServicePage.pods());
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
        return require(engine.commands().preview(change.turn(), pod, PutOptions.NONE, change.force()));
    }

    private static AppDefinition read(Cursor definition) {
        return require(PodReader.read(SharedFields.toMarathonPod(SharedFields.takeAll(definition)), Optional.empty()));
    }

    @Override
    public Optional<String> definedAs() {
        return Optional.of("service");
    }

    /** The kind {@code service} lists the deployments of pods too, and moves their instances. */
    @Override
    public List<Rollout.Step> deployments(Turn turn) {
        return List.of();
    }

    @Override
    public Optional<Response> rebalance(Turn turn, Call call) {
        return Optional.empty();
    }

    @Override
    public Optional<Workload> listedTasks(Turn turn, String id, String start) {
        return Optional.empty();
    }

    @Override
    public Optional<ObjectNode> output(Turn turn, String command, String id) {
        return command.equals("history") ? super.output(turn, command, id) : Optional.empty();
    }

    @Override
    boolean serves(App app) {
        return app.definition().isPod();
    }
}
