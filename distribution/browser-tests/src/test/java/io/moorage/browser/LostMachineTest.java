package io.moorage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Keepers;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The CLI and the console show the logs of a machine that was lost while its tasks ran. The test waits for the real upload interval. */
@Tag("full")
@Tag("console")
class LostMachineTest extends DetailPageTest {
    private static final String NOTICE = "\n[moorage: the rest of this log is not in the archive]\n";

    private int commands;

    @BeforeAll
    static void startUp() throws IOException {
        startBrowser();
        up = new LocalCluster("marathon-like", "batch");
        Files.copy(
                Path.of("../../plugins/directory-store/target/directory.zip"),
                Files.createDirectories(up.data().resolve("master/stores")).resolve("directory.zip"));
        up.masterFlags("--archive=" + up.home().resolve("archive"), "--agent-reregister-timeout=3")
                .startMasterAndAgent("--runtime=process");
    }

    @Test
    void shouldShowTheLogsOfALostMachineAndNoLineTwice() throws IOException {
        // given three tasks whose logs are archived while they run, of which one then ends
        deploy("web", "echo disk error >&2; sleep 4; echo serving; exec sleep 600", "");
        runJob("train", "echo epoch 1; exec sleep 600");
        runJob("report", "echo one; until test -e stop; do sleep 0.2; done; echo two");
        up.await("the logs are archived", () -> checkpoints() == 3);
        Files.createFile(up.sandbox(task("report").path("id").asText()).resolve("stop"));
        up.await(
                "the report is stored",
                () -> task("report").path("archive").asText().equals("stored"));

        // when
        up.agent().killHard();
        Keepers.endBelow(up.agentData());
        up.await(
                "the tasks are lost",
                () -> task("train").has("end") && task("web").has("end"));

        // then
        var lost = task("train");
        var id = lost.path("id").asText();
        assertThat(moor("logs report")).isEqualTo("one\ntwo\n");
        assertThat(moor("logs train")).isEqualTo("epoch 1\n" + NOTICE);
        assertThat(moor("logs web --all-streams")).contains("disk error\nserving\n");
        visit("/tasks/%s/%s".formatted(lost.path("frameworkId").asText(), id));
        assertThat(log()).containsText("epoch 1");

        // when
        up.api()
                .post(
                        "/moorage/v1/agents/%s/gone"
                                .formatted(lost.path("agentId").asText()),
                        "{}");
        up.await(
                "the upload is given up",
                () -> task("train").path("archive").asText().equals("lost"));

        // then
        assertThat(moor("logs --all-streams " + id)).isEqualTo("epoch 1\n" + NOTICE);
        page.reload();
        assertThat(log()).containsText("epoch 1");
    }

    private void runJob(String id, String command) throws IOException {
        var job = json("{'kind':'batch','id':'%s',%s,'tasks':['%s']}".formatted(id, SMALL, command));
        moor("run --detach " + Files.writeString(up.home().resolve("job.json"), job));
    }

    private static JsonNode task(String workload) {
        return up.api()
                .get("/moorage/v1/history/tasks?running=true&workload=" + workload)
                .at("/tasks/0");
    }

    /** Counts the object that a checkpoint writes last. */
    private static long checkpoints() throws IOException {
        var tasks = up.home().resolve("archive/tasks");
        if (!Files.exists(tasks)) {
            return 0;
        }
        try (var objects = LiveFiles.walk(tasks)) {
            return objects.filter(object -> object.endsWith("times.recent")).count();
        }
    }

    private String moor(String arguments) throws IOException {
        var command = new MoorProcess(
                up.home(), "command" + commands++, (arguments + " --master " + up.address()).split(" ", -1));
        assertThat(command.exitCode()).as(command::output).isZero();
        return command.output();
    }
}
