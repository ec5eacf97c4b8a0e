package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.link.ToAgent;
import io.moorage.testing.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The maintenance of machines, over the master's port. */
class MaintenanceRoutesTest {
    private static final String MAINTENANCE = "/moorage/v1/maintenance";
    private static final String WINDOW =
            "{\"windows\": [{\"machines\": [{\"hostname\": \"%s\"}], \"start\": \"2030-01-01T01:00:00+01:00\", \"durationSeconds\": 90}]}";

    @TempDir
    private Path data;

    private static HttpResponse<String> put(RunningMaster master, String body) {
        return master.send(HttpRequest.newBuilder(master.uri(MAINTENANCE + "/schedule"))
                .PUT(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static HttpResponse<String> post(RunningMaster master, String path, String body) {
        return master.send(
                HttpRequest.newBuilder(master.uri(MAINTENANCE + path)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static void refused(HttpResponse<String> answer, String sentence) {
        assertThat(answer.body()).contains(sentence);
        assertThat(answer.statusCode()).isEqualTo(400);
    }

    @Test
    void shouldPlanMaintenanceTakeTheMachineDownAndKeepThatThroughARestart() throws IOException {
        // given
        var framework = new TestFramework("web");
        String id;
        try (var master = RunningMaster.start(data, Map.of("web", framework));
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            framework.await(SchedulerEvent.Offers.class);
            id = agent.agentId.orElseThrow().value();

            // when
            var planned = put(master, WINDOW.formatted("HOST1"));

            // then
            assertThat(planned.statusCode()).as(planned.body()).isEqualTo(200);
            framework.await(SchedulerEvent.Rescind.class);
            assertThat(master.json(MAINTENANCE + "/schedule").encode())
                    .isEqualTo(
                            "{\"windows\":[{\"start\":\"2030-01-01T00:00:00Z\",\"durationSeconds\":90.0,\"machines\":[{\"hostname\":\"host1\"}]}]}");
            var machine = master.json(MAINTENANCE + "/status")
                    .getJsonArray("machines")
                    .getJsonObject(0);
            assertThat(machine.getString("mode")).isEqualTo("DRAINING");
            assertThat(machine.getJsonArray("agents").getJsonObject(0).getString("id"))
                    .isEqualTo(id);

            assertThat(master.json("/moorage/v1/agents/" + id)
                            .getJsonObject("maintenance")
                            .getString("start"))
                    .isEqualTo("2030-01-01T00:00:00Z");
            assertThat(framework
                            .await(SchedulerEvent.Offers.class)
                            .offers()
                            .getFirst()
                            .unavailability())
                    .isPresent();

            // when
            var down = post(master, "/down", "{\"machines\": [{\"hostname\": \"host1\"}]}");

            // then
            assertThat(down.statusCode()).as(down.body()).isEqualTo(200);
            assertThat(agent.await(ToAgent.Drain.class).config()).isPresent();
            assertThat(agent.await(ToAgent.Refused.class).fatal()).isFalse();
            assertThat(master.json("/moorage/v1/agents/" + id).getString("whyNotOffered"))
                    .contains("is down for maintenance. Run 'moor maintenance up");
        }

        // when
        try (var master = RunningMaster.start(data, Map.of())) {
            // then
            assertThat(master.json("/moorage/v1/agents/" + id).getString("standing"))
                    .isEqualTo("DOWN");
            assertThat(post(master, "/up", "{\"machines\": [{\"hostname\": \"host1\"}]}")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(master.json(MAINTENANCE + "/schedule")
                            .getJsonArray("windows")
                            .isEmpty())
                    .isTrue();
        }
    }

    /** Runs one task, and leaves when it is asked to. */
    private static Batch leaving(Delivery delivery) {
        return switch (delivery.event()) {
            case SchedulerEvent.Offers offers -> TestFramework.launch(offers, "t1", Resources.of(1, 64, 0));
            case SchedulerEvent.Update update -> TestFramework.acknowledge(update);
            case SchedulerEvent.InverseOffers asked ->
                Batch.of(new SchedulerCall.AcceptInverseOffers(
                        asked.inverseOffers().stream().map(InverseOffer::id).toList(),
                        new Filters(Duration.ofHours(1))));
            default -> Batch.NOTHING;
        };
    }

    @Test
    void shouldAskFrameworksToLeaveAndShowWhatTheySay() throws IOException {
        // given
        var framework = new TestFramework("web").answering(MaintenanceRoutesTest::leaving);
        try (var master = RunningMaster.start(data, Map.of("web", framework));
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            framework.awaitUpdate("t1", TaskState.TASK_RUNNING);

            // when
            assertThat(put(master, WINDOW.formatted("host1")).statusCode()).isEqualTo(200);

            // then
            var asked = framework
                    .await(SchedulerEvent.InverseOffers.class)
                    .inverseOffers()
                    .getFirst();
            assertThat(asked.agentId()).isEqualTo(agent.agentId.orElseThrow());
            assertThat(asked.unavailability().start()).isEqualTo(Instant.parse("2030-01-01T00:00:00Z"));
            Await.eventually("the answer is shown", () -> inverseOffer(master).containsValue("ACCEPT"));
            assertThat(inverseOffer(master))
                    .containsEntry("frameworkId", asked.frameworkId().value())
                    .containsEntry("framework", "web")
                    .containsEntry("tasks", 1)
                    .containsKey("at");
        }
    }

    private static Map<String, Object> inverseOffer(RunningMaster master) {
        return master.json(MAINTENANCE + "/status")
                .getJsonArray("machines")
                .getJsonObject(0)
                .getJsonArray("agents")
                .getJsonObject(0)
                .getJsonArray("inverseOffers")
                .getJsonObject(0)
                .getMap();
    }

    @Test
    void shouldSayWhatIsWrong() throws IOException {
        // given
        try (var master = RunningMaster.start(data, Map.of())) {
            // when, then
            refused(put(master, "{\"windows\": 1}"), "'windows' must be a list of objects.");
            refused(put(master, WINDOW.formatted("")), "A machine must have a hostname, an IP address or both");
            refused(put(master, WINDOW.formatted("h\"}, {\"hostname\": \"H")), "is listed more than once");
            refused(put(master, WINDOW.replace("+01:00", "")), "'start' must be a timestamp such as");
            refused(put(master, WINDOW.replace("90", "-90")), "The duration must not be negative");
            refused(put(master, WINDOW.replace("90", "\"1h\"")), "'durationSeconds' must be a number of seconds.");
            refused(put(master, WINDOW.replace("hostname", "host")), "Unknown field 'host'");
            refused(
                    put(master, WINDOW.replace("{\"hostname\": \"%s\"}", "")),
                    "A maintenance window must list at least one machine");
            refused(put(master, WINDOW.replace("hostname", "ip")), "is not an IP address");
            refused(post(master, "/down", "{\"machines\": []}"), "'machines' must list at least one machine.");
            refused(post(master, "/down", "{\"machines\": [{\"hostname\": \"h\"}]}"), "not scheduled for maintenance");
            refused(post(master, "/up", "{\"machines\": [{\"hostname\": \"h\"}]}"), "it is not down");
            assertThat(master.json(MAINTENANCE + "/status")
                            .getJsonArray("machines")
                            .isEmpty())
                    .isTrue();
        }
    }
}
