package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Ranges;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mesos' older endpoints, beside what a real Mesos answered. */
class MesosEndpointsTest {
    private static final Resources WHOLE =
            Resources.of(16, 16_384, 10_240).with(Resources.PORTS, Ranges.of(31_000, 32_000));

    @TempDir
    private static Path data;

    private static final TestFramework FRAMEWORK = new TestFramework("bg")
            .in(new Role("trace"))
            .able(FrameworkCapability.MULTI_ROLE, FrameworkCapability.PARTITION_AWARE)
            .answering(delivery -> delivery.event() instanceof SchedulerEvent.Offers offers
                    ? launch(offers)
                    : delivery.event() instanceof SchedulerEvent.Update update
                            ? TestFramework.acknowledge(update)
                            : Batch.NOTHING);

    private static RunningMaster master;
    private static FakeAgent agent;

    @BeforeAll
    static void runTwoTasks() throws IOException {
        master = startWithFrameworkThatIsOver(data, FRAMEWORK);
        agent = FakeAgent.registered(master.port(), "localhost", WHOLE);
        FRAMEWORK.awaitUpdates(TaskState.TASK_RUNNING, "one", "two");
    }

    static RunningMaster startWithFrameworkThatIsOver(Path data, TestFramework framework) throws IOException {
        var over = new TestFramework("over").able(FrameworkCapability.MULTI_ROLE);
        var started = RunningMaster.start(data, Map.of("bg", framework, "over", over));
        over.await(SchedulerEvent.Subscribed.class);
        var id = started.framework("over").getString("id");
        said(
                started.send(HttpRequest.newBuilder(started.uri("/master/teardown"))
                        .POST(HttpRequest.BodyPublishers.ofString("frameworkId=" + id))),
                200,
                "");
        return started;
    }

    @AfterAll
    static void stop() {
        agent.close();
        master.close();
    }

    private static Batch launch(SchedulerEvent.Offers offers) {
        var offer = offers.offers().getFirst();
        return offer.resources().units(Resources.CPUS) < 16
                ? Batch.of(new SchedulerCall.Decline(List.of(offer.id()), Filters.DEFAULT))
                : launch(offer, "one", "two");
    }

    static Batch launch(Offer offer, String... tasks) {
        return Batch.of(new SchedulerCall.Accept(
                List.of(offer.id()),
                List.of(new SchedulerCall.Launch(Stream.of(tasks)
                        .map(id -> labelled(TestFramework.task(id, offer.agentId(), Resources.of(0.1, 32, 16), "true")))
                        .toList())),
                Filters.NONE));
    }

    private static TaskInfo labelled(TaskInfo task) {
        return new TaskInfo(
                task.taskId(),
                task.name(),
                task.agentId(),
                task.resources(),
                task.command(),
                task.container(),
                task.healthCheck(),
                task.killGracePeriod(),
                new TreeMap<>(Map.of("a", "b")));
    }

    private static HttpResponse<String> send(String method, String path, String body) {
        return master.send(
                HttpRequest.newBuilder(master.uri(path)).method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    private static void said(HttpResponse<String> answer, int status, String body) {
        assertThat(answer.body()).isEqualTo(body);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    private static List<String> ids(String field, String body) {
        return new JsonObject(body)
                .getJsonArray(field).stream()
                        .map(item -> ((JsonObject) item).getString("id"))
                        .toList();
    }

    @Test
    void shouldAnswerAsRecordedWhereThereIsNothing() {
        for (var answered : Map.of(
                        "/master/tasks?framework_id=nope", "39-get_master_tasks_framework_id_nope",
                        "/master/frameworks?framework_id=nope", "40-get_master_frameworks_framework_id_nope",
                        "/maintenance/status", "23-get_maintenance_status",
                        "/maintenance/schedule", "24-get_maintenance_schedule")
                .entrySet()) {
            assertThat(master.get(answered.getKey()).body())
                    .isEqualTo(RecordedBody.of("classic-01-master/%s.response.txt".formatted(answered.getValue())));
        }
        said(master.get("/master/health"), 200, "");
        var redirected = master.get("/redirect");
        said(redirected, 307, "");
        assertThat(redirected.headers().firstValue("location")).hasValue("//127.0.0.1:" + master.port());
    }

    @Test
    void shouldCountWhatIsHeldAndSaySoInMesosNumbers() {
        // when
        var summary = new JsonObject(master.get("/state-summary").body());
        var agent = summary.getJsonArray("slaves").getJsonObject(0);

        // then
        assertThat(agent.getInteger("TASK_RUNNING")).isEqualTo(2);
        assertThat(agent.getJsonArray("framework_ids"))
                .containsExactly(
                        summary.getJsonArray("frameworks").getJsonObject(0).getString("id"));
        assertThat(master.get("/state-summary").body())
                .contains("\"used_resources\":{\"disk\":32.0,\"mem\":64.0,\"gpus\":0.0,\"cpus\":0.2}")
                .contains("\"ports\":\"[31000-32000]\"")
                .contains("\"pid\":\"slave(1)@127.0.0.1:1\"");
        assertThat(master.get("/roles").body())
                .contains("\"allocated\":{\"cpus\":0.2,\"disk\":32.0,\"mem\":64.0},\"offered\":{},\"reserved\":{}");
    }

    @Test
    void shouldPageAndFilterTasks() {
        assertThat(ids("tasks", master.get("/tasks?order=asc").body())).hasSize(2);
        assertThat(ids("tasks", master.get("/tasks?order=asc&limit=-1").body())).hasSize(2);
        var newest = ids("tasks", master.get("/tasks?limit=1").body());
        assertThat(ids("tasks", master.get("/tasks?limit=1&offset=1&order=asc").body()))
                .isEqualTo(newest);
        assertThat(ids("tasks", master.get("/tasks?task_id=two").body())).containsExactly("two");
        assertThat(ids("tasks", master.get("/tasks?offset=5").body())).isEmpty();
        said(
                master.get("/tasks?limit=many"),
                400,
                "Failed to parse query parameter 'limit': expected a number from 0 to 999999999");
        assertThat(ids("slaves", master.get("/slaves?slave_id=nope").body())).isEmpty();
        assertThat(ids("slaves", master.get("/slaves").body()))
                .containsExactly(agent.agentId.orElseThrow().value());
    }

    private static Set<String> ofAnyFramework(JsonObject metrics) {
        return metrics.fieldNames().stream()
                .map(name -> name.replaceFirst("^master/frameworks/[^/]+/[^/]+/", "master/frameworks/F/")
                        .replaceFirst("/roles/[^/]+/suppressed$", "/roles/R/suppressed"))
                .collect(Collectors.toSet());
    }

    @Test
    void shouldTellMetricsByTheNamesOfMesos() {
        // given
        var recorded = ofAnyFramework(
                new JsonObject(RecordedBody.of("classic-01-master/13-get_metrics_snapshot.response.txt")));
        // only of a cluster that limits a role, which the recorded one did not
        var documented = Set.of("guarantee", "limit", "offered_or_allocated");

        // when
        var metrics = new JsonObject(master.get("/metrics/snapshot").body());

        // then
        var unknown = new TreeSet<>(ofAnyFramework(metrics));
        unknown.removeAll(recorded);
        unknown.removeIf(name -> name.startsWith("allocator/mesos/quota/roles/")
                && documented.contains(name.substring(name.lastIndexOf('/') + 1)));
        unknown.remove("registrar/log/recovered"); // the recorded one kept its registry in memory
        assertThat(unknown).isEmpty();
        recorded.removeAll(ofAnyFramework(metrics));
        assertThat(recorded)
                .allMatch(name -> Stream.of(
                                "allocator/mesos/offer_filters/roles/",
                                "allocator/mesos/quota/roles/",
                                "allocator/mesos/roles/",
                                "frameworks/",
                                "master/frameworks/F/",
                                "master/task_",
                                "registrar/registry_size_bytes",
                                "registrar/state_fetch_ms")
                        .anyMatch(name::startsWith));
        assertThat(metrics.getDouble("allocator/mesos/offer_filters/roles/trace/active"))
                .isNotNegative();
        assertThat(metrics.getDouble("master/tasks_running")).isEqualTo(2.0);
        assertThat(metrics.getDouble("master/slaves_active")).isEqualTo(1.0);
        assertThat(metrics.getDouble("master/cpus_percent")).isEqualTo(0.0125);
        assertThat(metrics.getDouble("master/elected")).isEqualTo(1.0);
        assertThat(metrics.getDouble("registrar/log/recovered")).isEqualTo(1.0);
    }

    @Test
    void shouldTellOfItsHostAsRecorded() {
        // when
        var answer = master.get("/system/stats.json");

        // then
        var recorded = new JsonObject(RecordedBody.of("classic-01-master/36-get_system_stats_json.response.txt"));
        var stats = new JsonObject(answer.body());
        assertThat(stats.fieldNames()).isEqualTo(recorded.fieldNames());
        assertThat(stats.getValue("cpus_total")).isInstanceOf(Integer.class);
        assertThat(answer.headers().firstValue("content-type")).hasValue("application/json");
    }

    @Test
    void shouldSpareWhoAsksTheSameAgain() throws IOException {
        // given
        var plain = master.get("/state").body();

        // when
        var zipped = master.send(
                HttpRequest.newBuilder(master.uri("/state")).header("accept-encoding", "deflate, gzip;q=0.5"),
                HttpResponse.BodyHandlers.ofByteArray());

        // then
        assertThat(zipped.headers().firstValue("content-encoding")).hasValue("gzip");
        try (var bytes = new GZIPInputStream(new ByteArrayInputStream(zipped.body()))) {
            assertThat(new String(bytes.readAllBytes(), StandardCharsets.UTF_8)).startsWith(plain.substring(0, 100));
        }
        Await.eventually("what has not changed is not sent again", () -> {
            var tag = master.get("/state").headers().firstValue("etag").orElseThrow();
            var again = master.send(HttpRequest.newBuilder(master.uri("/state")).header("if-none-match", tag));
            return again.statusCode() == 304 && again.body().isEmpty();
        });
        assertThat(ids("slaves", master.get("/slaves?limit=0").body())).isEmpty();
        assertThat(ids("frameworks", master.get("/frameworks?offset=9").body())).isEmpty();
    }

    @Test
    void shouldWrapForScriptsOfItsOwnPagesAlone() {
        // when
        var wrapped = master.get("/master/version?jsonp=show");

        // then
        said(wrapped, 200, "show(%s)".formatted(master.get("/version").body()));
        assertThat(wrapped.headers().firstValue("content-type")).hasValue("text/javascript");
        said(master.get("/version?jsonp=alert(1)"), 400, "'jsonp' must be a function name");
        assertThat(wrapped.headers().firstValue("cross-origin-resource-policy")).hasValue("same-origin");
        for (var header : List.of(
                List.of("sec-fetch-site", "cross-site"),
                List.of("sec-fetch-site", "same-site"),
                List.of("referer", "http://127.0.0.1:%d0/".formatted(master.port())))) {
            said(
                    master.send(HttpRequest.newBuilder(master.uri("/state?jsonp=show"))
                            .header(header.getFirst(), header.getLast())),
                    403,
                    "Cross-origin reads are not allowed");
        }
    }

    @Test
    void shouldAnswerWhoWantsTheHeadAlone() {
        for (var path :
                List.of("/", "/health", "/version", "/state", "/metrics/snapshot", "/redirect", "/tasks?limit=-1")) {
            var whole = master.get(path);
            var head = send("HEAD", path, "");
            assertThat(head.statusCode()).as(path).isEqualTo(whole.statusCode());
            assertThat(head.headers().firstValue("location"))
                    .isEqualTo(whole.headers().firstValue("location"));
            assertThat(head.body()).isEmpty();
        }
    }

    @Test
    void shouldSayWhichMethodItTakes() {
        // when
        var answer = send("POST", "/state", "");

        // then
        said(answer, 405, "405 Method Not Allowed. Expecting one of { 'GET' }, but received 'POST'.");
        assertThat(answer.headers().firstValue("allow")).hasValue("GET");
        assertThat(master.get("/state.json").statusCode()).isEqualTo(200);
    }

    @Test
    void shouldTakeOrdersInTheOlderForms() throws IOException {
        // given
        var resources =
                "[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1},\"role\":\"opres\",\"reservation\":{}}]";
        var form = "slaveId=%s&resources=%s"
                .formatted(agent.agentId.orElseThrow().value(), URLEncoder.encode(resources, StandardCharsets.UTF_8));

        // when, then
        said(send("POST", "/master/reserve", form), 202, "");
        assertThat(master.get("/slaves").body()).contains("\"reserved_resources\":{\"opres\":{");
        said(send("POST", "/master/unreserve", form), 202, "");
        Await.eventually("both operations are counted", () -> {
            var metrics = new JsonObject(master.get("/metrics/snapshot").body());
            return metrics.getDouble("master/operations/reserve/finished") == 1
                    && metrics.getDouble("master/operations/finished") == 2
                    && metrics.getDouble("master/operations/total") == 2;
        });
        said(
                send("POST", "/master/reserve", "slaveId=x"),
                400,
                "Missing 'resources' query parameter in the request body");
        var others = form.replace("opres", "heir");
        said(send("POST", "/master/reserve", form), 202, "");
        said(
                send(
                        "POST",
                        "/master/reserve",
                        others + form.substring(form.indexOf('&')).replace("resources", "source")),
                202,
                "");
        assertThat(master.get("/slaves").body()).contains("\"reserved_resources\":{\"heir\":{");
        said(send("POST", "/master/unreserve", others), 202, "");
        said(send("POST", "/teardown", "frameworkId=nope"), 400, "No framework found with specified ID");
        said(send("POST", "/teardown", ""), 400, "Missing 'frameworkId' query parameter in the request body");
        var quota =
                "{\"role\":\"old\",\"guarantee\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1}}]}";
        said(send("POST", "/quota", quota), 200, "");
        assertThat(master.get("/quota").body()).contains("{\"role\":\"old\",\"guarantees\":{\"cpus\":{\"value\":1.0}}");
        said(send("DELETE", "/quota/old", ""), 200, "");
        said(send("DELETE", "/quota/old", ""), 400, "Failed to remove quota: Role 'old' has no quota set");
        said(send("PUT", "/weights", "[{\"role\":\"old\",\"weight\":3.0}]"), 200, "");
        assertThat(master.get("/weights").body()).contains("{\"role\":\"old\",\"weight\":3.0}");
        assertThat(send("PUT", "/weights", "[{").statusCode()).isEqualTo(400);
        var window =
                "{\"windows\":[{\"machine_ids\":[{\"hostname\":\"away\"}],\"unavailability\":{\"start\":{\"nanoseconds\":1795351223543701504}}}]}";
        said(send("POST", "/maintenance/schedule", window), 200, "");
        said(master.get("/maintenance/schedule"), 200, window);
        said(send("POST", "/machine/down", "[{\"hostname\":\"away\"}]"), 200, "");
        said(master.get("/maintenance/status"), 200, "{\"down_machines\":[{\"hostname\":\"away\"}]}");
        said(send("POST", "/machine/up", "[{\"hostname\":\"away\"}]"), 200, "");
        said(master.get("/maintenance/schedule"), 200, "{}");
        try (var lines = Files.lines(data.resolve("audit.log"))) {
            assertThat(lines.filter(line -> line.contains("\"/machine/down\""))).hasSize(1);
        }
    }

    @Test
    void shouldGiveAPluginTheMastersAddress() {
        var framework = new JsonObject(master.get("/frameworks").body())
                .getJsonArray("frameworks")
                .getJsonObject(0);

        assertThat(framework.getString("hostname")).isEqualTo("127.0.0.1");
        assertThat(framework.getString("webui_url")).isEqualTo("http://127.0.0.1:" + master.port());
    }
}
