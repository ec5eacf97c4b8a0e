package io.moorage.compatibility;

import java.nio.file.Path;

/** Writes the release's fixtures. {@code write-fixtures} runs it with the release's jars first on the class path. */
final class FixtureWriter {
    private FixtureWriter() {}

    /** Takes the release's installation directory and an empty working directory. */
    public static void main(String[] arguments) throws Exception {
        GoldenRecord.writeAll();
        Archives.write(ApiSignatures.RELEASED, ApiSignatures.read());
        writeDataDirectory(Path.of(arguments[0]), Path.of(arguments[1]));
    }

    private static void writeDataDirectory(Path release, Path home) throws Exception {
        try (var cluster = new ProcessCluster(home)) {
            cluster.restartMaster(release);
            cluster.restartAgent(release);
            cluster.runInEachFramework("in-snapshot");
            cluster.send("PUT", "/moorage/v1/weights/web", "{\"weight\": 2}");
            cluster.stop("master");
            StoredState.takeSnapshot(home);
            cluster.restartMaster(release);
            cluster.restartAgent(release);
            cluster.runInEachFramework("in-log");
            cluster.send("PUT", "/moorage/v1/quota/web", "{\"limits\": {\"cpus\": 1}}");
        }
        var files = Archives.read(home);
        files.keySet()
                .removeIf(name -> !name.matches("master/registry/.*|agent/journal/.*|agent/keeper/keeper.log")
                        || name.endsWith("lock"));
        files.put(
                StoredState.EXPECTED,
                Trees.JSON.writeValueAsBytes(StoredState.open(home).json()));
        Archives.write(StoredState.RELEASED, files);
    }
}
