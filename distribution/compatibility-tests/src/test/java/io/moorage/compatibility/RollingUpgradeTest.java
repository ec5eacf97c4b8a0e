package io.moorage.compatibility;

import static io.moorage.compatibility.UpgradeTest.CURRENT;
import static io.moorage.compatibility.UpgradeTest.assertTasksSurviveAndNewOnesStart;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.Capabilities;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The default tier's rolling upgrade. The upgrade suite adds older releases, load, mixed leaders and rollbacks. */
@Tag("system")
class RollingUpgradeTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @Test
    void shouldKeepTasksWhileThreeMastersAndThenTheAgentAreUpgraded() throws Exception {
        var release = Release.last().installation();
        var masters = List.of(
                ProcessCluster.freeMasterAddress(),
                ProcessCluster.freeMasterAddress(),
                ProcessCluster.freeMasterAddress());
        var list = String.join(",", masters);
        try (var cluster = new ProcessCluster(home)) {
            // given
            for (var master : masters) {
                cluster.restartMember(release, master, "--masters", list);
            }
            for (var master : masters) {
                cluster.findLeader(master);
            }
            cluster.restartAgent(release, list);
            var leader = cluster.findLeader(masters.getFirst());
            cluster.runInEachFramework("first");

            // when the standbys are upgraded, and then the leader and the agent
            for (var master : masters.stream()
                    .sorted(Comparator.comparing(leader::equals))
                    .toList()) {
                cluster.restartMember(CURRENT, master, "--masters", list);
                cluster.findLeader(master);
            }
            cluster.restartAgent(CURRENT, list);

            // then
            assertTasksSurviveAndNewOnesStart(cluster, "upgraded", 3);
            assertThat(cluster.runningTasks()).hasSize(6);
            assertThat(UpgradeTest.capabilities(cluster, "/state", "/agents/0"))
                    .containsAll(UpgradeTest.ofEveryAgent());
            for (int i = 0; i < masters.size(); i++) {
                var member = "/masters/" + i;
                ProcessCluster.AWAIT.untilAsserted(
                        "the master advertises this version's capabilities",
                        () -> assertThat(UpgradeTest.capabilities(cluster, "/masters", member))
                                .containsAll(Capabilities.MASTER));
            }
        }
    }
}
