package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Arrays with {@code reuse} on a real master and agent. */
@Tag("gate")
class ReuseEndToEndTest {
    @RegisterExtension
    static final SharedCluster SHARED = new SharedCluster();

    private static final AtomicInteger JOBS = new AtomicInteger();

    private final String job = SHARED.id("j" + JOBS.incrementAndGet());

    @Test
    void shouldLoseNoResultAndRepeatNoIndexWhenTheAgentAndTheMasterAreKilled() throws Exception {
        try (var cluster = new LocalCluster("marathon-like", "batch").startMasterAndAgent()) {
            cluster.await(
                    "batch runs", () -> cluster.api().get("/moorage/v1/batch").has("jobs"));
            var runs = Files.createFile(cluster.home().resolve("runs"));
            submit(cluster, """
                array: 1000
                concurrency: 3
                command: echo $MOORAGE_INDEX >>%s; sleep 0.02; exit $((MOORAGE_INDEX %% 7))
                """.formatted(runs));

            for (var process : List.of(cluster.agent(), cluster.master())) {
                int before = Files.readAllLines(runs).size();
                cluster.await("more have run", () -> Files.readAllLines(runs).size() > before + 150);
                process.killHard();
                process.startAgain();
            }

            assertThat(results(cluster))
                    .hasSize(1000)
                    .allSatisfy(result -> assertThat(result.path("exitCode").asInt(-1))
                            .isEqualTo(result.path("index").asInt() % 7));
            assertThat(Files.readAllLines(runs)).hasSize(1000).doesNotHaveDuplicates();
        }
    }

    @Test
    void shouldKeepTheLogResultRetriesAndTimeLimitOfEachIndex() throws Exception {
        checkIndexes("");
    }

    @Test
    @Tag("docker")
    void shouldRunInAnImageWithOnlyAShell() throws Exception {
        var image = "moorage-test/reuse:" + ProcessHandle.current().pid();
        shell("mkdir bin && cp /bin/busybox bin && for p in sh mkdir sleep; do ln -s busybox bin/$p; done"
                + " && tar c bin | docker import - " + image);
        try {
            checkIndexes("image: " + image);
            var size = "busybox df -m /dev/shm";
            var run = List.of("batch", "run", "--image", image, "--mem", "200", "--cpus", "0.1");
            for (var flags : List.of(List.of("--"), List.of("--shm-size", "100", "--"))) {
                var words = Stream.of(run, flags, List.of("sh", "-c", size)).flatMap(List::stream);
                assertThat(Terminal.at(SHARED.cluster())
                                .run(words.toArray(String[]::new))
                                .output())
                        .containsPattern("shm +%d ".formatted(flags.size() == 1 ? 200 : 100));
            }
        } finally {
            shell("docker rmi -f " + image);
        }
    }

    @Test
    @Tag("root")
    void shouldBlameTheMemoryLimitOnTheIndexThatExceededIt() throws Exception {
        var cluster = SHARED.cluster();
        submit(
                cluster,
                "concurrency: 1\ntasks: ['head -c 300m /dev/zero | tail -n 1 >/dev/null; exit 1', 'true', 'exit 143']");

        assertThat(results(cluster))
                .map(result -> result.path("outcome").asText("ok"))
                .containsExactly("out_of_memory", "ok", "exited");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPrintTheErrorOfAnIndexThatTheReportDoesNotList(boolean reuse) throws Exception {
        var cluster = SHARED.cluster();
        var file = Files.writeString(cluster.home().resolve("j.yaml"), """
                kind: batch
                id: %s
                role: %s
                reuse: %s
                array: 102
                cpus: 0.1
                mem: 32
                command: test $MOORAGE_INDEX != 101 || { echo "no input $MOORAGE_INDEX" >&2; exit 1; }
                """.formatted(job, SHARED.role(), reuse));

        var run = Terminal.at(cluster).run("run", file.toString(), "--master", cluster.address());

        assertThat(run.errors())
                .contains("1 of 102 tasks in '%s' failed.".formatted(job), "Last lines of stderr", "no input 101");
    }

    private void checkIndexes(String fields) throws IOException {
        var cluster = SHARED.cluster();
        var terminal = Terminal.at(cluster);
        submit(cluster, """
                concurrency: 1
                timeoutSeconds: 8
                retry: {attempts: 2, exitCodes: [75]}
                matrix:
                  WORD: [plain, "it's $(a) `b`\\n;", retry, hang, kill, cleanup]
                command: |
                  echo "$WORD"; echo "try $MOORAGE_TRY" >&2; echo "result $MOORAGE_INDEX" >>"$MOORAGE_RESULT"
                  case $WORD$MOORAGE_TRY in retry1) exit 75 ;; hang1) sleep 600 ;; kill1) kill -9 $$ ;; esac
                  case $WORD in cleanup) trap 'trap "" TERM; kill 0' EXIT; sleep 600 & ;; esac
                """ + fields);

        var results = results(cluster);

        assertThat(results)
                .map(result -> result.path("outcome").asText("ok") + " " + result.path("tries"))
                .containsExactly(
                        "ok 1",
                        "ok 1",
                        "ok 2",
                        "timed_out 1",
                        results.get(4).has("signal") ? "signalled 1" : "exited 1",
                        "ok 1");
        assertThat(results.get(1).path("taskId")).isEqualTo(results.get(0).path("taskId"));
        assertThat(terminal.run("batch", "logs", job, "1").output()).isEqualTo("it's $(a) `b`\n;\n");
        assertThat(terminal.run("batch", "logs", job, "2", "--stderr").output()).endsWith("try 2\n");
        assertThat(terminal.run("batch", "outputs", job, "2").output()).isEqualTo("result 2\n");
        assertThat(terminal.run("logs", job).output()).contains(".slot1[0] | plain\n");
        assertThat(terminal.run("logs", "batch:" + job).output()).contains(".slot1[0] | plain\n");
    }

    private void submit(LocalCluster cluster, String fields) throws IOException {
        var file = Files.writeString(
                cluster.home().resolve("j.yaml"),
                "kind: batch\nid: %s\nrole: %s\nreuse: true\ncpus: 0.1\nmem: 32\n%s"
                        .formatted(job, SHARED.role(), fields));
        assertThat(Terminal.at(cluster)
                        .run("run", file.toString(), "--detach", "--master", cluster.address())
                        .errors())
                .isEmpty();
    }

    private List<JsonNode> results(LocalCluster cluster) {
        cluster.await(
                "the job has ended",
                () -> cluster.api().get("/moorage/v1/batch/" + job).has("endedAt"));
        return cluster.api()
                .get("/moorage/v1/batch/" + job + "/results")
                .path("results")
                .valueStream()
                .toList();
    }

    private void shell(String line) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", line)
                        .directory(SHARED.cluster().home().toFile())
                        .start()
                        .waitFor())
                .isZero();
    }
}
