package io.moorage.service.http;

import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.Deployment;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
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
                call.method().equals("GET")
                        ? DeploymentJson.list(engine.view(turn).deployments())
                        : Api.method(call, "GET");
            case 1 -> call.method().equals("DELETE") ? end(turn, call, path.get(0)) : Api.method(call, "DELETE");
            default -> Api.unknown(call);
        };
    }

    private Response end(Turn turn, Call call, String id) {
        if (!call.flag("force", false)) {
            return AppRoutes.together(engine.commands().revert(turn, id));
        }
        return switch (engine.commands().cancel(turn, id)) {
            case Result.Ok<Deployment> ok -> Answer.empty(202);
            case Result.Refused<Deployment> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }
}
