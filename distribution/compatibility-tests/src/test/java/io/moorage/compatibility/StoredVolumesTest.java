package io.moorage.compatibility;

import static io.moorage.compatibility.ProcessCluster.CURRENT;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts this version on the {@link StoredVolumes} of a release, whose host lost its power. */
@Tag("restic")
class StoredVolumesTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @ParameterizedTest
    @MethodSource("io.moorage.compatibility.Release#sinceFifth")
    void shouldStartEveryServiceOnItsDataAndReadTheSnapshotAndTheBackup(Release release) throws Exception {
        Archives.extract(release.fixture(StoredVolumes.FILE), home);
        Files.setPosixFilePermissions(home.resolve("master/secret"), PosixFilePermissions.fromString("rw-------"));
        try (var cluster = new ProcessCluster(home)) {
            cluster.startMasterAndAgent(CURRENT, StoredVolumes.masterFlags(home));

            awaitVolumes("db db", "pair pair pair pair", "short short", "web web worker worker");
            assertThat(cluster.get("/moorage/v1/named-volumes").path("items"))
                    .filteredOn(volume -> volume.path("writers").asText().equals("many"))
                    .map(volume -> volume.path("name").asText())
                    .containsExactlyInAnyOrder("uploads", "cache");

            for (var service : StoredVolumes.SERVICES) {
                cluster.client(CURRENT, "run", service.id() + ".yaml");
            }
            awaitVolumes("db db", "pair pair pair pair", "short short", "web web worker worker");

            // The newest snapshot may be this version's, because an automatic one is due a day after the release's.
            var snapshot = cluster.get("/moorage/v1/named-volumes/orders?role=shop")
                    .path("snapshots")
                    .valueStream()
                    .filter(row -> !row.path("automatic").asBoolean())
                    .map(row -> row.path("id").asText())
                    .findFirst()
                    .orElseThrow();
            cluster.client(CURRENT, "volume", "create", "copy", "--role", "shop", "--from", "orders@" + snapshot);
            awaitVolumes("db", "db db", "pair pair pair pair", "short short", "web web worker worker");
            assertThat(cluster.client(
                            CURRENT,
                            "restore",
                            "--from",
                            home + "/store",
                            "--recovery-key",
                            StoredVolumes.RECOVERY_KEY,
                            "--data",
                            home + "/restored"))
                    .contains("Restored");
        }
    }

    /** Each volume has a line for every task that started on it, in the release and in this version. */
    private void awaitVolumes(String... starts) {
        ProcessCluster.AWAIT.untilAsserted(
                "the volumes have their data", () -> assertThat(readStarts()).containsExactlyInAnyOrder(starts));
    }

    /** Reads no other file, because a snapshot in progress creates and deletes some. */
    private List<String> readStarts() throws IOException {
        var all = new ArrayList<String>();
        try (var volumes = Files.newDirectoryStream(home.resolve("agent/work/named-volumes"))) {
            for (var volume : volumes) {
                var file = volume.resolve("data/starts");
                if (Files.exists(file)) {
                    all.add(Files.readAllLines(file).stream().sorted().collect(joining(" ")));
                }
            }
        }
        return all;
    }
}
