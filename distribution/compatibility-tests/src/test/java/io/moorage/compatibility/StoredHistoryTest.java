package io.moorage.compatibility;

import static io.moorage.compatibility.ProcessCluster.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts this version on the {@link StoredHistory} of a release, whose agent is lost. */
@Tag("system")
class StoredHistoryTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceFourth")
    void shouldReadTheHistoryTheArchiveTheBundleAndTheExport(Release release) throws Exception {
        Archives.extract(release.fixture(StoredHistory.FILE), home);
        Files.setPosixFilePermissions(home.resolve("master/secret"), PosixFilePermissions.fromString("rw-------"));
        var expected = Trees.JSON.readTree(home.resolve(StoredHistory.EXPECTED).toFile());
        var task = expected.requiredAt("/tasks/0/id").asText();
        try (var cluster = new ProcessCluster(home)) {
            cluster.startMasterWithoutItsAgent(CURRENT, StoredHistory.masterFlags(home));

            assertThat(Trees.losses("history", expected, cluster.get(StoredHistory.LIST)))
                    .isEmpty();
            assertThat(cluster.client(CURRENT, "logs", task)).contains("from the bundle");
            assertThat(cluster.client(CURRENT, "logs", task, "--stderr")).contains("a warning");
            assertThat(cluster.client(CURRENT, "files", task, "out/result")).contains("a result");
            assertThat(cluster.client(CURRENT, "rehearse", "--from", StoredHistory.EXPORT, "--agents", "+1"))
                    .contains("CHANGED");

            cluster.restartAgent(CURRENT);
            cluster.send("PUT", "/scheduler/job/report", "");
            ProcessCluster.AWAIT.untilAsserted(
                    "a second run is archived",
                    () -> assertThat(cluster.get(StoredHistory.LIST).findValuesAsText("archive"))
                            .containsExactly("stored", "stored"));
            var second = cluster.get(StoredHistory.LIST)
                    .path("tasks")
                    .valueStream()
                    .map(run -> run.path("id").asText())
                    .filter(id -> !id.equals(task))
                    .findFirst()
                    .orElseThrow();
            assertThat(cluster.client(CURRENT, "logs", second)).contains("from the bundle");
        }
    }
}
