package io.moorage.endtoend;

import static io.moorage.endtoend.Outages.AWAIT_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.endtoend.RunLog.Run;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A pool of a {@link MultiHostCluster} rents the machines of a {@link SpareCloud}, through a failover and an interruption. */
@Tag("full")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("scenarios")
class NodePoolTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MultiHostCluster cluster;
    private SpareCloud cloud;
    private ClusterApi api;
    private RunLog started;
    private RunLog finished;

    @BeforeEach
    void start() throws Exception {
        // The cloud has more hosts than the pool may use, so that a surplus machine would start.
        cluster = new MultiHostCluster(directory, 5);
        cloud = new SpareCloud(directory.resolve("cloud"), cluster);
        api = new ClusterApi(cluster);
        started = new RunLog(directory.resolve("started"));
        finished = new RunLog(directory.resolve("finished"));
        cluster.start();
    }

    @AfterEach
    void stop() throws Exception {
        try {
            // A master that still runs would replace the machines.
            cluster.masters().stream()
                    .map(cluster::server)
                    .filter(Objects::nonNull)
                    .forEach(MoorProcess::killHard);
            cloud.stop();
        } finally {
            cluster.stop();
        }
    }

    @Test
    @Timeout(900)
    void shouldGrowAndShrinkThroughAFailoverAndAnInterruption() throws Exception {
        createPool();
        assertThat(cloud.created()).isEmpty();
        var leader = api.leader();

        // The leader dies while machines boot, so their agents join under its successor.
        submitBatch();
        AWAIT_LONG.until("a machine is created", () -> !cloud.created().isEmpty());
        cluster.server(leader).killHard();
        AWAIT_LONG.until("three tasks run", () -> started.runs().size() >= 3);
        assertThat(cloud.created()).hasSize(3);

        var interrupted = cloud.running().getFirst();
        var victim = started.runs().stream()
                .filter(run -> run.address().equals(interrupted.path("address").asText()))
                .findFirst()
                .orElseThrow();
        cloud.interrupt(interrupted);
        AWAIT_LONG.until("a task runs on a new machine", () -> started.runs().size() >= 4);
        AWAIT_LONG.until(
                "the interrupted machine is terminated", () -> cloud.running().size() == 3);
        assertThat(cloud.running()).doesNotContain(interrupted);

        Files.createFile(directory.resolve("finish"));
        api.await(
                "/moorage/v1/batch/render",
                "succeeded",
                job -> job.path("state").asText().equals("succeeded"));
        AWAIT_LONG.until("no machine is left", () -> cloud.running().isEmpty());

        assertThat(finished.runs()).map(Run::key).containsExactlyInAnyOrder("0", "1", "2", "3", "4", "5");
        assertThat(started.repeats(victim::equals)).isEmpty();
        assertThat(cloud.created()).hasSize(4);
        cluster.operator().await("moor describe burst", "No machines");
        assertThat(cluster.operator().output("moor usage")).containsPattern("burst +" + MultiHostCluster.TEAM);
        assertNoMachineGotTheSecret();
        cluster.assertCleanLogs();
    }

    private void createPool() throws IOException {
        Files.writeString(cluster.operator().home().resolve("pool.json"), """
                {"kind": "pool", "id": "burst", "provider": "command", "settings": %s, "runtimes": ["process"],
                 "types": [{"name": "spot", "resources": {"cpus": 6, "mem": 1024, "disk": 1024}, "pricePerHour": 1, "interruptible": true}],
                 "min": 0, "max": 3, "idleSeconds": 5}""".formatted(cloud.settings()));
        cluster.operator().output("moor run pool.json");
    }

    /** Each task needs a whole machine, fits no permanent agent, and runs until the test lets it finish. */
    private void submitBatch() {
        var command = "%s; until [ -e %s ]; do sleep 0.5; done; %s"
                .formatted(
                        started.command("$MOORAGE_INDEX"),
                        directory.resolve("finish"),
                        finished.command("$MOORAGE_INDEX"));
        var job = Json.object()
                .put("id", "render")
                .put("array", 6)
                .put("cpus", 5)
                .put("mem", 32)
                .put("interruptible", true)
                .put("command", command);
        api.create("/moorage/v1/batch", job.toString());
    }

    private void assertNoMachineGotTheSecret() throws IOException {
        var secret = cluster.operator().home().resolve(".moor/cluster.secret");
        assertThat(cloud.filesWith(secret)).isEmpty();
        assertThat(cloud.created())
                .map(machine -> machine.at("/request/agentArguments").toString())
                .noneMatch(arguments -> arguments.contains("--cluster-secret"));
    }
}
