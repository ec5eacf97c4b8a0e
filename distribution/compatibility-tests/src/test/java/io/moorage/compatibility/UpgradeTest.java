package io.moorage.compatibility;

import static io.moorage.compatibility.ProcessCluster.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.keeper.KeeperClient;
import io.moorage.agent.keeper.KeeperListener;
import io.moorage.agent.keeper.KeeperTask;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.RuntimeStatus;
import io.moorage.link.Capabilities;
import io.moorage.testing.ReleaseBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the processes of a running cluster, one at a time, between the previous release and this version. */
@Tag("full")
@Tag("upgrade")
class UpgradeTest {
    private static final String MASTERS = "/moorage/v1/masters";

    private static Path release;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @BeforeAll
    static void build() throws Exception {
        release = ReleaseBuild.directory();
    }

    @Test
    void shouldKeepTasksWhenTheMasterAndThenTheAgentAreUpgraded() throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            start(cluster, release);
            var keeper = cluster.keeper().orElseThrow();

            cluster.restartMaster(CURRENT);
            assertTasksSurviveAndNewOnesStart(cluster, "new-master", 3);
            assertThat(capabilities(cluster, "/masters", "/masters/0")).containsAll(Capabilities.MASTER);

            cluster.restartAgent(CURRENT);
            assertTasksSurviveAndNewOnesStart(cluster, "new-agent", 6);
            assertThat(capabilities(cluster, "/state", "/agents/0")).containsAll(ofEveryAgent());
            assertThat(cluster.keeper()).contains(keeper);
            try (var client =
                    KeeperClient.connect(cluster.keeperDirectory(), new IgnoredEvents(), Duration.ofMinutes(1))) {
                assertThat(client.capabilities()).isNotEmpty();
                assertThat(client.list()).hasSize(9);
            }

            cluster.send("DELETE", "/v2/apps/first", "");
            ProcessCluster.AWAIT.untilAsserted(
                    "all tasks are alive",
                    () -> assertThat(cluster.pids())
                            .filteredOn(UpgradeTest::isAlive)
                            .hasSize(8));
        }
    }

    @Test
    void shouldKeepTasksWhenTheMasterAndThenTheAgentAreRolledBack() throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            start(cluster, CURRENT);

            cluster.restartMaster(release);
            assertTasksSurviveAndNewOnesStart(cluster, "old-master", 3);

            cluster.restartAgent(release);
            assertTasksSurviveAndNewOnesStart(cluster, "old-agent", 6);
        }
    }

    @Test
    void shouldKeepSecretsVolumesPodsDeploymentsWorkflowsAndEngines() throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            var features = new FeatureWorkloads(cluster, home);
            features.installAgentPlugin(release);
            cluster.restartMaster(release);
            cluster.restartAgent(release);
            features.start();
            var before = features.views();

            cluster.restartMaster(CURRENT);
            cluster.restartAgent(CURRENT);

            ProcessCluster.AWAIT.untilAsserted(
                    "all workloads are recovered",
                    () -> assertThat(Trees.losses("", before, features.views())).isEmpty());
            assertThat(features.starts()).containsExactlyInAnyOrderElementsOf(FeatureWorkloads.STARTS);
            cluster.send("POST", "/v2/apps/shop/licensed/restart", "");
            cluster.send("POST", "/v2/apps/shop/db/restart", "");
            Files.createFile(home.resolve("starts.go"));
            ProcessCluster.AWAIT.untilAsserted(
                    "the changed workloads have started",
                    () -> assertThat(features.starts().stream().skip(FeatureWorkloads.STARTS.size()))
                            .containsExactlyInAnyOrder("licensed hunter2 seat-1", "db 2", "ship built"));
        }
    }

    @Test
    void shouldGrowTheReleasesSingleMasterAndThenReplaceIt() throws Exception {
        var masters =
                Stream.generate(ProcessCluster::freeMasterAddress).limit(4).toList();
        var first = masters.getFirst();
        try (var cluster = new ProcessCluster(home);
                var load = new WriteLoad(cluster, masters)) {
            cluster.restartMember(release, first);
            cluster.findLeader(first);
            cluster.restartAgent(CURRENT, first);
            cluster.runInEachFramework("first");
            cluster.restartMember(CURRENT, first);
            cluster.findLeader(first);
            var id = cluster.get(MASTERS).required("clusterId");

            for (var joining : masters.subList(1, 4)) {
                cluster.restartMember(CURRENT, joining, "--join", first);
            }
            for (var joining : masters.subList(1, 4)) {
                ProcessCluster.AWAIT.untilAsserted(
                        "the master asks to be added",
                        () -> assertThat(home.resolve(joining + ".log"))
                                .content()
                                .contains("moor masters add " + joining));
            }
            changeMasters(cluster, first, "add", masters.get(1) + "," + masters.get(2));
            cluster.findLeader(masters.get(2));
            assertTasksSurviveAndNewOnesStart(cluster, "grown", 3);

            // The agent is configured with only the master that dies.
            cluster.kill(first);
            var leader = cluster.findLeader(masters.get(1));
            assertThat(cluster.request(leader, "DELETE", MASTERS + "/" + leader, "")
                            .body())
                    .contains("lose its quorum");
            changeMasters(cluster, leader, "remove", first);
            changeMasters(cluster, leader, "add", masters.get(3));
            changeMasters(cluster, masters.get(3), "remove", leader);
            cluster.findLeader(masters.get(3));
            assertTasksSurviveAndNewOnesStart(cluster, "replaced", 6);
            cluster.restartAgent(CURRENT, first);

            load.verify();
            assertThat(cluster.get(MASTERS).required("clusterId")).isEqualTo(id);
            assertThat(cluster.get(MASTERS).findValuesAsText("address"))
                    .hasSize(2)
                    .doesNotContain(first, leader);
        }
    }

    private static void changeMasters(ProcessCluster cluster, String master, String action, String addresses)
            throws Exception {
        assertThat(cluster.client(CURRENT, "masters", action, addresses, "--yes", "--master", master))
                .containsPattern("leader +\\d+ +0");
    }

    private static void start(ProcessCluster cluster, Path installation) throws Exception {
        cluster.restartMaster(installation);
        cluster.restartAgent(installation);
        cluster.runInEachFramework("first");
    }

    /** A restarted task would leave a dead pid and add another. */
    private static void assertTasksSurviveAndNewOnesStart(ProcessCluster cluster, String name, int tasks)
            throws Exception {
        cluster.runInEachFramework(name);

        assertThat(cluster.pids()).hasSize(tasks + 3).allMatch(UpgradeTest::isAlive);
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).isPresent();
    }

    private static List<String> capabilities(ProcessCluster cluster, String path, String pointer) throws Exception {
        return cluster.get("/moorage/v1" + path)
                .requiredAt(pointer + "/capabilities")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private static final class IgnoredEvents implements KeeperListener {
        @Override
        public void started(KeeperTask task) {}

        @Override
        public void exited(KeeperTask task) {}

        @Override
        public void disconnected(String reason) {}
    }

    /** Returns the capabilities that do not depend on the host. */
    private static List<String> ofEveryAgent() {
        return Capabilities.missing(Capabilities.AGENT, Set.of(PythonEnvironment.CAPABILITY, RuntimeStatus.BUILDAH));
    }
}
