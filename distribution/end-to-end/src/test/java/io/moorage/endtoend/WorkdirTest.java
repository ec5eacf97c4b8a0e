package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.JsonClient;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Local directories, standard input and ports on one {@code moor up}. */
@Tag("gate")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkdirTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static LocalCluster cluster;
    private static InProcessMoor moor;

    @TempDir
    private Path project;

    @BeforeAll
    static void start() throws IOException {
        cluster = SHARED.cluster();
        moor = InProcessMoor.at(cluster);
        // Its lease expires while the other tests run.
        var client = spawn("abandoned", "batch run --cpus 0.1 -i -- cat /etc/passwd -");
        cluster.await("the session has started", () -> client.output().contains("root:"));
        assertThat(moor.output("ps")).contains("run-");
        client.killHard();
    }

    @Test
    void shouldSendAndFetchAnUnchangedDirectoryOnceAndOnlyForItsRole() throws IOException {
        write("main.sh", "ls; echo result > out");
        write(".gitignore", "secret");
        write("secret", "");
        var command = "batch run --workdir %s --output out --overwrite -- sh main.sh".formatted(project);
        long before = uploads();

        assertThat(moor.output(command)).contains("main.sh").doesNotContainPattern("(?m)^secret$");
        assertThat(project.resolve("out")).hasContent("result");
        moor.output(command);
        assertThat(uploads()).isEqualTo(before + 1);

        // Without the stored parts, only the agent's cache has the directory.
        var earlier = storedParts();
        write(".moorignore", "job.yaml\nout");
        run("kind: batch\nid: first\ncommand: sh main.sh\nworkdir: .");
        assertThat(storedParts())
                .filteredOn(part -> !earlier.contains(part))
                .singleElement()
                .satisfies(Files::delete);
        assertThat(run("kind: batch\nid: many\narray: 20\ncpus: 0.1\ncommand: sh main.sh\nworkdir: ."))
                .contains("finished: 20 tasks succeeded");

        var bundle = bundleOf("/moorage/v1/batch/many");
        var foreign = moor.run(
                "run " + write("job.yaml", "kind: batch\nid: foreign\nrole: other\ncommand: ls\nworkdir: " + bundle));
        assertThat(foreign.text()).contains("role 'other' has no such bundle");
        assertThat(foreign.exitCode()).isOne();
    }

    @Test
    void shouldServeAServiceThroughAForwardedPortAndKeepTheBundleOfItsOldVersion() throws IOException {
        var service =
                "kind: service\nid: site\ncpus: 0.1\nmem: 256\nworkdir: .\ncommand: exec $JAVA_HOME/bin/jwebserver -p $PORT0";
        write("page.json", "{\"version\":1}");
        run(service);
        var old = bundleOf("/v2/apps/site");
        write("page.json", "{\"version\":2}");
        run(service);
        assertThat(moor.output("history site")).contains("workdir (page.json)");
        assertThat(moor.output("diff site"))
                .contains("  ~ workdir:\n      ~ page.json\n")
                .doesNotContain("sha256");

        var forward = spawn("forward", "port-forward site 0:PORT0");
        try {
            var address = cluster.awaitPresent("it listens", () -> find("127.0.0.1:\\d+", forward.output()));
            cluster.await(
                    "the page arrives",
                    () -> new JsonClient("http://" + address)
                                    .get("/page.json")
                                    .path("version")
                                    .asInt()
                            == 2);
        } finally {
            forward.stop();
        }
        assertThat(moor.run("port-forward site 0:1").text()).contains("Port '1' was not allocated");
        assertThat(moor.run("bundles --remove " + old).text()).contains("an earlier version");
        moor.output("bundles --force --remove " + old);
        assertThat(moor.output("bundles")).contains(bundleOf("/v2/apps/site")).doesNotContain(old);
    }

    @Test
    void shouldRunPodsCronJobsAndStoredDefinitionsInTheirDirectories() throws IOException {
        write("main.sh", "echo from-the-directory");

        run(
                "kind: pod\nid: pod\nworkdir: .\ncontainers: [{name: c, resources: {cpus: 0.1, mem: 32}, exec: {command: {shell: sh main.sh; sleep 600}}}]");
        run("kind: cron\nid: cron\nworkdir: .\ncommand: sh main.sh\nschedule: R1//P1D");
        run("kind: batch\nid: stored\nworkdir: .\ncommand: sh main.sh\nparameters: []");
        moor.output("batch dispatch stored --id once");

        for (var id : List.of("pod", "cron", "once")) {
            cluster.await(id + " prints", () -> moor.run("logs " + id).text().contains("from-the-directory"));
        }
        assertThat(moor.output("batch dispatch stored --id once")).contains("Already dispatched once");
        assertThat(moor.output("describe stored")).contains("batch:stored", "moor batch dispatch stored");
    }

    @Test
    void shouldKeepTheDirectoryOfAnOutputAndRunARetryOnlyOnce() throws IOException {
        Files.createDirectory(project.resolve("out"));
        write("main.sh", "echo $MOORAGE_TASK_ID > out/id");
        var command = "batch run --id retried --workdir %s --output out -- sh main.sh".formatted(project);
        moor.output(command);
        var first = Files.readString(project.resolve("out/id"));
        write("notes.txt", "written after the first run");

        assertThat(moor.outputAndWarnings(command)).contains("exists already", "Saved out");
        assertThat(project.resolve("out/id")).hasContent(first);
    }

    @Test
    void shouldMergeTheOutputsOfAGang() throws IOException {
        write("main.sh", """
                [ $RANK = 2 ] && exit
                mkdir ckpt; echo $RANK > ckpt/$RANK.shard; echo same > ckpt/config; echo $RANK > ckpt/log
                [ $RANK = 1 ] || echo $PYTHONUNBUFFERED > model
                """);

        var output = moor.outputAndWarnings(
                "batch run --nodes 3 --workdir %s --output ckpt --output model -- sh main.sh".formatted(project));

        assertThat(output).contains("Saved ckpt, model.", "Task 1 has its own version of 'ckpt/log'. See");
        assertThat(project.resolve("ckpt").toFile().list())
                .containsExactlyInAnyOrder("0.shard", "1.shard", "config", "log");
        assertThat(project.resolve("ckpt/log")).hasContent("0");
        assertThat(project.resolve("model")).hasContent("1");
        assertThat(project.resolve(find("moor-outputs-\\w+/1", output).orElseThrow() + "/ckpt/log"))
                .hasContent("1");
    }

    @Test
    void shouldSaveTheOutputsOfANotebookThatASignalStops() throws IOException {
        write("main.sh", "echo notes > saved; echo ready; exec sleep 600");
        var client =
                spawn("notebook", "batch run --port 0 --workdir %s --output saved -- sh main.sh".formatted(project));
        cluster.await("the task has written", () -> client.output().contains("ready"));

        client.stop();

        assertThat(project.resolve("saved")).hasContent("notes");
    }

    @Test
    void shouldKeepTheOutputsOfACommandThatASignalStops() throws IOException {
        write("main.sh", "echo half-trained > model; echo ready; exec sleep 600");
        var client = spawn("stopped", "batch run --workdir %s --output model -- sh main.sh".formatted(project));
        cluster.await("the task has written", () -> client.output().contains("ready"));

        client.stop();

        var id = find("run-\\w+(?= is stopped)", client.output()).orElseThrow();
        assertThat(client.output()).contains("kept for a day", "moor batch outputs %s 0".formatted(id));
        cluster.await(
                "the task has ended",
                () -> cluster.api().require("/moorage/v1/batch/" + id).has("endedAt"));
        assertThat(moor.output("batch outputs %s 0".formatted(id))).contains("half-trained");
        assertThat(cluster.api().require("/moorage/v1/lists/problems").toString())
                .doesNotContain(id);
        moor.output("batch cancel " + id);
    }

    @Test
    void shouldPassStandardInputAndTheExitCode() throws IOException {
        var command = MoorProcess.command(
                List.of("sh", "-c", "echo 'echo $((6 * 7)); exit 3' | \"$@\"", "pipe"),
                moor.words("batch run -i -- sh"));

        var client = new MoorProcess(cluster.home(), project, "input", command);

        assertThat(client.exitCode()).as(client::output).isEqualTo(3);
        assertThat(client.output()).isEqualTo("42\n");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldFreeTheJobOfAKilledClient() {
        cluster.await(
                "the job is gone",
                () -> !moor.output("ps").contains("run-")
                        && !moor.output("ps --tasks").contains("run-"));
    }

    private static MoorProcess spawn(String name, String command) throws IOException {
        return new MoorProcess(cluster.home(), name, moor.words(command).toArray(String[]::new));
    }

    private String run(String definition) throws IOException {
        return moor.output("run " + write("job.yaml", definition));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(project.resolve(name), text);
    }

    private static String bundleOf(String path) {
        return find("sha256:[0-9a-f]{64}", cluster.api().require(path).toString())
                .orElseThrow();
    }

    private static Optional<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst();
    }

    private static long uploads() throws IOException {
        var log = cluster.data().resolve("master/audit.log");
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("/store/grants") && line.contains("\"status\":200"))
                .count();
    }

    private List<Path> storedParts() throws IOException {
        try (var stored = LiveFiles.walk(cluster.data().resolve("master/store/bundles/parts"))) {
            return stored.filter(Files::isRegularFile).toList();
        }
    }
}
