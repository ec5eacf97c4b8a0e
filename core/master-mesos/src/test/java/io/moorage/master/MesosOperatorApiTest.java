package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Ranges;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.Schema;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mesos' operator API, beside what a real Mesos answered. */
class MesosOperatorApiTest {
    private static final String RECORDED = "operator-01-master-gets/";
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);

    @TempDir
    private static Path data;

    private static final TestFramework FRAMEWORK = new TestFramework("bg")
            .in(new Role("trace"))
            .able(FrameworkCapability.MULTI_ROLE)
            .answering(delivery -> delivery.event() instanceof SchedulerEvent.Offers offers
                            && offers.offers().getFirst().resources().units(Resources.CPUS) == 16
                    ? MesosEndpointsTest.launch(offers.offers().getFirst(), "op-run")
                    : Batch.NOTHING);

    private static RunningMaster master;
    private static FakeAgent agent;

    @BeforeAll
    static void runATask() throws IOException {
        master = MesosEndpointsTest.startWithFrameworkThatIsOver(data, FRAMEWORK);
        agent = FakeAgent.registered(
                master.port(),
                "localhost",
                Resources.of(16, 16_384, 10_240).with(Resources.PORTS, Ranges.of(31_000, 32_000)));
        FRAMEWORK.awaitUpdate("op-run", TaskState.TASK_RUNNING);
    }

    @AfterAll
    static void stop() {
        agent.close();
        master.close();
    }

    private static HttpResponse<String> call(String json) {
        return master.send(HttpRequest.newBuilder(master.uri("/api/v1"))
                .header("content-type", "application/json")
                .POST(BodyPublishers.ofString(json)));
    }

    private static HttpResponse<String> call(String type, String member) {
        return call("{\"type\":\"%s\",\"%s\":%s}".formatted(type, type.toLowerCase(java.util.Locale.ROOT), member));
    }

    private static HttpResponse<String> ofAgent(String type) {
        return call(type, "{\"agent_id\":{\"value\":\"%s\"}}".formatted(id()));
    }

    private static String id() {
        return agent.agentId.orElseThrow().value();
    }

    private static void said(HttpResponse<String> answer, int status, String body) {
        assertThat(answer.body()).isEqualTo(body);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    private static void refused(HttpResponse<String> answer, int status, String sentence) {
        assertThat(answer.body()).contains(sentence);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.headers().firstValue("content-type")).hasValue("text/plain; charset=utf-8");
    }

    private static String recorded(String answer) {
        return RecordedBody.of(RECORDED + answer + ".response.txt");
    }

    @Test
    void shouldAnswerInBothEncodings() throws IOException, InterruptedException, WireException {
        // given
        var schema = Schema.mesosV1();
        var call = Message.builder(schema.message("master.Call"))
                .set("type", "GET_AGENTS")
                .build();
        // Otherwise an offer can appear or expire between the two requests.
        said(ofAgent("DEACTIVATE_AGENT"), 200, "");

        // when
        var answer = RunningMaster.HTTP.send(
                HttpRequest.newBuilder(master.uri("/master/api/v1"))
                        .header("content-type", "application/x-protobuf")
                        .header("accept", "application/x-protobuf")
                        .POST(BodyPublishers.ofByteArray(CODEC.encode(Encoding.PROTOBUF, call)))
                        .build(),
                BodyHandlers.ofByteArray());
        var json = call("{\"type\":\"GET_AGENTS\"}").body();
        said(ofAgent("REACTIVATE_AGENT"), 200, "");

        // then
        assertThat(answer.headers().firstValue("content-type")).hasValue("application/x-protobuf");
        assertThat(CODEC.decode(Encoding.PROTOBUF, answer.body(), schema.message("master.Response")))
                .hasToString(json);
        said(call("{\"type\":\"GET_HEALTH\"}"), 200, recorded("02-get_health"));
        said(call("{\"type\":\"GET_OPERATIONS\"}"), 200, recorded("10-get_operations"));
    }

    @Test
    void shouldSetWeightsAndQuotas() {
        // when
        said(call("UPDATE_WEIGHTS", "{\"weight_infos\":[{\"role\":\"trace\",\"weight\":2.5}]}"), 200, "");

        // then
        said(call("{\"type\":\"GET_WEIGHTS\"}"), 200, recorded("26-get_weights-after"));
        refused(call("UPDATE_WEIGHTS", "{\"weight_infos\":[{\"role\":\"trace\",\"weight\":-1}]}"), 400, "weight");

        // when
        var quota =
                "{\"quota_configs\":[{\"role\":\"q\",\"guarantees\":{\"cpus\":{\"value\":%s}},\"limits\":{\"cpus\":{\"value\":%s}}}]}";
        said(call("UPDATE_QUOTA", quota.formatted(1, 2)), 200, "");
        var old =
                "{\"quota_request\":{\"role\":\"q3\",\"guarantee\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1}}]}}";
        said(call("SET_QUOTA", old), 200, "");

        // then
        assertThat(call("{\"type\":\"GET_QUOTA\"}").body())
                .contains(
                        "\"configs\":[{\"role\":\"q\",\"guarantees\":{\"cpus\":{\"value\":1.0}},\"limits\":{\"cpus\":{\"value\":2.0}}},"
                                + "{\"role\":\"q3\",\"guarantees\":{\"cpus\":{\"value\":1.0}},\"limits\":{\"cpus\":{\"value\":1.0}}}]");
        refused(call("SET_QUOTA", old), 400, "Cannot set quota for role 'q3' which already has quota");
        refused(call("UPDATE_QUOTA", quota.formatted(1_000_000, 2_000_000)), 400, "Cannot guarantee");
        refused(call("UPDATE_QUOTA", quota.formatted(3, 2)), 400, "A quota guarantees 3");

        // when
        said(call("REMOVE_QUOTA", "{\"role\":\"q3\"}"), 200, "");
        said(call("UPDATE_QUOTA", "{\"quota_configs\":[{\"role\":\"q\"}]}"), 200, "");

        // then
        said(call("{\"type\":\"GET_QUOTA\"}"), 200, "{\"type\":\"GET_QUOTA\",\"get_quota\":{\"status\":{}}}");
        refused(call("REMOVE_QUOTA", "{\"role\":\"q3\"}"), 400, "Role 'q3' has no quota set");
    }

    @Test
    void shouldScheduleMaintenance() {
        // given
        var schedule = new JsonObject(recorded("40-get_maintenance_schedule-scheduled"))
                .getJsonObject("get_maintenance_schedule");

        // when
        said(call("UPDATE_MAINTENANCE_SCHEDULE", schedule.encode()), 200, "");

        // then
        said(call("{\"type\":\"GET_MAINTENANCE_SCHEDULE\"}"), 200, recorded("40-get_maintenance_schedule-scheduled"));
        // Ours has asked the framework to leave by then, Mesos does with the next allocation.
        assertThat(call("{\"type\":\"GET_MAINTENANCE_STATUS\"}").body().replaceAll(",\"statuses\":\\[[^]]*]", ""))
                .isEqualTo(recorded("39-get_maintenance_status-scheduled"));
        refused(
                call("START_MAINTENANCE", "{\"machines\":[{\"hostname\":\"other\"}]}"),
                400,
                "not scheduled for maintenance");
        refused(call("STOP_MAINTENANCE", "{\"machines\":[{\"hostname\":\"localhost\"}]}"), 400, "it is not down");

        // when
        said(call("UPDATE_MAINTENANCE_SCHEDULE", "{\"schedule\":{\"windows\":[]}}"), 200, "");

        // then
        said(call("{\"type\":\"GET_MAINTENANCE_SCHEDULE\"}"), 200, recorded("17-get_maintenance_schedule"));
    }

    @Test
    void shouldChangeAgentsAndWriteThatDown() throws IOException {
        // given
        var reserved =
                "{\"agent_id\":{\"value\":\"%s\"},\"resources\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":%s},"
                        + "\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"opres\"}]}]}";

        // when, then
        said(ofAgent("DEACTIVATE_AGENT"), 200, "");
        assertThat(call("{\"type\":\"GET_AGENTS\"}").body()).contains("\"active\":false,\"deactivated\":true");
        said(ofAgent("REACTIVATE_AGENT"), 200, "");
        refused(ofAgent("REACTIVATE_AGENT"), 400, "it is not deactivated");
        refused(
                call(
                        "DRAIN_AGENT",
                        "{\"agent_id\":{\"value\":\"%s\"},\"max_grace_period\":{\"seconds\":-3}}".formatted(id())),
                400,
                "The grace period must be between 0 s and 365 days");

        // when
        said(call("RESERVE_RESOURCES", reserved.formatted(id(), 1)), 202, "");

        // then
        assertThat(call("{\"type\":\"GET_AGENTS\"}").body())
                .contains("{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1.0},\"role\":\"opres\","
                        + "\"reservation\":{},"
                        + "\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"opres\"}]}");
        said(call("UNRESERVE_RESOURCES", reserved.formatted(id(), 1)), 202, "");
        refused(call("RESERVE_RESOURCES", reserved.formatted(id(), 1_000_000)), 409, "Cannot reserve");
        said(call("RESERVE_RESOURCES", reserved.formatted("nope", 1)), 400, "No agent found with specified ID");
        refused(
                call(
                        "RESERVE_RESOURCES",
                        "{\"agent_id\":{\"value\":\"%s\"},\"resources\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1}}]}"
                                .formatted(id())),
                400,
                "Cannot reserve 'cpus:1': its last reservation is not dynamic");
        try (var lines = Files.lines(data.resolve("audit.log"))) {
            var written = lines.map(JsonObject::new)
                    .filter(line -> line.encode().contains("opres"))
                    .toList();
            assertThat(written).hasSize(4);
            assertThat(written.get(0).getString("path")).isEqualTo("/api/v1");
            assertThat(written.get(0).getInteger("status")).isEqualTo(202);
            assertThat(written.get(2).getInteger("status")).isEqualTo(409);
            assertThat(written.get(2).getString("message")).contains("Cannot reserve");
        }
    }

    /** The answers of Mesos' own test of reservation updates. */
    @Test
    void shouldMakeOneReservationOfAnother() throws IOException {
        // given
        var reserve = "{\"agent_id\":{\"value\":\"%s\"},\"source\":[%s],\"resources\":[%s]}";
        var plain = "{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":1}}";
        var foo = reserved(plain, "up", "up/foo");
        var bar = reserved(plain, "up", "up/bar");

        // when, then
        refused(
                call("RESERVE_RESOURCES", reserve.formatted(id(), bar, foo)),
                409,
                "Cannot reserve: the operation requires");
        said(call("RESERVE_RESOURCES", reserve.formatted(id(), plain, foo)), 202, "");
        refused(
                call("RESERVE_RESOURCES", reserve.formatted(id(), bar, foo)),
                409,
                "Cannot reserve: the operation requires");
        refused(
                call("RESERVE_RESOURCES", reserve.formatted(id(), bar.replace(":1}", ":2}"), foo)),
                400,
                "only dynamic reservations can change");
        said(call("RESERVE_RESOURCES", reserve.formatted(id(), foo, bar)), 202, "");
        assertThat(call("{\"type\":\"GET_AGENTS\"}").body())
                .contains("\"up/bar\"")
                .doesNotContain("\"up/foo\"");
        said(call("UNRESERVE_RESOURCES", reserve.formatted(id(), "", bar).replace("\"source\":[],", "")), 202, "");
        try (var lines = Files.lines(data.resolve("audit.log"))) {
            assertThat(lines.map(JsonObject::new)
                            .filter(line -> line.encode().contains("\"source\"")
                                    && line.encode().contains("up/foo")))
                    .extracting(line -> line.getInteger("status"))
                    .containsExactly(409, 202, 409, 400, 202);
        }
    }

    private static String reserved(String plain, String... roles) {
        return plain.substring(0, plain.length() - 1)
                + Stream.of(roles)
                        .map("{\"type\":\"DYNAMIC\",\"role\":\"%s\"}"::formatted)
                        .collect(Collectors.joining(",", ",\"reservations\":[", "]}"));
    }

    @Test
    void shouldMakeVolumesAndThenDrainAndGiveUpAnAgent() {
        // given
        var bare =
                "{\"name\":\"disk\",\"type\":\"SCALAR\",\"scalar\":{\"value\":%s},\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"eng\"}]%s}";
        var volume = bare.formatted(
                "%s",
                ",\"disk\":{\"persistence\":{\"id\":\"v1\"},\"volume\":{\"container_path\":\"data\",\"mode\":\"RW\"}}");
        try (var second = FakeAgent.registered(master.port(), "host2", Resources.of(4, 1024, 100))) {
            var id = second.agentId.orElseThrow().value();
            var named = "{\"agent_id\":{\"value\":\"%s\"}".formatted(id);
            var volumes = named + ",\"volumes\":[%s]}";
            var reserved = named + ",\"resources\":[%s]}".formatted(bare.formatted(60, ""));

            // when, then
            said(call("RESERVE_RESOURCES", reserved), 202, "");
            said(call("CREATE_VOLUMES", volumes.formatted(volume.formatted(40))), 202, "");
            said(
                    call(
                            "GROW_VOLUME",
                            named
                                    + ",\"volume\":%s,\"addition\":%s}"
                                            .formatted(volume.formatted(40), bare.formatted(15, ""))),
                    202,
                    "");
            assertThat(call("{\"type\":\"GET_AGENTS\"}").body()).contains("\"scalar\":{\"value\":55.0}");
            said(
                    call(
                            "SHRINK_VOLUME",
                            named + ",\"volume\":%s,\"subtract\":{\"value\":15}}".formatted(volume.formatted(55))),
                    202,
                    "");
            said(call("DESTROY_VOLUMES", volumes.formatted(volume.formatted(40))), 202, "");
            said(call("UNRESERVE_RESOURCES", reserved), 202, "");

            // when, then
            said(call("DRAIN_AGENT", named + ",\"max_grace_period\":{\"seconds\":3}}"), 200, "");
            assertThat(call("{\"type\":\"GET_AGENTS\"}").body())
                    .contains("\"config\":{\"max_grace_period\":{\"nanoseconds\":3000000000},\"mark_gone\":false}");
            said(call("MARK_AGENT_GONE", named + "}"), 200, "");
            said(call("MARK_AGENT_GONE", named + "}"), 200, "");
            assertThat(call("{\"type\":\"GET_AGENTS\"}").body()).doesNotContain("host2");
        }
    }
}
