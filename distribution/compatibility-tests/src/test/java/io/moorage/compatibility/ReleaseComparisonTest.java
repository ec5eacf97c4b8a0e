package io.moorage.compatibility;

import static io.moorage.compatibility.ProcessCluster.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.ReleaseBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares a cluster of the previous release with one of this version, and uses each with the other's client. */
@Tag("gate")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleaseComparisonTest {
    @AutoClose
    private static ProcessCluster old;

    @AutoClose
    private static ProcessCluster current;

    private static Path release;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        release = ReleaseBuild.directory();
        old = new ProcessCluster(Files.createDirectory(home.resolve("old")));
        current = new ProcessCluster(Files.createDirectory(home.resolve("new")));
        old.startMasterAndAgent(release);
        current.startMasterAndAgent(CURRENT);
        for (var cluster : List.of(old, current)) {
            ProcessCluster.AWAIT.untilAsserted("the master is ready", () -> cluster.get("/moorage/v1/ready"));
        }
    }

    @Test
    void shouldServeTheClientOfTheRelease() throws Exception {
        runCommands(current, release);

        current.client(release, "rehearse", "--export", "old.jsonl.gz");
        assertThat(current.client(CURRENT, "rehearse", "--from", "old.jsonl.gz", "--agents", "+1"))
                .contains("CHANGED");
    }

    @Test
    void shouldUseTheClusterOfTheRelease() throws Exception {
        runCommands(old, CURRENT);
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void shouldGiveTasksWhatTheReleaseGivesThem() throws Exception {
        TaskComparison.assertSame(old, current);
    }

    /** Runs last, because it stops the agents, so that none of its definitions starts. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldAcceptAndReturnWhatTheReleaseDoes() throws Exception {
        old.stopAgent();
        current.stopAgent();
        // The changelog's step for definitions that request a resource that no agent has.
        current.client(CURRENT, "resource", "set", "licenses", "1");

        AnswerComparison.assertSame(old, current);
    }

    private static void runCommands(ProcessCluster cluster, Path client) throws Exception {
        var home = cluster.home();
        Files.writeString(home.resolve("web.json"), """
                {"id": "web", "cmd": "echo serving; echo 42 > answer; exec sleep 3600", "cpus": 0.1, "mem": 16,
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""");
        Files.writeString(home.resolve("nightly.json"), """
                {"name": "nightly", "command": "true", "schedule": "R/2100-01-01T00:00:00Z/P1D"}""");
        Files.writeString(home.resolve("sweep.json"), """
                {"id": "sweep", "command": "echo index $MOORAGE_INDEX", "array": 2, "cpus": 0.1, "mem": 16}""");

        assertThat(cluster.client(client, "run", "web.json")).contains("/web");
        assertThat(cluster.client(client, "run", "nightly.json")).contains("nightly");
        assertThat(cluster.client(client, "run", "sweep.json")).contains("sweep");
        // The master composes the output of this version's client, so it must be upgraded first.
        if (client.equals(CURRENT)) {
            assertThatThrownBy(() -> cluster.client(client, "ps")).hasMessageContaining("Upgrade the masters first");
        } else {
            assertThat(cluster.client(client, "ps")).contains("/web", "nightly");
            assertThat(cluster.client(client, "describe", "web")).contains("/web");
        }
        assertThat(cluster.client(client, "agents")).contains("localhost");
        assertThat(cluster.client(client, "logs", "web")).contains("serving");
        assertThat(cluster.client(client, "exec", "web", "--", "cat", "answer")).contains("42");
        assertThat(cluster.client(client, "batch", "run", "--cpus", "0.1", "--", "expr", "6", "*", "111"))
                .contains("666");
        var data = new byte[700_000];
        new Random(1).nextBytes(data);
        var project = Files.createDirectories(home.resolve("project"));
        Files.write(project.resolve("data"), data);
        cluster.client(client, "batch run --cpus 0.1 --workdir project --output copy -- cp data copy".split(" ", -1));
        assertThat(project.resolve("copy")).hasBinaryContent(data);
        cluster.client(client, "scale", "web", "2");
        assertThat(cluster.get("/v2/apps/web").at("/app/instances").asInt()).isEqualTo(2);
        cluster.client(client, "rm", "web");
        assertThat(cluster.request("GET", "/v2/apps/web", "").statusCode()).isEqualTo(404);
        assertThat(cluster.keptVolumes("/web")).isNotEmpty();
    }
}
