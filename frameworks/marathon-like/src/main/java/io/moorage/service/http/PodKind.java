package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.AppWriter;
import io.moorage.service.model.PodReader;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.SharedFields;
import java.util.Map;
import java.util.Optional;

/** Serves pods as the workload kind {@code pod}. */
public final class PodKind extends ServiceKind {
    public static final String NAME = "pod";

    public PodKind(ServiceEngine engine, Api api) {
        super(engine, api);
    }

    @Override
    public Runnable prepare(Change change, Cursor definition) {
        var pod = SharedFields.toMarathonPod(fields(definition));
        SharedFields.validate(definition);
        if (definition.problems().all().isEmpty()) {
            preview(change, pod);
        }
        return () -> put(change, pod);
    }

    @Override
    public Role roleOf(Change change, Cursor definition) {
        return preview(change, SharedFields.toMarathonPod(fields(definition)))
                .roles()
                .role();
    }

    private AppDefinition preview(Change change, ObjectNode pod) {
        return PodReader.read(pod, Optional.empty())
                .flatMap(given -> engine.commands().preview(change.turn(), given, change.force()))
                .orElseThrow(refusal -> new RejectedException(MarathonAnswer.refused(refusal)));
    }

    @Override
    public void scale(Change change, String component, int count) {
        var stored = app(change.id()).orElseThrow().definition();
        if (stored.isNative() && count <= AppLimits.INSTANCES_MAX) {
            engine.commands()
                    .put(change.turn(), stored.withInstances(count), change.force())
                    .orElseThrow(refusal -> new RejectedException(MarathonAnswer.refused(refusal)));
            return;
        }
        var pod = AppWriter.write(stored);
        pod.withObjectProperty("scaling").put("instances", count);
        put(change, pod);
    }

    @Override
    public void remove(Change change) {
        forward(change, "DELETE", path(change), Map.of("force", true, "wipe", change.purge()), JsonText.object());
    }

    @Override
    boolean serves(App app) {
        return app.definition().isPod();
    }

    @Override
    String path(Change change) {
        return "/v2/pods" + absolute(change.id());
    }

    private void put(Change change, JsonNode pod) {
        forward(change, "PUT", path(change), Map.of("force", change.force()), pod);
    }
}
