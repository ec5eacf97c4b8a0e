package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.keeper.KeeperClient;
import io.moorage.agent.keeper.KeeperListener;
import io.moorage.agent.keeper.KeeperTask;
import io.moorage.link.Capabilities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the processes of a running cluster, one at a time, between the release and this version. */
@Tag("full")
@Tag("upgrade")
class UpgradeTest {
    static final Path CURRENT = Path.of("../launcher/target").toAbsolutePath().normalize();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @Test
    void shouldKeepTasksWhenTheMasterAndThenTheAgentAreUpgraded() throws Exception {
        var release = Release.installation();
        try (var cluster = new ProcessCluster(home)) {
            start(cluster, release);
            var keeper = cluster.keeper().orElseThrow();

            cluster.restartMaster(CURRENT);
            assertTasksSurviveAndNewOnesStart(cluster, "new-master", 3);
            assertThat(capabilities(cluster, "/masters", "/masters/0")).containsAll(Capabilities.MASTER);
            assertThat(capabilities(cluster, "/state", "/agents/0")).isEmpty();

            cluster.restartAgent(CURRENT);
            assertTasksSurviveAndNewOnesStart(cluster, "new-agent", 6);
            assertThat(capabilities(cluster, "/state", "/agents/0")).containsAll(Capabilities.AGENT);
            assertThat(cluster.keeper()).contains(keeper);
            try (var client =
                    KeeperClient.connect(cluster.keeperDirectory(), new IgnoredEvents(), Duration.ofMinutes(1))) {
                assertThat(client.capabilities()).isEmpty();
                assertThat(client.list()).hasSize(9);
            }

            cluster.send("DELETE", "/v2/apps/first", "");
            Await.until(() ->
                    assertThat(cluster.pids()).filteredOn(UpgradeTest::isAlive).hasSize(8));
        }
    }

    @Test
    void shouldKeepTasksWhenTheMasterAndThenTheAgentAreRolledBack() throws Exception {
        var release = Release.installation();
        try (var cluster = new ProcessCluster(home)) {
            start(cluster, CURRENT);

            cluster.restartMaster(release);
            assertTasksSurviveAndNewOnesStart(cluster, "old-master", 3);

            cluster.restartAgent(release);
            assertTasksSurviveAndNewOnesStart(cluster, "old-agent", 6);
        }
    }

    private static void start(ProcessCluster cluster, Path installation) throws Exception {
        cluster.restartMaster(installation);
        cluster.restartAgent(installation);
        cluster.runInEachFramework("first");
    }

    /** A restarted task would leave a dead pid and add another. */
    static void assertTasksSurviveAndNewOnesStart(ProcessCluster cluster, String name, int tasks) throws Exception {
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
}
