package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.moorage.api.Blob;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Frameworks that know nothing of Moorage, over real sockets. */
class SchedulerApiTest {
    private static final String CAPABLE =
            "\"capabilities\":[{\"type\":\"MULTI_ROLE\"},{\"type\":\"RESERVATION_REFINEMENT\"},{\"type\":\"PARTITION_AWARE\"}]";
    private static final String PATH = "/api/v1/scheduler";

    @TempDir
    static Path data;

    private static RunningMaster master;

    @BeforeAll
    static void start() throws IOException {
        master = RunningMaster.start(data, Map.of());
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    private static String subscription(String more) {
        return "{\"type\":\"SUBSCRIBE\",\"subscribe\":{\"framework_info\":{\"user\":\"root\",\"name\":\"test\",\"roles\":[\"test\"],%s%s}}}"
                .formatted(CAPABLE, more);
    }

    private static String again(String id, String more) {
        return "{\"framework_id\":{\"value\":\"%s\"},%s"
                .formatted(
                        id,
                        subscription(",\"id\":{\"value\":\"" + id + "\"}" + more)
                                .substring(1));
    }

    private static String call(String id, String type, String more) {
        return "{\"framework_id\":{\"value\":\"%s\"},\"type\":\"%s\"%s}".formatted(id, type, more);
    }

    private static String launch(String id, Message offer, String taskId, double cpus) {
        return call(id, "ACCEPT", """
                ,"accept":{"offer_ids":[{"value":"%s"}],"operations":[{"type":"LAUNCH","launch":{"task_infos":[
                {"name":"t","task_id":{"value":"%s"},"agent_id":{"value":"%s"},"command":{"value":"true"},
                "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":%s},"allocation_info":{"role":"test"}}]}]}}],
                "filters":{"refuse_seconds":0}}""".formatted(
                        MesosFramework.value(offer, "id"), taskId, MesosFramework.value(offer, "agent_id"), cpus));
    }

    private static String acknowledge(String id, Message status) {
        return call(
                id,
                "ACKNOWLEDGE",
                ",\"acknowledge\":{\"agent_id\":{\"value\":\"%s\"},\"task_id\":{\"value\":\"%s\"},\"uuid\":\"%s\"}"
                        .formatted(
                                MesosFramework.value(status, "agent_id"),
                                MesosFramework.value(status, "task_id"),
                                Base64.getEncoder()
                                        .encodeToString(status.bytes("uuid")
                                                .orElseThrow()
                                                .toBytes())));
    }

    @ParameterizedTest
    @EnumSource(Encoding.class)
    void shouldRunATaskFromSubscriptionToTeardown(Encoding encoding) {
        // given
        try (var agent = FakeAgent.registered(master.port(), "run-" + encoding, Resources.of(2, 256, 0));
                var framework = MesosFramework.subscribe(master.port(), encoding, subscription(""))) {
            assertThat(framework.status()).isEqualTo(200);
            assertThat(framework.contentType()).isEqualTo(encoding.mediaType());
            var id = framework.awaitId();
            framework.await("HEARTBEAT");

            // when
            assertThat(framework
                            .call(launch(id, framework.awaitOffer(), "t1", 1))
                            .statusCode())
                    .isEqualTo(202);
            var running = framework.awaitStatus("TASK_RUNNING");
            framework.call(acknowledge(id, running));
            agent.await(ToAgent.Acknowledge.class);
            agent.update(new TaskId("t1"), TaskState.TASK_FINISHED);
            var finished = framework.awaitStatus("TASK_FINISHED");
            framework.call(acknowledge(id, finished));

            // then
            var answer = framework.call(call(id, "TEARDOWN", ""));
            assertThat(answer.statusCode()).isEqualTo(202);
            assertThat(answer.body()).isEmpty();
            framework.ended.orTimeout(10, TimeUnit.SECONDS).join();
            assertThat(framework.heard)
                    .noneMatch(event -> event.text("type").orElse("").equals("ERROR"));
            assertThat(framework.call(call(id, "SUPPRESS", "")).body()).isEqualTo("Framework cannot be found");
        }
    }

    @Test
    void shouldOfferSlicesToWhoeverAsksForThemByLabels() {
        // given
        var labels = ",\"labels\":{\"labels\":[{\"key\":\"moorage.offers.slice\",\"value\":\"%s\"},"
                + "{\"key\":\"moorage.offers.slices\",\"value\":\"2\"}]}";
        try (var agent = FakeAgent.registered(master.port(), "sliced", Resources.of(3, 256, 0));
                var framework = MesosFramework.subscribe(
                        master.port(), Encoding.JSON, subscription(labels.formatted("cpus:0.5;mem:64")))) {
            // when
            framework.awaitId();
            var offer = framework.awaitOffer();

            // then
            assertThat(offer.messages("resources"))
                    .extracting(
                            resource -> resource.text("name").orElseThrow(),
                            resource -> resource.message("scalar")
                                    .orElseThrow()
                                    .decimal("value")
                                    .orElseThrow())
                    .containsExactlyInAnyOrder(tuple("cpus", 0.5), tuple("mem", 64.0));
        }
        try (var wrong = MesosFramework.subscribe(
                master.port(), Encoding.JSON, subscription(labels.formatted("cpus:1|mem:64")))) {
            assertThat(wrong.await("ERROR").toString()).contains("moorage.offers.slice", "one set of amounts");
        }
    }

    @Test
    void shouldTakeAFrameworkWithoutRolesAndOfferItNothing() {
        // given
        var nowhere = subscription("").replace("\"roles\":[\"test\"],", "");
        try (var agent = FakeAgent.registered(master.port(), "nowhere", Resources.of(1, 64, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, nowhere)) {
            // when
            var id = framework.awaitId();
            var update = call(id, "UPDATE_FRAMEWORK", ",\"update_framework\":{\"framework_info\":%s}")
                    .formatted(again(id, "")
                            .replaceAll("^.*?\"framework_info\":", "")
                            .replaceAll("}}$", ""));

            framework.await("HEARTBEAT");

            // then
            assertThat(framework.heard).as("offers before it is in a role").isEmpty();
            assertThat(framework.call(update).statusCode()).isEqualTo(200);
            framework.awaitOffer();
        }
    }

    @Test
    void shouldKillATaskAndReconcileIt() {
        // given
        try (var agent = FakeAgent.registered(master.port(), "kill", Resources.of(2, 256, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(""))) {
            var id = framework.awaitId();
            framework.call(launch(id, framework.awaitOffer(), "t1", 1));
            var running = framework.awaitStatus("TASK_RUNNING");
            framework.call(acknowledge(id, running));

            // when
            framework.call(call(id, "RECONCILE", ",\"reconcile\":{}"));
            var reconciled = framework.awaitStatus("TASK_RUNNING");
            var killed = framework.call(call(id, "KILL", ",\"kill\":{\"task_id\":{\"value\":\"t1\"}}"));

            // then
            assertThat(reconciled.text("reason")).contains("REASON_RECONCILIATION");
            assertThat(reconciled.has("uuid")).isFalse();
            assertThat(killed.statusCode()).isEqualTo(202);
            framework.awaitStatus("TASK_KILLED");
            framework.call(
                    call(id, "RECONCILE", ",\"reconcile\":{\"tasks\":[{\"task_id\":{\"value\":\"nobody's\"}}]}"));
            framework.awaitStatus("TASK_UNKNOWN");
            framework.call(call(id, "TEARDOWN", ""));
        }
    }

    @Test
    void shouldSayWhyATaskIsInError() {
        // given
        try (var agent = FakeAgent.registered(master.port(), "error", Resources.of(2, 256, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(""))) {
            var id = framework.awaitId();
            var offer = framework.awaitOffer();

            // when, then
            assertThat(error(framework, launch(id, offer, "t1", 100))).contains("but the offer has");
            assertThat(error(framework, launch(id, framework.awaitOffer(), "a/b", 1)))
                    .isEqualTo("'a/b' contains invalid characters");
            var unserved = launch(id, framework.awaitOffer(), "t3", 1)
                    .replace("{\"value\":\"true\"}", "{\"value\":\"true\"},\"limits\":{\"disk\":{\"value\":2}}");
            assertThat(error(framework, unserved)).contains("'disk'");
            framework.call(launch(id, offer, "t4", 1));
            assertThat(framework.awaitStatus("TASK_DROPPED").text("reason")).contains("REASON_INVALID_OFFERS");
            framework.call(call(id, "TEARDOWN", ""));
        }
    }

    private static String error(MesosFramework framework, String launch) {
        assertThat(framework.call(launch).statusCode()).isEqualTo(202);
        return framework.awaitStatus("TASK_ERROR").text("message").orElse("");
    }

    @Test
    void shouldGoOnWithTheTasksOfAFrameworkThatFailedOver() {
        // given
        try (var agent = FakeAgent.registered(master.port(), "failover", Resources.of(2, 256, 0));
                var first = MesosFramework.subscribe(
                        master.port(), Encoding.JSON, subscription(",\"failover_timeout\":600"))) {
            var id = first.awaitId();
            first.call(launch(id, first.awaitOffer(), "t1", 1));
            first.awaitStatus("TASK_RUNNING");

            // when
            try (var second = MesosFramework.subscribe(
                    master.port(), Encoding.PROTOBUF, again(id, ",\"failover_timeout\":600"))) {

                // then
                assertThat(second.awaitId()).isEqualTo(id);
                assertThat(first.await("ERROR").message("error").orElseThrow().text("message"))
                        .contains("Framework failed over");
                first.ended.orTimeout(10, TimeUnit.SECONDS).join();
                var stale = second.call(call(id, "SUPPRESS", ""), first.streamId());
                assertThat(stale.statusCode()).isEqualTo(400);
                assertThat(stale.body())
                        .isEqualTo(
                                "The stream ID '%s' included in this request didn't match the stream ID currently associated with framework ID %s"
                                        .formatted(first.streamId(), id));
                second.call(call(id, "RECONCILE", ",\"reconcile\":{}"));
                second.awaitStatus("TASK_RUNNING");
                assertThat(agent.running).containsKey("t1");
                second.call(call(id, "TEARDOWN", ""));
                agent.await(ToAgent.ShutdownFramework.class);
            }
            try (var removed = MesosFramework.subscribe(master.port(), Encoding.JSON, again(id, ""))) {
                assertThat(removed.status()).isEqualTo(200);
                assertThat(removed.await("ERROR").message("error").orElseThrow().text("message"))
                        .contains("Framework has been removed");
                removed.ended.orTimeout(10, TimeUnit.SECONDS).join();
            }
        }
    }

    @Test
    void shouldEndAFrameworkWhoseStreamBreaksUnlessItHasTimeToReturn() {
        // given
        var brief = MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(""));
        var patient =
                MesosFramework.subscribe(master.port(), Encoding.JSON, again("patient", ",\"failover_timeout\":600"));
        var briefId = brief.awaitId();

        // when
        assertThat(patient.awaitId()).isEqualTo("patient");
        brief.close();
        patient.close();

        // then
        Await.eventually(
                "it is over", () -> answer(call(briefId, "SUPPRESS", "")).equals("Framework cannot be found"));
        Await.eventually(
                "it is awaited", () -> answer(call("patient", "SUPPRESS", "")).equals("Framework is not subscribed"));
        try (var back = MesosFramework.subscribe(master.port(), Encoding.JSON, again("patient", ""))) {
            assertThat(back.awaitId()).isEqualTo("patient");
            back.call(call("patient", "TEARDOWN", ""));
        }
    }

    @Test
    void shouldUpdateAFrameworkOnlyInWhatMayChange() {
        // given
        try (var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(""))) {
            var id = framework.awaitId();
            var update = again(id, "")
                    .replace("\"SUBSCRIBE\"", "\"UPDATE_FRAMEWORK\"")
                    .replace("\"subscribe\"", "\"update_framework\"");

            // when
            var renamed = framework.call(update.replace("\"name\":\"test\"", "\"name\":\"renamed\""));
            var principal = framework.call(update.replace("\"user\":", "\"principal\":\"p\",\"user\":"));

            // then
            assertThat(renamed.statusCode()).isEqualTo(200);
            assertThat(renamed.body()).isEmpty();
            assertThat(master.framework("renamed").getString("id")).isEqualTo(id);
            assertThat(principal.statusCode()).isEqualTo(400);
            assertThat(principal.body())
                    .isEqualTo("FrameworkInfo update is not valid: Changing framework's principal is not allowed.");
            framework.call(call(id, "TEARDOWN", ""));
        }
    }

    private static String answer(String body) {
        return master.send(HttpRequest.newBuilder(master.uri(PATH))
                        .header("Content-Type", "application/json")
                        .header("Mesos-Stream-Id", "none")
                        .POST(HttpRequest.BodyPublishers.ofString(body)))
                .body();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text/plain                      | {}                   | 415 | Expecting 'Content-Type' of application/json or application/x-protobuf
            application/json; charset=utf-8 | {}                   | 415 | Expecting 'Content-Type' of application/json or application/x-protobuf
            application/json                | {}                   | 400 | Failed to validate scheduler::Call: Expecting 'type' to be present
            application/json                | [1]                  | 400 | Failed to convert JSON into Call protobuf: Expecting a JSON object
            application/json                | {"type":"SUBSCRIBE"} | 400 | Failed to validate scheduler::Call: Expecting 'subscribe' to be present
            application/json                | {"type":"SUPPRESS"}  | 400 | Failed to validate scheduler::Call: Expecting 'framework_id' to be present
            """)
    void shouldRefuseInMesosWords(String contentType, String body, int status, String sentence) {
        // when
        var answer = master.send(HttpRequest.newBuilder(master.uri("/master" + PATH))
                .header("Content-Type", contentType)
                .POST(HttpRequest.BodyPublishers.ofString(body)));

        // then
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).isEqualTo(sentence);
        assertThat(answer.headers().firstValue("Content-Type")).contains("text/plain; charset=utf-8");
    }

    @Test
    void shouldTakeOnlyPosts() {
        // when
        var answer = master.get(PATH);

        // then
        assertThat(answer.statusCode()).isEqualTo(405);
        assertThat(answer.headers().firstValue("Allow")).contains("POST");
        assertThat(answer.body()).isEqualTo("405 Method Not Allowed. Expecting one of { 'POST' }, but received 'GET'.");
    }

    @Test
    void shouldRedirectToItselfAsTheLeader() {
        // when
        var answer = master.get("/master/redirect");

        // then
        assertThat(answer.statusCode()).isEqualTo(307);
        assertThat(answer.headers().firstValue("Location")).contains("//127.0.0.1:" + master.port());
    }

    @Test
    void shouldAskAFrameworkToLeaveAMachineThatIsToBeMaintained() {
        // given
        try (var agent = FakeAgent.registered(master.port(), "maintained", Resources.of(2, 256, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.PROTOBUF, subscription(""))) {
            assertThat(agent.agentId).isPresent();
            var id = framework.awaitId();
            framework.call(launch(id, framework.awaitOffer(), "t1", 1));
            framework.awaitStatus("TASK_RUNNING");

            // when
            schedule(
                    "{\"machine_ids\":[{\"hostname\":\"maintained\"}],\"unavailability\":{\"start\":{\"nanoseconds\":4102444800000000000}}}");

            // then
            var asked = framework
                    .await("INVERSE_OFFERS")
                    .message("inverse_offers")
                    .orElseThrow()
                    .messages("inverse_offers")
                    .getFirst();
            assertThat(MesosFramework.value(asked, "agent_id"))
                    .isEqualTo(agent.agentId.orElseThrow().value());
            assertThat(said(id)).isEqualTo("UNKNOWN");
            var answer =
                    ",\"accept_inverse_offers\":{\"inverse_offer_ids\":[{\"value\":\"%s\"}],\"filters\":{\"refuse_seconds\":600}}"
                            .formatted(MesosFramework.value(asked, "id"));
            assertThat(framework.call(call(id, "ACCEPT_INVERSE_OFFERS", answer)).statusCode())
                    .isEqualTo(202);
            Await.eventually("it is known", () -> said(id).equals("ACCEPT"));
            schedule("");
            framework.call(call(id, "TEARDOWN", ""));
        }
    }

    private static void schedule(String windows) {
        var answer = master.send(HttpRequest.newBuilder(master.uri("/maintenance/schedule"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"windows\":[%s]}".formatted(windows))));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    /** What the framework said to the maintenance of the only machine of the schedule. */
    private static String said(String id) {
        return master
                .json("/maintenance/status")
                .getJsonArray("draining_machines")
                .getJsonObject(0)
                .getJsonArray("statuses")
                .stream()
                .map(JsonObject.class::cast)
                .filter(status ->
                        status.getJsonObject("framework_id").getString("value").equals(id))
                .map(status -> status.getString("status"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldCutOffAFrameworkThatDoesNotRead() throws IOException {
        // given
        var id = "deaf";
        var subscribe = again(id, ",\"failover_timeout\":600").getBytes(StandardCharsets.UTF_8);
        var unknown = IntStream.range(0, 10_000)
                .mapToObj("{\"task_id\":{\"value\":\"nobody-%d\"}}"::formatted)
                .collect(Collectors.joining(","));
        var reconcile = call(id, "RECONCILE", ",\"reconcile\":{\"tasks\":[%s]}".formatted(unknown));
        try (var socket = new Socket("127.0.0.1", master.port())) {
            socket.getOutputStream()
                    .write(
                            "POST %s HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n"
                                    .formatted(PATH, master.port(), subscribe.length)
                                    .getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().write(subscribe);
            var streamId = streamId(socket.getInputStream());
            Await.eventually(
                    "it is subscribed",
                    () -> answered(call(id, "SUPPRESS", ""), streamId).equals("202 "));

            // when: it hears much and reads nothing
            var answers = Stream.generate(() -> answered(reconcile, streamId))
                    .limit(100)
                    .takeWhile("202 "::equals)
                    .count();

            // then
            assertThat(answers).isBetween(1L, 99L);
            assertThat(answered(reconcile, streamId)).isEqualTo("403 Framework is not subscribed");
        }
        master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/frameworks/" + id))
                .DELETE());
    }

    /** Reads the head of the answer, and nothing of what follows. */
    private static String streamId(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (!head.toString().endsWith("\r\n\r\n")) {
            head.append((char) in.read());
        }
        return head.toString()
                .lines()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith("mesos-stream-id: "))
                .map(line -> line.split(": ", 2)[1])
                .findFirst()
                .orElseThrow();
    }

    private static String answered(String body, String streamId) {
        var answer = master.send(HttpRequest.newBuilder(master.uri(PATH))
                .header("Content-Type", "application/json")
                .header("Mesos-Stream-Id", streamId)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
        return "%d %s".formatted(answer.statusCode(), answer.body());
    }

    @Test
    void shouldKeepAFrameworkAndItsTasksWhenTheMasterIsReplaced(@TempDir Path other) throws IOException {
        // given
        var first = RunningMaster.start(other, Map.of());
        var agent = FakeAgent.registered(first.port(), "kept", Resources.of(2, 256, 0));
        var framework =
                MesosFramework.subscribe(first.port(), Encoding.JSON, subscription(",\"failover_timeout\":600"));
        var id = framework.awaitId();
        framework.call(launch(id, framework.awaitOffer(), "t1", 1));
        var unacknowledged = framework.awaitStatus("TASK_RUNNING");

        // when
        first.close();
        framework
                .ended
                .handle((ended, error) -> "over")
                .orTimeout(10, TimeUnit.SECONDS)
                .join();

        // then
        try (var second = RunningMaster.start(other, Map.of());
                var again = agent.redial(second.port());
                var back = MesosFramework.subscribe(
                        second.port(), Encoding.JSON, again(id, ",\"failover_timeout\":600"))) {
            assertThat(back.awaitId()).isEqualTo(id);
            assertThat(again.running).containsKey("t1");
            back.call(call(id, "RECONCILE", ",\"reconcile\":{}"));
            assertThat(MesosFramework.value(back.awaitStatus("TASK_RUNNING"), "task_id"))
                    .isEqualTo(MesosFramework.value(unacknowledged, "task_id"));
        }
        agent.close();
    }

    @Test
    void shouldRejectAFailoverTimeoutThatMesosCannotStore() {
        try (var framework =
                MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(",\"failover_timeout\":1e300"))) {
            assertThat(framework.await("ERROR").toString()).contains("failover_timeout");
        }
    }

    @Test
    void shouldReportTasksAsLostWhenTheirAgentUnregisters() {
        try (var agent = FakeAgent.registered(master.port(), "leaving", Resources.of(2, 256, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(""))) {
            // given
            var id = framework.awaitId();
            framework.call(launch(id, framework.awaitOffer(), "t1", 1));
            var running = framework.awaitStatus("TASK_RUNNING");
            var noUuid = running.toBuilder().set("uuid", Blob.of(new byte[16])).build();
            assertThat(framework.call(acknowledge(id, noUuid)).statusCode()).isEqualTo(400);

            // when
            agent.say(new ToMaster.Unregister());

            // then
            assertThat(framework.awaitStatus("TASK_LOST").text("reason")).contains("REASON_AGENT_REMOVED");
            framework.await("FAILURE");
            agent.await(ToAgent.MarkedGone.class);
        }
    }

    @Test
    void shouldReportTasksAsLostWhenTheirMachineGoesDown() {
        try (var agent = FakeAgent.registered(master.port(), "repair", Resources.of(2, 256, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, subscription(""))) {
            // given
            framework.call(launch(framework.awaitId(), framework.awaitOffer(), "t1", 1));
            framework.awaitStatus("TASK_RUNNING");
            var machines = "[{\"hostname\":\"repair\"}]";
            post(
                    "/maintenance/schedule",
                    "{\"windows\":[{\"machine_ids\":%s,\"unavailability\":{\"start\":{\"nanoseconds\":1}}}]}"
                            .formatted(machines));
            assertThat(framework.await("INVERSE_OFFERS").toString()).contains("\"url\"", "\"hostname\":\"repair\"");

            // when
            assertThat(post("/machine/down", machines)).isEqualTo(200);

            // then
            assertThat(framework.awaitStatus("TASK_LOST").text("reason")).contains("REASON_AGENT_REMOVED");
            assertThat(post("/machine/down", machines)).isEqualTo(400);
        }
    }

    private static int post(String path, String json) {
        return master.send(HttpRequest.newBuilder(master.uri(path))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)))
                .statusCode();
    }
}
