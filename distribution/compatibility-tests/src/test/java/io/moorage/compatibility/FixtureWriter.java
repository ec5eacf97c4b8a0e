package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.Capabilities;
import io.moorage.master.usage.history.UsageFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;

/** Writes a release's fixtures. {@code write-fixtures} runs it with the release's jars first on the class path. */
final class FixtureWriter {
    private static final String KEPT = "backup|master/(registry/.*|usage/.*|secret|store-keys/.*)"
            + "|agent/(journal/.*|keeper/keeper.log|extensions/.*|agent-plugins/[^/]*[.]properties)";

    private FixtureWriter() {}

    /** Takes the last release's installation directory and an empty working directory. */
    public static void main(String[] arguments) throws Exception {
        var release = Release.last();
        var installation = Path.of(arguments[0]);
        GoldenRecord.writeAll(release);
        Archives.write(release.fixture(ApiSignatures.API), ApiSignatures.readInstalled(installation));
        Archives.write(
                release.fixture(ApiSignatures.DRIVERS),
                ApiSignatures.readDrivers(
                        installation.resolve("drivers/moorage-mesos-driver.jar"),
                        installation.resolve("drivers/moorage-spark.jar")));
        var capabilities = new TreeSet<>(Capabilities.MASTER);
        capabilities.addAll(Capabilities.AGENT);
        Files.write(release.fixture(Release.CAPABILITIES), capabilities);
        var home = Path.of(arguments[1]);
        StoredHistory.write(release, installation, Files.createDirectory(home.resolveSibling("history")));
        StoredVolumes.write(release, installation, Files.createDirectory(home.resolveSibling("volumes")));
        runCluster(installation, home);
        writeDataDirectory(release, home);
    }

    private static void runCluster(Path release, Path home) throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            var features = new FeatureWorkloads(cluster, home);
            features.installAgentPlugin(release);
            cluster.restartMaster(release);
            cluster.restartAgent(release);
            cluster.runInEachFramework("in-snapshot");
            cluster.send("PUT", "/moorage/v1/weights/web", "{\"weight\": 2}");
            features.storeFeaturesOfThirdRelease();
            features.start();
            cluster.stop("master");
            StoredState.takeSnapshot(home);
            cluster.restartMaster(release);
            cluster.restartAgent(release);
            cluster.runInEachFramework("in-log");
            cluster.send("PUT", "/moorage/v1/quota/web", "{\"limits\": {\"cpus\": 1}}");
            cluster.backUp(home.resolve(StoredState.BACKUP));
            ProcessCluster.AWAIT.untilAsserted(
                    "usage is recorded",
                    () -> assertThat(UsageFiles.read(home.resolve("master/usage"))
                                    .toString())
                            .contains("in-log"));
        }
    }

    private static void writeDataDirectory(Release release, Path home) throws Exception {
        var files = Archives.read(home);
        files.keySet().removeIf(name -> !name.matches(KEPT) || name.endsWith("lock"));
        files.put(
                StoredState.EXPECTED,
                Trees.JSON.writeValueAsBytes(StoredState.open(home).json()));
        files.put(
                StoredState.RESTORED,
                Trees.JSON.writeValueAsBytes(
                        StoredState.restore(home.resolve(StoredState.BACKUP), home.resolve("restored"))));
        Archives.write(release.fixture(StoredState.FILE), files);
    }
}
