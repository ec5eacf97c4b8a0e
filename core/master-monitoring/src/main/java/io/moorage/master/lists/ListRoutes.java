package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.endpoints.Gzip;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.api.ExplainApi;
import io.moorage.protocol.api.ListApi;
import io.moorage.workload.json.JsonText;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/** The paged lists, the cluster summary and the details of a task. */
public record ListRoutes(Lists lists) implements Feature {
    @Override
    public void mount(Routes routes) {
        Map.<Operation<?, ?>, Function<Lists.Read, Future<ObjectNode>>>of(
                        ListApi.GET_SUMMARY, lists::summary,
                        ListApi.PAGE_WORKLOADS, lists::workloads,
                        ListApi.PAGE_TASKS, lists::tasks,
                        ListApi.PAGE_AGENTS, lists::agents,
                        ListApi.PAGE_AGENT_PLUGINS, lists::agentPlugins,
                        ListApi.PAGE_FRAMEWORKS, lists::frameworks,
                        ListApi.PAGE_ROLES, lists::roles,
                        ListApi.PAGE_PROBLEMS, lists::problems,
                        ListApi.PAGE_CHANGES, lists::changes)
                .forEach((operation, document) -> routes.handle(
                        operation,
                        call -> document.apply(read(call))
                                .onSuccess(json -> send(call.context(), json))
                                .onFailure(call.context()::fail)));
        routes.handle(ListApi.GET_TASK, this::task);
        routes.handle(ExplainApi.EXPLAIN_WORKLOAD, this::explain);
    }

    private static Lists.Read read(Call<?, ?> call) {
        var parameters = new QueryStringDecoder(call.context().request().uri()).parameters();
        return new Lists.Read(call.caller(), new Viewer(call.published().state(), call.sight()), parameters);
    }

    private void task(Call<?, ?> call) {
        var context = call.context();
        var key = new TaskKey(new FrameworkId(call.parameter("frameworkId")), new TaskId(call.parameter("taskId")));
        boolean complete = call.published().state().unknownAgents().isEmpty();
        lists.task(read(call), key).onFailure(context::fail).onSuccess(found -> {
            if (found.isPresent()) {
                send(context, found.get());
            } else if (complete) {
                Answers.refuse(
                        context,
                        404,
                        "Task '%s' not found. The master keeps only recently ended tasks."
                                .formatted(key.taskId().value()));
            } else {
                Answers.later(context, "Cannot find the task yet: some agents have not re-registered.");
            }
        });
    }

    private void explain(Call<?, ?> call) {
        var context = call.context();
        var kind = call.parameter("kind");
        var id = call.parameter("workloadId");
        lists.explanation(read(call), kind, id)
                .onFailure(failure ->
                        Answers.later(context, "Cannot explain '%.200s': its plugin is not responding.".formatted(id)))
                .onSuccess(found -> found.ifPresentOrElse(
                        json -> send(context, json),
                        () -> Answers.refuse(
                                context,
                                404,
                                "No workload of kind '%.200s' has the ID '%.200s'.".formatted(kind, id))));
    }

    private static void send(RoutingContext context, ObjectNode json) {
        var response =
                context.response().putHeader("content-type", Answers.JSON).putHeader("cache-control", "no-store");
        var body = (JsonText.print(json) + "\n").getBytes(StandardCharsets.UTF_8);
        if (Gzip.wanted(context.request())) {
            response.putHeader("content-encoding", "gzip");
            body = Gzip.compress(body);
        }
        response.end(Buffer.buffer(body));
    }
}
