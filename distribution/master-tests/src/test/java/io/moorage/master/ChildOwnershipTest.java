package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.Tenancy;
import io.moorage.master.zipped.NestingOperator;
import io.moorage.testing.Await;
import io.moorage.workload.Turn;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.KindScheduler;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators on a real master: a bundled one, which is trusted, and an installed one in its own process. */
@Tag("system")
class ChildOwnershipTest {
    private static final String KINDS = SchedulerDescription.WORKLOADS_PATH + "/";

    private final CompletableFuture<Response> foreignCall = new CompletableFuture<>();

    @TempDir
    private Path data;

    @Test
    void shouldRefuseChildrenThatAnOperatorMayNotHave() throws Exception {
        try (var master = start()) {
            var web = child("bundled", "web");
            run(master, "installed", "shop", "'children': [%s]".formatted(web));
            run(master, "bundled", "other", "'children': [%s]".formatted(child("bundled", "taken")));
            var cycle = "{'kind': 'bundled', 'id': 'inner', 'children': [%s]}".formatted(child("installed", "shop"));

            Map.of(
                            "'children': [%s]".formatted(cycle),
                            "installed:shop owns bundled:inner owns installed:shop",
                            "'children': [%s]".formatted(child("bundled", "taken")),
                            "It belongs to bundled 'other'",
                            "'padding': 2001",
                            "it declares 2001 children (limit 2000)",
                            "'children': [{'kind': 'bundled', 'id': 'x', 'padding': 'many'}]",
                            "'padding': Must be",
                            "'children': [%s]".formatted(child("nothing", "x")),
                            "No plugin serves the kind 'nothing'",
                            "'children': [%s]".formatted(child("machine", "x")),
                            "gives control over the masters' hosts",
                            "'takeOver': true, 'children': [%s]".formatted(child("bundled", "taken")),
                            "may not take over")
                    .forEach((fields, cause) -> {
                        var response = submit(master, "installed", "shop", fields);
                        assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
                        assertThat(response.body()).contains("Cannot change installed 'shop': ", cause);
                    });

            assertThat(master.json(KINDS + "installed/shop").getString("state")).isEqualTo("READY");
            assertThat(master.json(KINDS + "bundled?view=ids").getJsonArray("ids"))
                    .containsExactlyInAnyOrder("web", "other", "taken");

            run(master, "bundled", "other", "'takeOver': true, 'children': [%s]".formatted(web));
            assertThat(master.json(KINDS + "bundled/web").getString("owner")).isEqualTo("bundled:other");
            awaitMessage(master, "installed/shop", "It belongs to bundled 'other'");

            master.get(KINDS + "machine");
            var refused = foreignCall.get(30, TimeUnit.SECONDS);
            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.body().toUtf8()).contains("does not serve the kind 'installed'");
        }
    }

    @Test
    void shouldReportUpdateAndRemoveAnOwnerWhoseChildsPluginWasRemoved() throws IOException {
        try (var master = start()) {
            run(master, "bundled", "one", "'children': [%s]".formatted(child("installed", "a")));
            run(master, "bundled", "two", "'children': [%s]".formatted(child("installed", "b")));

            assertThat(master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/plugins/installed"))
                                    .DELETE())
                            .statusCode())
                    .isEqualTo(200);

            awaitMessage(master, "bundled/one", "No plugin serves the kind 'installed'");
            run(master, "bundled", "one", "'children': []");
            master.send(
                    HttpRequest.newBuilder(master.uri(KINDS + "bundled/two")).DELETE());
            Await.eventually(
                    "the owner is gone", () -> master.get(KINDS + "bundled/two").statusCode() == 404);
        }
    }

    @Test
    void shouldFilterByAnOwnerWithMoreChildrenThanOneQueryMayNest() throws IOException {
        try (var master = start()) {
            // The filter takes the declared children, so it need not wait until all have been submitted.
            submit(master, "bundled", "shop", "'padding': 1100");
            Await.eventually(
                    "the children are declared",
                    () -> master.json(KINDS + "bundled/shop")
                                    .getJsonArray("children", new JsonArray())
                                    .size()
                            == 1100);

            for (var route : List.of("history/tasks?", "logs?pattern=x&", "usage/report?", "lists/changes?")) {
                var path = "/moorage/v1/" + route + "owner=";
                assertThat(master.get(path + "bundled:shop").statusCode())
                        .as(route)
                        .isEqualTo(200);
                assertThat(master.get(path + "bundled:none").statusCode())
                        .as(route)
                        .isEqualTo(404);
                assertThat(master.get(path + "shop").statusCode()).as(route).isEqualTo(400);
            }
        }
    }

    private RunningMaster start() throws IOException {
        PluginZips.of("installed", NestingOperator.class).writeTo(data.resolve("plugins/installed.zip"));
        var master =
                RunningMaster.start(data, Map.of("bundled", new NestingOperator("bundled"), "machine", new Machines()));
        Await.eventually(
                "the plugin runs", () -> master.get(KINDS + "installed").statusCode() == 200);
        return master;
    }

    private static String child(String kind, String id) {
        return "{'kind': '%s', 'id': '%s'}".formatted(kind, id);
    }

    private static HttpResponse<String> submit(RunningMaster master, String kind, String id, String fields) {
        var definition = "{'moorage': 1, 'kind': '%s', 'id': '%s', %s}".formatted(kind, id, fields);
        return master.send(HttpRequest.newBuilder(master.uri(KINDS + kind))
                .PUT(HttpRequest.BodyPublishers.ofString(definition.replace('\'', '"'))));
    }

    private static void run(RunningMaster master, String kind, String id, String fields) {
        var response = submit(master, kind, id, fields);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        Await.eventually(
                "the workload is ready",
                () -> "READY".equals(master.json(KINDS + kind + "/" + id).getString("state")));
    }

    private static void awaitMessage(RunningMaster master, String workload, String cause) {
        Await.eventually(
                "the workload shows the cause",
                () -> master.json(KINDS + workload).getString("message", "").contains(cause));
    }

    /** A privileged kind. Each request makes it send a call in the name of another plugin's kind. */
    private final class Machines implements SchedulerFactory {
        @Override
        public SchedulerDescription describe() {
            return KindScheduler.describeKind("machine").withLabel(Tenancy.PRIVILEGED_LABEL, "true");
        }

        @Override
        public Scheduler create(Start start) {
            return new TurnScheduler() {
                @Override
                protected Response answer(Turn turn, Request request) {
                    turn.io(new IoCall.CallChild("1", "installed", "bundled", turn.caller(), Blob.EMPTY, false));
                    return Answer.empty(204);
                }

                @Override
                protected void onIoEvent(Turn turn, IoEvent event) {
                    foreignCall.complete(((IoEvent.HttpResponded) event).response());
                }

                @Override
                protected void on(Turn turn, SchedulerEvent event) {}

                @Override
                protected Response failure() {
                    return Answer.empty(500);
                }

                @Override
                protected void settle(Turn turn) {}
            };
        }
    }
}
