package io.moorage.service.http;

import static io.moorage.framework.http.Routes.require;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The answers whose shape is Marathon's own. */
final class MarathonAnswer {
    static final String DEPLOYMENT_HEADER = "Marathon-Deployment-Id";

    private MarathonAnswer() {}

    static Response created(JsonNode body, String deploymentId, String location) {
        return Answer.json(201, body, Map.of(DEPLOYMENT_HEADER, deploymentId, "Location", location));
    }

    /** Responds to a change of one app, with status 201 if the app is new. */
    static Response changed(Result<Change> result) {
        var change = require(result);
        return changed(change.created() ? 201 : 200, change);
    }

    /** Responds to a change of several apps, with status 200 even if some are new. */
    static Response changedTogether(Result<Change> result) {
        return changed(200, require(result));
    }

    static Response steps(Result<List<Deployment.Step>> plan) {
        var json = JsonText.object();
        DeploymentJson.steps(json, require(plan));
        return Answer.json(200, json);
    }

    private static Response changed(int status, Change change) {
        return Answer.json(status, version(change), Map.of(DEPLOYMENT_HEADER, change.deploymentId()));
    }

    static JsonNode version(Change change) {
        return JsonText.object()
                .put("version", Timestamps.print(change.version()))
                .put("deploymentId", change.deploymentId());
    }

    static JsonNode versions(Collection<Instant> versions) {
        var json = JsonText.array();
        versions.forEach(version -> json.add(Timestamps.print(version)));
        return json;
    }

    static Response refused(Refusal refusal) {
        var body = refusal.toJson();
        if (refusal.details().size() == 1
                && refusal.details().get(0).path().isEmpty()
                && refusal.kind() == Refusal.Kind.MALFORMED
                && !refusal.details().get(0).error().startsWith("error.")) {
            body.put("details", refusal.details().get(0).error());
        }
        refusal.blockers()
                .forEach(id -> body.withArrayProperty("deployments").addObject().put("id", id));
        return Answer.json(refusal.kind().status(), body);
    }
}
