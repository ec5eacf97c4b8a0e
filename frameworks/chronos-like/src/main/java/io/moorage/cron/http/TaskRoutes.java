package io.moorage.cron.http;

import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;

import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;

/** The routes {@code task/kill/NAME[/TASK]} and {@code task/ID}. */
record TaskRoutes(CronEngine engine) {
    Response handle(Turn turn, Call call) {
        var path = call.rest();
        if (path.size() == 1) {
            return report(call);
        }
        if (path.isEmpty() || !path.get(0).equals("kill")) {
            throw unknownEndpoint();
        }
        requireMethod(call, "DELETE");
        // A task's ID has dots, which a path does not.
        boolean ofTask = path.size() > 2 && path.getLast().contains(".");
        var name = new JobAccess(engine.state(), turn.caller())
                .name(String.join("/", path.subList(1, path.size() - (ofTask ? 1 : 0))));
        return ChronosAnswer.done(
                ofTask
                        ? engine.commands().killTask(name, path.getLast())
                        : engine.commands().kill(turn, name));
    }

    /** Accepts the result that an asynchronous job of Chronos 2 reports. As in Chronos 3, it changes nothing. */
    private static Response report(Call call) {
        requireMethod(call, "PUT");
        return require(Api.body(call)).path("statusCode").isIntegralNumber()
                ? Answer.empty(204)
                : ChronosAnswer.bad("Field 'statusCode' must be an integer.");
    }
}
