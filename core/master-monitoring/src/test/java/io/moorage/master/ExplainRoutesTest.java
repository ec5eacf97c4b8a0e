package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Why a scheduler gets no offer, over the master's port. */
class ExplainRoutesTest {
    private static final String ROOT = "/moorage/v1/explain";

    @TempDir
    private Path data;

    @Test
    void shouldSayWhatWouldHaveToChangeAndOfferOnceItIs() throws IOException {
        // given
        var framework = new TestFramework("web").in(new Role("eng"));
        try (var master = RunningMaster.start(data, Map.of("web", framework))) {
            master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/quota/eng"))
                    .PUT(HttpRequest.BodyPublishers.ofString("{\"limits\": {\"cpus\": 0, \"mem\": 0}}")));
            var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0));
            var id = framework
                    .await(SchedulerEvent.Subscribed.class)
                    .frameworkId()
                    .value();

            // when
            Await.eventually(
                    "the agent is there",
                    () -> master.state().getJsonArray("agents").size() == 1);
            var refusal = only(master.json(ROOT + "/frameworks/" + id + "?cpus=2&mem=512"));

            // then
            assertThat(refusal.getString("rule")).isEqualTo("quota-limit");
            var example = refusal.getJsonArray("examples").getJsonObject(0);
            assertThat(example.getString("sentence")).contains("role 'eng' is limited to 0 cpus");
            assertThat(example.getJsonArray("advice").getJsonObject(0))
                    .isEqualTo(
                            new JsonObject(
                                    "{\"action\":\"raise-limit\",\"role\":\"eng\",\"resource\":\"cpus\",\"by\":2.0,\"sentence\":\"raise the limit of role 'eng' by 2 cpus\"}"));

            // when
            master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/quota/eng"))
                    .PUT(HttpRequest.BodyPublishers.ofString("{\"limits\": {\"cpus\": 2, \"mem\": 512}}")));

            // then
            var offers = framework.await(SchedulerEvent.Offers.class).offers();
            assertThat(offers.getFirst().resources()).isEqualTo(Resources.of(2, 512, 0));
            assertThat(only(master.json(ROOT + "/roles/eng")).getInteger("count"))
                    .isEqualTo(1);
            agent.close();
        }
    }

    @Test
    void shouldSayWhetherAnAgentIsLargeEnoughForATask() throws IOException {
        try (var master = RunningMaster.start(data, Map.of())) {
            // given
            var agent = FakeAgent.registered(master.port(), "host1", Resources.of(8, 1024, 0));
            Await.eventually(
                    "it fits", () -> !master.json(ROOT + "/fit?cpus=8&mem=1024").containsKey("cause"));

            // when, then
            assertThat(master.json(ROOT + "/fit?cpus=9").getString("cause"))
                    .isEqualTo("One instance needs 9 cpus, agent host1 has 8 cpus.");
            assertThat(master.json(ROOT + "/fit?cpus=9&now=true").getString("cause"))
                    .contains("currently has only 8 cpus");
            assertThat(master.json(ROOT + "/fit?resource.fpgas=1").getString("cause"))
                    .contains("has 0 fpgas");
            assertThat(master.json(ROOT + "/fit?cpus=1&role=eng&accepts=eng").getString("cause"))
                    .as("only resources that are reserved for the role")
                    .contains("has 0 cpus");
            agent.close();
        }
    }

    private static JsonObject only(JsonObject explanation) {
        var refusals = explanation.getJsonArray("claimants").getJsonObject(0).getJsonArray("refusals");
        assertThat(refusals).hasSize(1);
        return refusals.getJsonObject(0);
    }

    @Test
    void shouldSayWhatIsNotThere() throws IOException {
        // given
        try (var master = RunningMaster.start(data, Map.of())) {
            // when, then
            assertThat(master.get(ROOT + "/frameworks/none").statusCode()).isEqualTo(404);
            assertThat(master.json(ROOT + "/frameworks/none").getString("message"))
                    .contains("Framework 'none' has not subscribed");
            assertThat(master.json(ROOT + "/roles/eng/web").getString("message"))
                    .contains("Role 'eng/web' is not in use");
            assertThat(master.get(ROOT + "/roles/eng?cpus=many").statusCode()).isEqualTo(400);
        }
    }
}
