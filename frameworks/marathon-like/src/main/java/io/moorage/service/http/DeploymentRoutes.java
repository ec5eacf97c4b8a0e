package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.Deployment;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupReader;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.Refusal;
import io.moorage.service.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;

/** {@code /v2/deployments}: what is open, taken back, or left to itself. */
final class DeploymentRoutes {
    private final ServiceEngine engine;

    DeploymentRoutes(ServiceEngine engine) {
        this.engine = engine;
    }

    Response handle(Turn turn, Call call, List<String> path) {
        return switch (path.size()) {
            case 0 ->
                switch (call.method()) {
                    case "GET" -> list(turn, call);
                    case "POST" -> AppRoutes.withBody(call, body -> deploy(turn, call, body));
                    default -> Api.method(call, "GET or POST");
                };
            case 1 -> call.method().equals("DELETE") ? end(turn, call, path.get(0)) : Api.method(call, "DELETE");
            case 2 ->
                call.method().equals("POST") ? control(turn, call, path.get(0), path.get(1)) : Api.method(call, "POST");
            default -> Api.unknown(call);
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
            switch (GroupReader.read(group, GroupPath.ROOT)) {
                case Result.Ok<GroupUpdate> ok -> groups.add(ok.value());
                case Result.Refused<GroupUpdate> refused -> {
                    return MarathonAnswer.refused(refused.refusal().under("/groups(%d)".formatted(groups.size())));
                }
            }
        }
        if ((body.has("groups") && !body.get("groups").isArray())
                || groups.stream().anyMatch(GroupUpdate::changesMembers)) {
            return MarathonAnswer.refused(Refusal.invalidObject(
                    "/groups", "Must be a list of groups with only 'id', 'dependencies' and 'enforceRole'."));
        }
        return GroupRoutes.steps(engine.commands()
                .deploy(
                        turn,
                        groups,
                        body.path("apps"),
                        call.flag("partialUpdate", true),
                        call.flag("force", false),
                        call.flag("dryRun", false)));
    }

    private Response control(Turn turn, Call call, String id, String command) {
        return switch (command) {
            case "pause" -> respond(engine.deployments().pause(turn, id));
            case "resume" -> respond(engine.deployments().resume(turn, id));
            case "promote" -> respond(engine.deployments().promote(turn, id, call.flag("force", false)));
            default -> Api.unknown(call);
        };
    }

    private Response respond(Result<Deployment> result) {
        return switch (result) {
            case Result.Ok<Deployment> ok -> Answer.json(200, DeploymentJson.write(engine, ok.value()));
            case Result.Refused<Deployment> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }

    private Response end(Turn turn, Call call, String id) {
        if (!call.flag("force", false)) {
            return AppRoutes.together(engine.deployments().revert(turn, id));
        }
        return switch (engine.deployments().cancel(turn, id)) {
            case Result.Ok<Deployment> ok -> Answer.empty(202);
            case Result.Refused<Deployment> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }
}
