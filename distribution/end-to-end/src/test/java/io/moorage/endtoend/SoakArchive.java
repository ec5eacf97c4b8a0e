package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Uploads a directory with each job, which turns it into an output. The task must stay in the history, and its log and output
 * must be readable after the job and the sandbox are deleted.
 */
final class SoakArchive implements SoakActivity {
    /** Agents cache bundles, so an endless supply of new ones would look like a leak. */
    private static final int BUNDLES = 12;

    private static final String HISTORY = "/moorage/v1/history/tasks?";

    private record Archived(String framework, String task, String output, Path sandbox) {}

    private final TestHost team;
    private final ClusterApi api;
    /** The accepted jobs that have not been checked, each with its expected output. */
    private final Map<String, String> pending = new ConcurrentHashMap<>();

    private final List<Archived> archived = new ArrayList<>();
    private int submitted;
    private int reads;

    SoakArchive(TestHost team, ClusterApi api) {
        this.team = team;
        this.api = api;
    }

    @Override
    public void start() {
        step();
        assertThat(pending).hasSize(1);
    }

    @Override
    public void step() {
        var id = "bundled" + submitted++;
        var input = "input" + submitted % BUNDLES;
        var job = """
                {"kind": "batch", "id": "%s", "cpus": 0.1, "mem": 32, "retry": {"attempts": 3}, "workdir": "code",
                 "outputs": ["out"], "command": "pwd; sleep 15; echo %s | cat in - >out"}""".formatted(id, id);
        var result = team.with("JOB", job).run("""
                mkdir -p code; echo %s >code/in; echo "$JOB" >bundled.json
                moor run --detach bundled.json""".formatted(input));
        if (result.exitCode() == 0) {
            pending.put(id, input + "\n" + id + "\n");
        } else {
            assertThat(result.exitCode()).as(result.output()).isEqualTo(ExitCode.UNREACHABLE.code());
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(40);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        for (var id : List.copyOf(pending.keySet())) {
            archived.add(awaitArchived(id, pending.remove(id), damage));
            api.write("DELETE", ClusterApi.BATCH + "/" + id, "");
        }
        for (var task : List.copyOf(archived)) {
            if (Files.notExists(task.sandbox())) {
                assertThat(api.file(task.framework(), task.task(), "stdout")).isEqualTo(task.sandbox() + "\n");
                assertThat(api.file(task.framework(), task.task(), "out")).isEqualTo(task.output());
                assertThat(api.read(HISTORY + "task=" + task.task()).path("tasks"))
                        .as("the history of " + task)
                        .hasSize(1);
                reads++;
                // The oldest task stays, so that it must survive every fault.
                archived.subList(1, archived.size()).remove(task);
            }
        }
    }

    private Archived awaitArchived(String id, String output, SoakFault.Damage damage) {
        api.awaitSuccess(id);
        var task = api.read(ClusterApi.BATCH + "/" + id + "/results")
                .at("/results/0/taskId")
                .asText();
        var run = api.await(
                        HISTORY + "task=" + task,
                        "the upload ends",
                        page -> page.at("/tasks/0/archive").asText().matches("stored|lost"))
                .at("/tasks/0");
        assertThat(run.path("archive").asText()).as(run.toString()).isEqualTo("stored");
        // A leader that fails can lose its last second of records.
        assertThat(run.at("/end/outcome").asText())
                .as(run.toString())
                .matches(damage.launches() ? "finished|lost" : "finished");
        var framework = run.path("frameworkId").asText();
        assertThat(api.file(framework, task, "out")).isEqualTo(output);
        var sandbox = Path.of(api.file(framework, task, "stdout").strip());
        assertThat(sandbox).isAbsolute();
        return new Archived(framework, task, output, sandbox);
    }

    @Override
    public String summary() {
        return reads + " reads of a bundle's output from the archive";
    }
}
