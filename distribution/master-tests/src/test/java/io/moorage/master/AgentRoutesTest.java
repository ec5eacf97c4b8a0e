package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.link.ToAgent;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators decide of agents, over the master's port. */
class AgentRoutesTest {
    private static final String AGENTS = "/moorage/v1/agents";

    @TempDir
    private Path data;

    private static HttpResponse<String> post(RunningMaster master, String path, String body) {
        return master.send(
                HttpRequest.newBuilder(master.uri(AGENTS + path)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private static String id(FakeAgent agent) {
        return agent.agentId.orElseThrow().value();
    }

    private static JsonObject agent(RunningMaster master, FakeAgent agent) {
        return master.json(AGENTS + "/" + id(agent));
    }

    private static void refused(HttpResponse<String> answer, int status, String sentence) {
        assertThat(answer.body()).contains(sentence);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @Test
    void shouldDeactivateAndReactivateAnAgent() throws IOException {
        // given
        var framework = new TestFramework("web");
        try (var master = RunningMaster.start(data, Map.of("web", framework));
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            framework.await(SchedulerEvent.Offers.class);

            // when
            assertThat(post(master, "/" + id(agent) + "/deactivate", "").statusCode())
                    .isEqualTo(200);

            // then
            framework.await(SchedulerEvent.Rescind.class);
            assertThat(agent(master, agent).getString("deactivatedAt")).isNotEmpty();
            assertThat(agent(master, agent).getString("whyNotOffered")).contains("is deactivated");

            // when
            assertThat(post(master, "/" + id(agent) + "/reactivate", "").statusCode())
                    .isEqualTo(200);

            // then
            framework.await(SchedulerEvent.Offers.class);
            assertThat(agent(master, agent).containsKey("whyNotOffered")).isFalse();
        }
    }

    @Test
    void shouldDrainAnAgentAndKeepThatThroughARestart() throws IOException {
        // given
        String id;
        try (var master = RunningMaster.start(data, Map.of());
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            id = id(agent);

            // when
            var answer = post(master, "/" + id + "/drain", "{\"maxGracePeriodSeconds\": 2.5}");

            // then
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(answer.headers().firstValue("x-moor-sequence")).isPresent();
            assertThat(agent.await(ToAgent.Drain.class).config())
                    .contains(new DrainConfig(Optional.of(Duration.ofMillis(2_500)), false));
        }

        // when
        try (var master = RunningMaster.start(data, Map.of())) {
            // then
            var drain = master.json(AGENTS + "/" + id).getJsonObject("drain");
            assertThat(drain.getString("state")).isEqualTo("DRAINED");
            assertThat(drain.getDouble("maxGracePeriodSeconds")).isEqualTo(2.5);
            assertThat(drain.getBoolean("markGone")).isFalse();
        }
    }

    @Test
    void shouldSayWhomTheDrainingOfAnAgentWaitsFor() throws IOException {
        // given
        try (var master = RunningMaster.start(data, Map.of());
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0));
                var framework = MesosFramework.subscribe(master.port(), Encoding.JSON, """
                        {"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "root", "name": "slow", "roles": ["a"],
                            "capabilities": [{"type": "MULTI_ROLE"}]}}}""")) {
            var owner = framework.awaitId();
            var call = """
                    {"type": "ACCEPT", "framework_id": {"value": "%s"}, "accept": {"offer_ids": [{"value": "%s"}],
                        "operations": [{"type": "LAUNCH", "launch": {"task_infos": [{"name": "t", "task_id": {"value": "t"},
                            "agent_id": {"value": "%s"}, "command": {"value": "sleep 9"},
                            "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1}}]}]}}]}}""";
            framework.call(call.formatted(owner, MesosFramework.value(framework.awaitOffer(), "id"), id(agent)));
            framework.acknowledge(owner, framework.awaitStatus("TASK_RUNNING"));

            // when
            post(master, "/" + id(agent) + "/drain", "");

            // then
            assertThat(waitsFor(master, agent))
                    .isEqualTo("framework '%s', whose task 't' has not terminated".formatted(owner));

            // when
            agent.update(new TaskId("t"), TaskState.TASK_KILLED);
            var killed = framework.awaitStatus("TASK_KILLED");

            // then
            assertThat(waitsFor(master, agent))
                    .isEqualTo("framework '%s' to acknowledge the terminal status of task 't'".formatted(owner));

            // when
            framework.acknowledge(owner, killed);

            // then
            Await.eventually(
                    "drained",
                    () -> agent(master, agent)
                                    .getJsonObject("drain")
                                    .getString("state")
                                    .equals("DRAINED")
                            && waitsFor(master, agent) == null);
        }
    }

    private static String waitsFor(RunningMaster master, FakeAgent agent) {
        return agent(master, agent).getJsonObject("drain").getString("waitsFor");
    }

    @Test
    void shouldMarkAnAgentGone() throws IOException {
        // given
        try (var master = RunningMaster.start(data, Map.of());
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            // when
            assertThat(post(master, "/" + id(agent) + "/gone", "").statusCode()).isEqualTo(200);

            // then
            assertThat(agent.await(ToAgent.MarkedGone.class).sentence()).contains("permanently");
            assertThat(agent(master, agent).getString("standing")).isEqualTo("GONE");
            refused(post(master, "/" + id(agent) + "/drain", ""), 409, "it was marked gone at");
        }
    }

    @Test
    void shouldReserveAndMakeAVolumeAndShowThem() throws IOException {
        // given
        var reservation = "\"reservations\": [{\"type\": \"DYNAMIC\", \"role\": \"eng\"}]";
        var disk = "{\"name\": \"disk\", \"type\": \"SCALAR\", \"scalar\": {\"value\": %d}, " + reservation + "%s}";
        var volume = disk.formatted(
                40, ", \"disk\": {\"persistence\": {\"id\": \"v1\"}, \"volume\": {\"container_path\": \"data\"}}");
        try (var master = RunningMaster.start(data, Map.of());
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 100))) {
            var path = "/" + id(agent);

            // when
            var reserved = post(master, path + "/reserve", "{\"resources\": [%s]}".formatted(disk.formatted(60, "")));
            var created = post(master, path + "/volumes/create", "{\"volumes\": [%s]}".formatted(volume));

            // then
            assertThat(reserved.statusCode()).as(reserved.body()).isEqualTo(200);
            assertThat(created.statusCode()).as(created.body()).isEqualTo(200);
            assertThat(agent.await(ToAgent.Converted.class).converted().units(Resources.DISK))
                    .isZero();
            var kinds = agent(master, agent).getJsonArray("resourcesByKind");
            assertThat(kinds).hasSize(2);
            assertThat(kinds.encode()).contains("\"id\":\"v1\"");

            // when
            var grown = post(master, path + "/volumes/grow", "{\"volume\": %s, \"addition\": 15}".formatted(volume));
            var larger = volume.replace("40", "55");
            var shrunk =
                    post(master, path + "/volumes/shrink", "{\"volume\": %s, \"subtraction\": 15}".formatted(larger));

            // then
            assertThat(grown.statusCode()).as(grown.body()).isEqualTo(200);
            assertThat(shrunk.statusCode()).as(shrunk.body()).isEqualTo(200);
            refused(
                    post(master, path + "/volumes/grow", "{\"volume\": %s, \"addition\": 0}".formatted(volume)),
                    400,
                    "'addition' must be a positive number of MiB.");
            refused(post(master, path + "/volumes/shrink", "{\"subtraction\": 1}"), 400, "'volume' must be a disk");
            refused(
                    post(master, path + "/volumes/grow", "{\"volume\": %s, \"addition\": 500}".formatted(volume)),
                    400,
                    "Cannot grow");

            // when
            var destroyed = post(master, path + "/volumes/destroy", "{\"volumes\": [%s]}".formatted(volume));
            var unreserved =
                    post(master, path + "/unreserve", "{\"resources\": [%s]}".formatted(disk.formatted(60, "")));

            // then
            assertThat(destroyed.statusCode()).as(destroyed.body()).isEqualTo(200);
            assertThat(unreserved.statusCode()).as(unreserved.body()).isEqualTo(200);
            assertThat(agent(master, agent).containsKey("resourcesByKind")).isFalse();
            refused(
                    post(master, path + "/reserve", "{\"resources\": {}}"),
                    400,
                    "'resources' must be a list of resources");
            refused(post(master, path + "/reserve", "{\"resources\": [{}]}"), 400, "expected a 'name'");
            refused(
                    post(master, path + "/reserve", "{\"resources\": [%s]}".formatted(disk.formatted(600, ""))),
                    400,
                    "Cannot reserve: the operation requires disk:600");
        }
    }

    @Test
    void shouldSayWhatIsWrong() throws IOException {
        // given
        try (var master = RunningMaster.start(data, Map.of());
                var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0))) {
            var path = "/" + id(agent);

            // when, then
            refused(post(master, "/nobody/drain", ""), 404, "Cannot drain agent 'nobody': no such agent.");
            refused(post(master, path + "/reactivate", ""), 409, "it is not deactivated");
            refused(post(master, path + "/drain", "{\"markGone\": 1}"), 400, "'markGone' must be true or false.");
            refused(
                    post(master, path + "/drain", "{\"maxGracePeriodSeconds\": \"5m\"}"),
                    400,
                    "'maxGracePeriodSeconds' must be a number of seconds.");
            refused(
                    post(master, path + "/drain", "{\"maxGracePeriodSeconds\": -1}"),
                    400,
                    "The grace period must be between 0 s and 365 days");
            refused(post(master, path + "/drain", "{\"grace\": 1}"), 400, "Unknown field 'grace' in the request body");
            assertThat(master.get(AGENTS + "/nobody").statusCode()).isEqualTo(404);
            assertThat(master.json(AGENTS).getJsonArray("agents")).hasSize(1);
            assertThat(agent(master, agent).containsKey("drain")).isFalse();
        }
    }
}
