package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.keeper.KeeperClient;
import io.moorage.agent.keeper.KeeperListener;
import io.moorage.agent.keeper.KeeperTask;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.RuntimeStatus;
import io.moorage.link.Capabilities;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Replaces the processes of a running cluster, one at a time, between each release and this version. */
@Tag("full")
@Tag("upgrade")
class UpgradeTest {
    static final Path CURRENT = Path.of("../launcher/target").toAbsolutePath().normalize();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @ParameterizedTest
    @EnumSource
    void shouldKeepTasksWhenTheMasterAndThenTheAgentAreUpgraded(Release from) throws Exception {
        var release = from.installation();
        try (var cluster = new ProcessCluster(home)) {
            start(cluster, release);
            var keeper = cluster.keeper().orElseThrow();

            cluster.restartMaster(CURRENT);
            assertTasksSurviveAndNewOnesStart(cluster, "new-master", 3);
            assertThat(capabilities(cluster, "/masters", "/masters/0")).containsAll(Capabilities.MASTER);
            assertThat(capabilities(cluster, "/state", "/agents/0")).isSubsetOf(from.capabilities());

            cluster.restartAgent(CURRENT);
            assertTasksSurviveAndNewOnesStart(cluster, "new-agent", 6);
            assertThat(capabilities(cluster, "/state", "/agents/0")).containsAll(ofEveryAgent());
            assertThat(cluster.keeper()).contains(keeper);
            try (var client =
                    KeeperClient.connect(cluster.keeperDirectory(), new IgnoredEvents(), Duration.ofMinutes(1))) {
                assertThat(client.capabilities().isEmpty()).isEqualTo(from == Release.FIRST);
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

    @ParameterizedTest
    @EnumSource
    void shouldKeepTasksWhenTheMasterAndThenTheAgentAreRolledBack(Release from) throws Exception {
        var release = from.installation();
        try (var cluster = new ProcessCluster(home)) {
            start(cluster, CURRENT);

            cluster.restartMaster(release);
            assertTasksSurviveAndNewOnesStart(cluster, "old-master", 3);

            cluster.restartAgent(release);
            assertTasksSurviveAndNewOnesStart(cluster, "old-agent", 6);
        }
    }

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldKeepSecretsVolumesPodsDeploymentsWorkflowsAndEngines(Release from) throws Exception {
        var release = from.installation();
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

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceSecond")
    void shouldKeepTheDefaultsOfTheLastReleaseUntilTheOperatorChoosesOthers(Release from) throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            cluster.restartMaster(from.installation());
            cluster.restartMaster(CURRENT);
            cluster.restartAgent(CURRENT);
            assertThat(keepsVolumeOnDelete(cluster, "a", "?wipe=false")).isTrue();

            cluster.restartMaster(CURRENT);
            assertThat(keepsVolumeOnDelete(cluster, "b", "")).isEqualTo(from != Release.SECOND);
            assertThat(cluster.get("/moorage/v1/lists/volumes?status=kept&workload=/a")
                            .path("items"))
                    .hasSize(1);
            assertThat(defaults(cluster)).isEqualTo(from.version());

            cluster.restartMaster(CURRENT, "--defaults", "0.5");
            cluster.restartMaster(CURRENT);
            assertThat(keepsVolumeOnDelete(cluster, "c", "")).isTrue();
            assertThat(defaults(cluster)).isEqualTo("0.5");
        }
    }

    @ParameterizedTest
    @CsvSource({"SECOND, 0.2+0.4", "THIRD, 0.3+0.4"})
    void shouldRememberThatAClusterHasRunRelease04(Release first, String expected) throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            cluster.restartMaster(first.installation());
            cluster.restartMaster(Release.FOURTH.installation());

            cluster.restartMaster(CURRENT);
            assertThat(defaults(cluster)).isEqualTo(expected);

            cluster.restartMaster(CURRENT, "--defaults", "0.3");
            assertThat(defaults(cluster)).isEqualTo("0.3+0.4");
        }
    }

    private static String defaults(ProcessCluster cluster) throws Exception {
        return cluster.get("/moorage/v1/allocator").path("clusterDefaults").asText();
    }

    private static boolean keepsVolumeOnDelete(ProcessCluster cluster, String id, String query) throws Exception {
        cluster.send("PUT", "/v2/apps/" + id, """
                {"cmd": "exec sleep 3600", "cpus": 0.1, "mem": 16,
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""");
        ProcessCluster.AWAIT.untilAsserted(
                "the app runs",
                () -> assertThat(cluster.get("/v2/apps/" + id)
                                .at("/app/tasksRunning")
                                .asInt())
                        .isOne());
        cluster.send("DELETE", "/v2/apps/" + id + query, "");
        return !cluster.get("/moorage/v1/lists/volumes?status=kept&workload=/" + id)
                .path("items")
                .isEmpty();
    }

    /** The bundled frameworks are ordinary plugins, so their released zips stand for those of other authors. */
    @ParameterizedTest
    @EnumSource
    void shouldRunThePluginZipsOfTheRelease(Release from) throws Exception {
        var installation = Files.createDirectory(home.resolve("installation"));
        Files.createSymbolicLink(installation.resolve("moor.jar"), CURRENT.resolve("moor.jar"));
        Files.createSymbolicLink(installation.resolve("lib"), CURRENT.resolve("lib"));
        Files.createSymbolicLink(
                installation.resolve("plugins"), from.installation().resolve("plugins"));
        try (var cluster = new ProcessCluster(home)) {
            var features = new FeatureWorkloads(cluster, home);
            if (from != Release.FIRST) {
                features.installAgentPlugin(installation);
            }

            start(cluster, installation);

            try (var zips = Files.newDirectoryStream(installation.resolve("plugins"), "moorage-service-*.zip")) {
                var digest = sha256(zips.iterator().next());
                assertThat(cluster.get("/moorage/v1/plugins").toString()).contains(digest);
            }
            if (from != Release.FIRST) {
                features.start();
            }
        }
    }

    private static String sha256(Path file) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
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

    static List<String> capabilities(ProcessCluster cluster, String path, String pointer) throws Exception {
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
    static List<String> ofEveryAgent() {
        return Capabilities.missing(Capabilities.AGENT, Set.of(PythonEnvironment.CAPABILITY, RuntimeStatus.BUILDAH));
    }
}
