package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.Recording.Exchange;
import io.moorage.endtoend.ReplayedCluster.Kind;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the recordings of custom executors and task groups. */
@Tag("full")
@Tag("replay")
class ExecutorReplayTest {
    private static final String EXECUTOR = "executor-01-custom";
    private static final Pattern SANDBOX = Pattern.compile("\\{WORK_DIR}/agent1/slaves/.*/runs/[0-9a-f-]+");

    private final Differences differences = new Differences();

    @Test
    void shouldRunExecutorsAsMesosDid(@TempDir Path home) throws Exception {
        // given
        createFetchedFiles(Files.createDirectory(home.resolve("files")));

        // when
        try (var cluster = new ReplayedCluster(home)) {
            replay(cluster, replay -> sandbox(replay, home, "sandbox-02-default-executor-group", "ex-1"));
            replay(cluster, replay -> sandbox(replay, home, "sandbox-03-custom-executor", "pyex"));
            for (var name : List.of("scheduler-07-launch-group", "scheduler-12-custom-executor")) {
                replay(cluster, replay -> replay.run(Recording.read(name).exchanges()));
            }
            replay(cluster, replay -> bothSides(replay, home));
        }

        // then
        assertThat(differences.unlisted()).isEmpty();
    }

    private interface Script {
        void run(Replay replay) throws IOException;
    }

    private void replay(ReplayedCluster cluster, Script script) throws IOException {
        cluster.have(List.of(Kind.BIG));
        try (var replay = new Replay(cluster, differences)) {
            script.run(replay);
            replay.compareStreams();
        }
    }

    private static void createFetchedFiles(Path files) throws IOException, InterruptedException {
        var script =
                "mkdir dir && touch dir/file script.sh plain.txt && tar czf arch.tar.gz dir && cp arch.tar.gz arch2.tgz";
        assertThat(new ProcessBuilder("sh", "-c", script)
                        .directory(files.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private static void sandbox(Replay replay, Path home, String name, String executor) throws IOException {
        replay.substitute("{WORK_DIR}/files", home + "/files");
        replay.substitute("t2/pyexec2.py", "pyexec.py");
        for (var exchange : Recording.read(name).exchanges()) {
            var recorded = SANDBOX.matcher(exchange.path());
            if (exchange.place().endsWith("browse-" + executor) && recorded.find()) {
                replay.substitute(recorded.group(), onlyRun(home, executor).toString());
            }
            replay.run(List.of(exchange));
        }
    }

    private static Path onlyRun(Path home, String executor) throws IOException {
        try (var paths = Files.walk(home.resolve("agent0/work"))) {
            return paths.filter(path ->
                            Files.isDirectory(path) && path.resolveSibling("").endsWith(executor + "/runs"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Sends the recorded calls of a scheduler and of its executor. The executor's own process only waits. */
    private void bothSides(Replay replay, Path home) throws IOException {
        var scheduler = Recording.read("scheduler-12-custom-executor").exchanges();
        var executor = Recording.read(EXECUTOR).exchanges();
        var subscription = executor.get(1);
        var environment = home.resolve("environment");
        replay.substitute(
                "exec python3 {TOOLS_DIR}/pyexec.py",
                "env > all; mv all %1$s; while [ -e %1$s ]; do sleep 0.1; done".formatted(environment));

        replay.run(steps(scheduler, 1, 2));
        Await.until("the executor runs", () -> Files.exists(environment));
        compareEnvironment(Files.readAllLines(environment));
        replay.run(steps(executor, 1, 7));
        replay.run(steps(scheduler, 3, 5));
        replay.awaitEvents(subscription, 5); // the second LAUNCH
        replay.run(steps(executor, 8, 9));
        replay.run(steps(scheduler, 6, 10));
        replay.awaitEvents(subscription, 9); // MESSAGE and KILL
        replay.run(steps(executor, 10, 11));
        replay.run(steps(scheduler, 11, 13));
        replay.awaitEvents(subscription, 11); // SHUTDOWN
        replay.run(steps(executor, 12, 12));
        replay.awaitEvents(subscription, 12);
        Files.delete(environment);
        replay.run(steps(scheduler, 14, 16));
    }

    private void compareEnvironment(List<String> lines) throws IOException {
        var normal = new Normal(Map.of());
        var recorded = Recording.json(
                Files.readString(Path.of("src/test/resources/mesos-traces", EXECUTOR, "environment.json")));
        for (var variable : recorded.properties()) {
            var prefix = variable.getKey() + "=";
            var line = lines.stream()
                    .filter(one -> one.startsWith(prefix))
                    .findFirst()
                    .orElse("");
            differences.compare(
                    EXECUTOR + "/" + variable.getKey(),
                    normal.of(prefix + variable.getValue().asText().replace("-S0", "")),
                    normal.of(line));
        }
    }

    private static List<Exchange> steps(List<Exchange> all, int first, int last) {
        return all.stream()
                .filter(step -> first <= step.number() && step.number() <= last)
                .toList();
    }
}
