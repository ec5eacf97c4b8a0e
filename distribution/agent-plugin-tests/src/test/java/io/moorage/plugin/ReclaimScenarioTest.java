package io.moorage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.workload.launch.Evictions;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service requests nearly all of an agent and uses none of it. A revocable job runs on what is reclaimed. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
class ReclaimScenarioTest {
    /** Holds memory until it is killed, because nothing reads the pipe. */
    private static final String HOLD = "dd if=/dev/zero bs=%dM count=1 | sleep 600";

    private LocalCluster cluster;
    private Path files;

    /** An estimator that claims more than tasks request. */
    public static final class Greedy implements ResourceEstimator {
        @Override
        public String name() {
            return "greedy";
        }

        @Override
        public Resources estimate(HostSample sample) {
            return Resources.of(1, 0, 0);
        }
    }

    @BeforeEach
    void start() throws IOException {
        cluster = new LocalCluster();
        files = cluster.home();
        cluster.startMasterAndAgent(
                "--runtime", "process", "--resources", "cpus:2;mem:512", "--set", "reclaim.warm-up=2s");
        cluster.services().create("""
                {"id": "web", "cpus": 1.8, "mem": 450, "cmd": "until test -e %s/grow; do sleep 1; done; %s"}
                """.formatted(files, HOLD.formatted(400)));
        var script = "cd %s; test -e started && exit; trap 'exit 0' TERM; touch started; %s & wait"
                .formatted(files, HOLD.formatted(200));
        cluster.services().awaitRunning("web", 1);
        cluster.api().post("/moorage/v1/batch", """
                {"id": "job", "array": 1, "revocable": true, "cpus": 1, "mem": 250, "command": "%s"}
                """.formatted(script));
        cluster.await("the job runs beside the service", () -> Files.exists(files.resolve("started")));
        var seen = Instant.now();
        cluster.await("an eviction would count", () -> Evictions.counts(seen, Instant.now()));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void shouldEvictWithoutAMasterWhenTheServiceGrowsAndFinishTheJobLater() throws Exception {
        var service = cluster.services().awaitRunning("web", 1);
        cluster.master().killHard();
        cluster.agent().killHard();
        cluster.agent().startAgain();
        cluster.await("the agent has recovered", () -> agentLog().split("Reclaim is on", -1).length == 3);
        assertThat(agentLog()).doesNotContain("Evicting");

        Files.createFile(files.resolve("grow"));
        cluster.await("the job is evicted", () -> agentLog().contains("The agent is short of memory."));

        cluster.master().startAgain();
        cluster.await("the eviction is reported", () -> cluster.ready() && evicted());
        assertThat(cluster.services().awaitRunning("web", 1)).isEqualTo(service);
        cluster.api().delete("/v2/apps/web?force=true");
        cluster.await("the job has finished", () -> job().path("state").asText().equals("succeeded"));
    }

    @Test
    void shouldTurnReclaimOffForAFaultyEstimatorUntilItIsReloaded() throws Exception {
        plugin("install", greedyZip().toString());
        cluster.api().delete("/v2/apps/web?force=true");
        cluster.await(
                "the plugin is unhealthy",
                () -> plugins().findValuesAsText("state").contains("UNHEALTHY"));
        cluster.await("reclaim is off", () -> reclaim().path("reason").asText().contains("estimator 'greedy'"));
        assertThat(agentLog()).contains("Reclaim is off: estimator 'greedy' returned an invalid result");
        var doctor = new MoorProcess(cluster.home(), "doctor", "doctor", "--master", cluster.address());
        assertThat(doctor.exitCode()).isOne();
        assertThat(doctor.output()).containsPattern("warn reclaim +off on .*moor plugin restart greedy");
        assertThat(evicted()).as("The job fits the free resources").isFalse();

        cluster.services().create("{\"id\": \"next\", \"cpus\": 1.8, \"mem\": 32, \"cmd\": \"sleep 600\"}");
        cluster.services().awaitRunning("next", 1);
        cluster.await("the agent itself evicts the job", this::evicted);

        plugin("restart", "greedy");
        cluster.await("the job has finished", () -> job().path("state").asText().equals("succeeded"));
        assertThat(reclaim().at("/reclaimed/cpus").asDouble()).isOne();
        plugin("remove", "greedy");
        plugin("restart", "reclaim", "--set", "margin=0");
        cluster.await(
                "the shipped estimator is back",
                () -> reclaim().at("/reclaimed/cpus").asDouble() > 1.5
                        && plugins().isEmpty());
    }

    private void plugin(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("plugin"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", cluster.agentData().toString()));
        cluster.run(command.toArray(String[]::new));
    }

    private Path greedyZip() throws IOException {
        var file = files.resolve("greedy.zip");
        var compiled = Greedy.class.getName().replace('.', '/') + ".class";
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("plugin.properties"), "plugin.id=greedy\nplugin.version=1");
            Files.writeString(
                    Files.createDirectories(zip.getPath("classes/META-INF")).resolve("extensions.idx"),
                    Greedy.class.getName());
            Files.createDirectories(zip.getPath("classes", compiled).getParent());
            Files.copy(Path.of("target/test-classes", compiled), zip.getPath("classes", compiled));
        }
        return file;
    }

    private boolean evicted() {
        return job().path("evictions").asInt() > 0;
    }

    private String agentLog() {
        return cluster.agent().output();
    }

    private JsonNode job() {
        return cluster.api().get("/moorage/v1/batch/job");
    }

    private JsonNode plugins() {
        return cluster.api().get("/moorage/v1/plugins").path("agent_plugins");
    }

    private JsonNode reclaim() {
        return cluster.api().get("/moorage/v1/state").at("/agents/0/reclaim");
    }
}
