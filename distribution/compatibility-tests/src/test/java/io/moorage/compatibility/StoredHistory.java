package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;

/** The fixture with a task history, an archive, a bundle and an export. Releases have these since 0.4. */
final class StoredHistory {
    static final String FILE = "history.zip";

    /** The entry with the history as the release listed it. */
    static final String EXPECTED = "expected.json";

    static final String EXPORT = "export.jsonl.gz";
    static final String LIST = "/moorage/v1/history/tasks";

    private static final String KEPT = "master/(registry/.*|history/.*|secret|last-commit)|archive/.*|export.*";

    private StoredHistory() {}

    /** The history is kept for so long that the fixture does not expire. */
    static String[] masterFlags(Path home) {
        return new String[] {"--archive", home + "/archive", "--history-days", "3650"};
    }

    /** Lets the release run a cron job that has a bundle, logs and outputs. */
    static void write(Release release, Path installation, Path home) throws Exception {
        Files.writeString(Files.createDirectory(home.resolve("code")).resolve("greeting"), "from the bundle\n");
        Files.writeString(home.resolve("job.json"), """
                {"kind": "cron", "id": "report", "schedule": "R/2100-01-01T00:00:00Z/P1D", "workdir": "code", "disk": 1,
                 "command": "cat greeting; echo a warning >&2; mkdir out; echo a result > out/result",
                 "outputs": {"paths": ["out"]}}""");
        JsonNode listed;
        try (var cluster = new ProcessCluster(home)) {
            cluster.restartMaster(installation, masterFlags(home));
            cluster.restartAgent(installation);
            cluster.client(installation, "run", "job.json");
            cluster.send("PUT", "/scheduler/job/report", "");
            ProcessCluster.AWAIT.untilAsserted(
                    "the task is archived",
                    () -> assertThat(cluster.get(LIST).findValuesAsText("archive"))
                            .containsExactly("stored"));
            cluster.client(installation, "rehearse", "--export", EXPORT);
            listed = cluster.get(LIST);
            cluster.stop("agent");
            cluster.stop("master");
        }
        var files = Archives.read(home);
        files.keySet().removeIf(name -> !name.matches(KEPT) || name.endsWith("lock"));
        files.put(EXPECTED, Trees.JSON.writeValueAsBytes(listed));
        Archives.write(release.fixture(FILE), files);
    }
}
