package io.moorage.master.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.master.history.Chronicle;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Visible;
import io.moorage.master.lists.Lists;
import io.moorage.master.lists.Viewer;
import io.moorage.workload.json.JsonText;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The paged lists, the cluster summary and the details of a task. Standbys forward these routes to the leader. */
public final class ListRoutes {
    private static final String ROOT = "/moorage/v1";

    private final Lists lists;
    private final Visible visible;
    private final ReadBarrier barrier;

    public ListRoutes(Vertx vertx, NativeRoutes.Parts parts, Chronicle history) {
        visible = parts.visible();
        barrier = new ReadBarrier(parts.loop(), Answers::later);
        lists = new Lists(
                vertx,
                new Lists.Sources(
                        () -> parts.loop().published().state(),
                        history,
                        parts.changes(),
                        parts.workloads(),
                        parts.plugins(),
                        parts.masters(),
                        visible.authority(),
                        parts.excluded()));
    }

    public void mount(Router router) {
        mount(router, "/summary", lists::summary);
        mount(router, "/lists/workloads", lists::workloads);
        mount(router, "/lists/tasks", lists::tasks);
        mount(router, "/lists/agents", lists::agents);
        mount(router, "/lists/agent-plugins", lists::agentPlugins);
        mount(router, "/lists/frameworks", lists::frameworks);
        mount(router, "/lists/roles", lists::roles);
        mount(router, "/lists/problems", lists::problems);
        mount(router, "/lists/changes", lists::changes);
        get(router, "/tasks/:frameworkId/:taskId", this::task);
        get(router, "/explain/workloads/:kind/*", this::explain);
    }

    private void mount(Router router, String path, Function<Lists.Read, Future<ObjectNode>> document) {
        get(
                router,
                path,
                (context, read) -> document.apply(read)
                        .onSuccess(json -> send(context, json))
                        .onFailure(context::fail));
    }

    /** Does not wait for all agents after a failover, which is when operators need these routes most. */
    private void get(Router router, String path, BiConsumer<RoutingContext, Lists.Read> handler) {
        router.get(ROOT + path)
                .handler(context -> barrier.pass(context, ReadBarrier.Content.DECISIONS, () -> {
                    var viewer = new Viewer(visible.unfiltered(context).state(), visible.sight(context));
                    var parameters = new QueryStringDecoder(context.request().uri()).parameters();
                    handler.accept(context, new Lists.Read(Caller.of(context), viewer, parameters));
                }));
    }

    private void task(RoutingContext context, Lists.Read read) {
        var key =
                new TaskKey(new FrameworkId(context.pathParam("frameworkId")), new TaskId(context.pathParam("taskId")));
        boolean complete = visible.unfiltered(context).state().unknownAgents().isEmpty();
        lists.task(read, key).onFailure(context::fail).onSuccess(found -> {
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

    private void explain(RoutingContext context, Lists.Read read) {
        var kind = context.pathParam("kind");
        var id = Objects.requireNonNullElse(context.pathParam("*"), "");
        lists.explanation(read, kind, id)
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
