package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;
import static io.moorage.framework.http.Routes.wrongMethod;
import static io.moorage.service.http.MarathonCall.body;
import static io.moorage.service.http.MarathonCall.force;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupReader;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.OmittedCount;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;

/** {@code /v2/deployments}: what is open, taken back, or left to itself. */
record DeploymentRoutes(ServiceEngine engine) {

    Response handle(Turn turn, Call call, List<String> path) {
        return switch (path.size()) {
            case 0 ->
                switch (call.method()) {
                    case "GET" -> list(turn, call);
                    case "POST" -> deploy(turn, call, body(call));
                    default -> throw wrongMethod("GET or POST");
                };
            case 1 -> end(turn, call, path.get(0));
            case 2 -> control(turn, call, path.get(0), path.get(1));
            default -> throw unknownEndpoint();
        };
    }

    private Response list(Turn turn, Call call) {
        var list = JsonText.object().arrayNode();
        for (var deployment : engine.view(turn).deployments()) {
            var json = DeploymentJson.write(engine, deployment);
            if (AppJson.embeds(call, ProgressJson.EMBED)) {
                json.set(ProgressJson.EMBED, ProgressJson.write(engine, deployment));
            }
            list.add(json);
        }
        return Answer.json(200, list);
    }

    private Response deploy(Turn turn, Call call, JsonNode body) {
        var groups = new ArrayList<GroupUpdate>();
        for (var group : body.path("groups")) {
            groups.add(GroupReader.read(group, GroupPath.ROOT, OmittedCount.NONE)
                    .orElseThrow(refusal -> reject(refusal.under("/groups(%d)".formatted(groups.size())))));
        }
        if ((body.has("groups") && !body.get("groups").isArray())
                || groups.stream().anyMatch(GroupUpdate::changesMembers)) {
            throw reject(Refusals.invalidObject(
                    "/groups", "Must be a list of groups with only 'id', 'dependencies' and 'enforceRole'."));
        }
        return MarathonAnswer.steps(engine.commands()
                .deploy(
                        turn,
                        groups,
                        body.path("apps"),
                        call.flag("partialUpdate", true),
                        force(call),
                        call.flag("dryRun", false)));
    }

    private Response control(Turn turn, Call call, String id, String command) {
        requireMethod(call, "POST");
        return switch (command) {
            case "pause" -> respond(engine.deployments().pause(turn, id));
            case "resume" -> respond(engine.deployments().resume(turn, id));
            case "promote" -> respond(engine.deployments().promote(turn, id, force(call)));
            default -> throw unknownEndpoint();
        };
    }

    private Response respond(Result<Deployment> result) {
        return Answer.json(200, DeploymentJson.write(engine, require(result)));
    }

    private Response end(Turn turn, Call call, String id) {
        requireMethod(call, "DELETE");
        if (!force(call)) {
            return MarathonAnswer.changedTogether(engine.deployments().revert(turn, id));
        }
        require(engine.deployments().cancel(turn, id));
        return Answer.empty(202);
    }
}
