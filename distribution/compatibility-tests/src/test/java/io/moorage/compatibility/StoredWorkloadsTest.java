package io.moorage.compatibility;

import static io.moorage.compatibility.ProcessCluster.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts a master of this version on the files that {@link DataDirectoryTest} reads. */
@Tag("system")
class StoredWorkloadsTest {
    /** The keys of definitions and their versions. Other records change when the master finds its agent missing. */
    private static final String DEFINITIONS = "(app:|version:|history:|group|job:|cluster/).*";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @ParameterizedTest
    @EnumSource
    void shouldServeEveryWorkloadAndKeepEveryVersion(Release release) throws Exception {
        extract(release);
        var before = definitions();

        try (var cluster = new ProcessCluster(home)) {
            cluster.startMasterWithoutItsAgent(CURRENT);
            assertServesWorkloads(cluster, release);
            cluster.stop("master");
        }

        assertThat(definitions()).containsAll(before);
        assertThat(home.resolve("master.log")).content().doesNotContain(" ERROR ");
    }

    /** Marathon's {@code DELETE} wiped the volumes in that release. */
    @Test
    void shouldGiveTheOldestBackupTheCurrentBehavior() throws Exception {
        extract(Release.SECOND);
        var lost = Files.move(home.resolve("master"), home.resolve("lost"));
        try (var cluster = new ProcessCluster(home)) {
            cluster.client(CURRENT, "restore", StoredState.BACKUP, "--data", "master");
            Files.copy(lost.resolve("secret"), home.resolve("master/secret"));
            cluster.startMasterWithoutItsAgent(CURRENT);
            assertServesWorkloads(cluster, Release.SECOND);
            var report = Trees.JSON.readTree(cluster.client(CURRENT, "restore", "--status", "-o", "json"));
            cluster.client(
                    CURRENT, "restore", "--confirm", report.required("code").asText());

            cluster.send("DELETE", "/v2/apps/shop/db?force=true", "");

            assertThat(cluster.keptVolumes("/shop/db")).hasSize(1);
        }
    }

    private void extract(Release release) throws IOException {
        Archives.extract(release.fixture(StoredState.FILE), home);
        if (release != Release.FIRST) {
            Files.setPosixFilePermissions(home.resolve("master/secret"), PosixFilePermissions.fromString("rw-------"));
        }
    }

    private static void assertServesWorkloads(ProcessCluster cluster, Release release) throws Exception {
        for (var id : List.of("in-snapshot", "in-log")) {
            assertThat(cluster.get("/v2/apps/%s/versions".formatted(id)).required("versions"))
                    .hasSize(1);
            assertThat(cluster.get("/scheduler/jobs").findValuesAsText("name")).contains(id);
            assertThat(cluster.get("/moorage/v1/batch/" + id).required("id").asText())
                    .isEqualTo(id);
        }
        if (release != Release.FIRST) {
            assertThat(cluster.get("/v2/apps/canary/versions").required("versions"))
                    .hasSize(2);
            assertThat(new FeatureWorkloads(cluster, cluster.home()).views().toString())
                    .contains("/shop/licensed", "/pod", "db/password", "echo engine");
        }
    }

    private List<String> definitions() throws Exception {
        return StoredState.open(home).registry().decided().plugins().entrySet().stream()
                .flatMap(plugin -> plugin.getValue().entries().keySet().stream()
                        .filter(key -> key.matches(DEFINITIONS))
                        .map(key -> plugin.getKey() + " " + key))
                .toList();
    }
}
