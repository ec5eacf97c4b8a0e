package io.moorage.compatibility;

import static io.moorage.compatibility.ProcessCluster.AWAIT;
import static io.moorage.compatibility.ProcessCluster.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.ReleaseBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The tutorials' schedulers, installed in a master of the previous release, move to their own processes with the upgrade. */
@Tag("gate")
class TutorialUpgradeTest {
    private static final String KINDS = "/moorage/v1/workloads/";

    @Test
    void shouldKeepTheirTasksAndState(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        var command = "echo $$ >> %s; exec sleep 3600".formatted(home.resolve("pids"));
        var definitions = Map.of(
                "hello", "\"command\": \"%s\"".formatted(command),
                "crew", "\"head\": \"%s\", \"worker\": \"%s\"".formatted(command, command));
        var plugins = Files.createDirectories(home.resolve("master/plugins"));
        for (var id : definitions.keySet()) {
            Files.copy(TutorialPluginsTest.zip(id), plugins.resolve(id + ".zip"));
        }
        try (var cluster = new ProcessCluster(home)) {
            cluster.startMasterAndAgent(ReleaseBuild.directory());
            for (var kind : definitions.entrySet()) {
                AWAIT.untilAsserted("the kind is served", () -> cluster.get(KINDS + kind.getKey()));
                cluster.send(
                        "POST",
                        KINDS + kind.getKey(),
                        "{\"moorage\": 1, \"kind\": \"%s\", \"id\": \"a\", %s}"
                                .formatted(kind.getKey(), kind.getValue()));
            }
            AWAIT.untilAsserted("all tasks run", () -> {
                assertThat(cluster.runningTasks()).hasSize(3);
                assertThat(cluster.pids()).hasSize(3);
            });
            var tasks = cluster.runningTasks();

            cluster.restartMaster(CURRENT);

            for (var id : definitions.keySet()) {
                AWAIT.untilAsserted(
                        "the workload is ready",
                        () -> assertThat(cluster.get(KINDS + id + "/a")
                                        .path("state")
                                        .asText())
                                .isEqualTo("READY"));
            }
            assertThat(cluster.runningTasks()).containsExactlyInAnyOrderElementsOf(tasks);
            assertThat(cluster.pids()).hasSize(3);
            var processes = processes(cluster);
            assertThat(processes).hasSize(2);

            cluster.kill("master");

            AWAIT.untilAsserted(
                    "the processes exit", () -> assertThat(processes).noneMatch(ProcessHandle::isAlive));
        }
    }

    private static List<ProcessHandle> processes(ProcessCluster cluster) throws Exception {
        return cluster.get("/moorage/v1/plugins")
                .path("plugins")
                .valueStream()
                .filter(plugin -> plugin.path("out_of_process").asBoolean())
                .map(plugin -> Long.parseLong(plugin.path("place").asText().replace("process ", "")))
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .toList();
    }
}
