package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentInfo;
import io.moorage.api.PluginId;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.engine.command.tasks.BundleAccess;
import io.moorage.link.Capabilities;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The bundled frameworks send an image only to an agent that can run it. */
class RuntimePlacementTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final String CONTAINER = "'container':{'type':'DOCKER','docker':{'image':'app'}}";

    private final SimCluster cluster = new SimCluster(1, 2)
            .host(SERVICE, new ServiceSchedulerFactory())
            .host(CronWatch.CRON, new CronSchedulerFactory())
            .host(BatchWatch.BATCH, new BatchSchedulerFactory());

    @Test
    void shouldExplainMissingDockerAndLaunchWhenItStarts() {
        // given
        cluster.agents().forEach(agent -> agent.advertise(docker(false)));
        submitImages();
        post(
                CronWatch.CRON,
                "/v1/scheduler/iso8601",
                "{'name':'plain','command':'run','schedule':'R/2026-01-01T00:00:10Z/P1D'}");
        cluster.run(WAIT);
        assertThat(cluster.agents().stream().flatMap(agent -> agent.host().running().stream()))
                .singleElement()
                .matches(config -> config.task().container().isEmpty());
        assertThat(List.of(
                        get(SERVICE, "/v2/apps/web?embed=moorage.explain"),
                        get(CronWatch.CRON, "/v1/scheduler/job/image?embed=moorage.explain"),
                        get(BatchWatch.BATCH, "/moorage/v1/batch/sweep")))
                .allSatisfy(explanation -> assertThat(explanation).contains("has no Docker runtime"));

        // when
        cluster.agents().getLast().advertise(docker(true));
        cluster.run(WAIT);

        // then
        assertThat(imagesByAgent()).containsExactly(0L, 4L);
    }

    @Test
    void shouldSendImagesToAgentThatAdvertisesNothing() {
        // given
        cluster.agents().getFirst().advertise(docker(false));

        // when
        submitImages();
        cluster.run(WAIT);

        // then
        assertThat(imagesByAgent()).containsExactly(0L, 4L);
    }

    @Test
    void shouldServeAStoredImageOnlyToTheAgentThatRunsIt() {
        // given
        var image = "stored:sha256:" + "a".repeat(64);
        cluster.agents().subList(0, 2).forEach(agent -> agent.advertise(docker(false)));
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));
        post(
                BatchWatch.BATCH,
                "/moorage/v1/batch",
                "{'id':'sweep','command':'run','array':1,'cpus':0.1,'image':'" + image + "'}");
        cluster.run(WAIT);
        assertThat(get(BatchWatch.BATCH, "/moorage/v1/batch/sweep")).contains("no Docker runtime");

        // when
        cluster.agents().getFirst().advertise(docker(true));
        cluster.run(WAIT);

        // then
        assertThat(imagesByAgent()).containsExactly(1L, 0L);
        var agent = cluster.master().released().orElseThrow().agents().stream()
                .filter(one -> !one.tasks().isEmpty())
                .findAny()
                .orElseThrow();
        assertThat(BundleAccess.allowsImageUpload(cluster.master().released().orElseThrow(), agent.id(), Role.DEFAULT))
                .as("a task that is no build")
                .isFalse();
    }

    @Test
    void shouldSendAPythonEnvironmentOnlyToAnAgentThatCanInstallIt() {
        // given
        var lacking = new TreeSet<>(Capabilities.AGENT);
        lacking.remove(PythonEnvironment.CAPABILITY);
        var resources = Resources.of(4, 1024, 1024);
        cluster.addAgent(
                new AgentInfo("old", "10.0.0.9", 5051, resources, new TreeMap<>(), "0.4", Optional.empty(), lacking),
                SimHost::asCommandSays);
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));

        // when
        post(
                BatchWatch.BATCH,
                "/moorage/v1/batch",
                "{'id':'sweep','command':'run','array':3,'cpus':0.1,'python':{},'constraints':[['hostname','UNIQUE']]}");
        cluster.run(WAIT);

        // then
        assertThat(cluster.agents())
                .extracting(agent -> agent.host().running().size())
                .containsExactly(1, 1, 0);
        assertThat(cluster.agents().getFirst().host().running())
                .allSatisfy(config -> assertThat(config.environment().get("PATH"))
                        .startsWith(config.environment().get(PythonEnvironment.VARIABLE) + "/bin:"));
        assertThat(get(BatchWatch.BATCH, "/moorage/v1/batch/sweep")).contains("cannot install Python environments");
    }

    @Test
    void shouldSendAnEnvironmentOnlyToAgentsThatSeparateIt() {
        // given
        var lacking = new TreeSet<>(Capabilities.AGENT);
        lacking.remove(Capabilities.ENVIRONMENTS);
        var resources = Resources.of(4, 1024, 1024);
        cluster.addAgent(
                new AgentInfo("old", "10.0.0.9", 5051, resources, new TreeMap<>(), "0.5", Optional.empty(), lacking),
                SimHost::asCommandSays);
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));

        // when
        post(
                SERVICE,
                "/v2/apps",
                "{'id':'web','role':'env.shop.staging','cmd':'run','cpus':0.1,'instances':3,'constraints':[['hostname','UNIQUE']]}");
        cluster.run(WAIT);

        // then
        assertThat(cluster.agents())
                .extracting(agent -> agent.host().running().size())
                .containsExactly(1, 1, 0);
    }

    private void submitImages() {
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));
        post(
                SERVICE,
                "/v2/apps",
                "{'id':'web','cmd':'run','cpus':0.1,'instances':2,'constraints':[['hostname','GROUP_BY']]," + CONTAINER
                        + "}");
        post(
                CronWatch.CRON,
                "/v1/scheduler/iso8601",
                "{'name':'image','command':'run','schedule':'R/2026-01-01T00:00:10Z/P1D','container':{'type':'DOCKER','image':'app'}}");
        post(
                BatchWatch.BATCH,
                "/moorage/v1/batch",
                "{'id':'sweep','command':'run','array':1,'cpus':0.1," + CONTAINER + "}");
    }

    private List<Long> imagesByAgent() {
        return cluster.agents().stream()
                .map(agent -> agent.host().running().stream()
                        .filter(config -> config.task().container().isPresent())
                        .count())
                .toList();
    }

    private void post(PluginId plugin, String path, String json) {
        var response = Http.send(cluster, plugin, "POST", path, json.replace('\'', '"'));
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 204);
    }

    private String get(PluginId plugin, String path) {
        return Http.send(cluster, plugin, "GET", path, "").body().toUtf8();
    }

    private static List<RuntimeStatus> docker(boolean available) {
        return List.of(new RuntimeStatus(RuntimeStatus.DOCKER, available, available ? "" : "No engine."));
    }
}
