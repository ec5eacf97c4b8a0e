package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.SharedDirectory;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Services with containers, on the production master and agent engines. */
class NativePodTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final String POD = FormatScenario.definition("p", """
            'env':{'A':'x'},'volumes':{'data':{'shared':'data'}},'containers':{
              'prepare':{'kind':'init','command':'prepare','timeout':'1m'},
              'web':{'command':'serve','port':80,'health':'none','routes':'a.test','env':{'B':'y'}},
              'log':{'kind':'sidecar','command':'ship'}}""");

    private final SimulatedCluster cluster = SimulatedCluster.hosting(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void createPod() {
        cluster.addAgent("a");
        cluster.settle();
        assertThat(cluster.put(FormatScenario.KIND, POD).status()).isEqualTo(201);
        cluster.advance(SOON);
    }

    @Test
    void shouldGiveContainersTheServicesFieldsAsDefaults() {
        exit("prepare", 0);

        assertThat(task("web").info().command().environment())
                .containsEntry("A", "x")
                .containsEntry("B", "y")
                .containsKey("PORT");
        assertThat(task("log").info().command().environment())
                .containsEntry("A", "x")
                .doesNotContainKeys("B", "PORT");
        assertThat(task("log").info().sharedDirectories()).containsExactly(new SharedDirectory("volume-data", "data"));
        assertThat(cluster.get("/v2/discovery/apps/p").json().at("/ports/0/backends"))
                .hasSize(1);
    }

    @Test
    void shouldFailAnInitContainerThatExceedsItsTimeLimit() {
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.get("/v2/pods/p::status")
                        .json()
                        .at("/terminationHistory/0/message")
                        .asText())
                .contains(".prepare.");
    }

    @Test
    void shouldRejectADockerOptionWithWhichAContainerCannotStart() {
        var answer = cluster.put(
                FormatScenario.KIND,
                FormatScenario.definition(
                        "q",
                        "'containers':{'web':{'image':'a'},'log':{'image':{'name':'b','options':'shm-size=much'}}}"));

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.json().at("/details/0/path").asText()).isEqualTo("/containers/log/image/options/0");
    }

    @Test
    void shouldAskForAValidNameOfASharedDirectory() {
        var answer = cluster.put(
                FormatScenario.KIND,
                FormatScenario.definition("q", "'containers':{'db':{'image':'a','volumes':{'/db':{'shared':'a/b'}}}}"));

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.json().at("/details/0/errors/0").asText()).contains("Needs a name in 'shared'");
    }

    @Test
    void shouldRestartAFailedSidecarAlone() {
        exit("prepare", 0);
        var web = task("web").info().taskId();

        exit("log", 1);

        assertThat(cluster.tasks()).extracting(RunningTask::name).containsExactlyInAnyOrder("web", "log");
        assertThat(task("web").info().taskId()).isEqualTo(web);
    }

    @Test
    void shouldSurviveAFailoverAndBeScaledThroughMarathonsRoutes() {
        exit("prepare", 0);
        cluster.restartMaster();
        cluster.advance(SOON);
        assertThat(cluster.put(FormatScenario.KIND, POD).json().get("changed").asBoolean())
                .isFalse();

        var shown = (ObjectNode) cluster.get("/v2/pods/p").json();
        shown.withObjectProperty("scaling").put("instances", 2);
        assertThat(cluster.put("/v2/pods/p", shown.toString()).status()).isEqualTo(200);
        assertThat(cluster.put("/v2/pods/p?force=true", shown.toString().replace("serve", "other"))
                        .status())
                .isEqualTo(409);

        assertThat(cluster.get(FormatScenario.KIND + "/p?view=definition")
                        .json()
                        .at("/definition/instances")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void shouldAddAndRemoveContainersInRollingUpdates() {
        var plain = FormatScenario.definition("q", "'command':'one','port':80,'health':'none','routes':'q.test'");
        var withSidecar = FormatScenario.definition(
                "q",
                "'containers':{'main':{'command':'two','port':80,'health':'none','routes':'q.test'},'side':{'kind':'sidecar','command':'three'}}");
        cluster.delete("/v2/pods/p?force=true");
        cluster.put(FormatScenario.KIND, plain);
        cluster.advance(SOON);

        for (var next : List.of(withSidecar, plain)) {
            assertThat(cluster.put(FormatScenario.KIND, next).status()).isEqualTo(200);
            for (int second = 0; second < 60; second++) {
                cluster.advance(Duration.ofSeconds(1));
                assertThat(cluster.get("/v2/discovery/apps/q").json().at("/ports/0/backends"))
                        .isNotEmpty();
                assertThat(Stream.of(
                                        "/v2/apps?embed=apps.tasks&embed=moorage.explain",
                                        "/v2/pods/::status",
                                        "/v2/status/q")
                                .map(path -> cluster.get(path).status()))
                        .containsOnly(200);
                var kind = next.equals(plain) ? "service" : "pod";
                assertThat(cluster.get("/moorage/v1/workloads/%s/q?view=table&table=Instances".formatted(kind))
                                .status())
                        .isEqualTo(200);
            }
            assertThat(cluster.tasks()).hasSize(next.equals(plain) ? 1 : 2);
        }
    }

    private void exit(String name, int code) {
        cluster.exit(task(name), code);
        cluster.advance(SOON);
    }

    private RunningTask task(String name) {
        return cluster.tasks().stream()
                .filter(task -> task.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
