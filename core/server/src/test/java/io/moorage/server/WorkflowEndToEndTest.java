package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskFiles;
import io.moorage.cli.Terminal;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workflows of a tenant on three authenticating masters and two agents. */
@Tag("full")
@Tag("scenarios")
@Timeout(120)
class WorkflowEndToEndTest {
    private static LocalCluster up;
    private static TokenHolder operator;
    private static TokenHolder tenant;

    @BeforeAll
    static void start() throws IOException {
        up = new LocalCluster("batch");
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        up.start("--authenticate", "--masters", "3", "--agents", "2");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        tenant = TokenHolder.create(up, "ann --role red");
    }

    @AfterAll
    static void stop() throws IOException {
        up.close();
    }

    @ParameterizedTest
    @CsvSource({
        "ci-pipeline, ci--test, ci--package, packaged with 4 passed tests",
        "best-parameters, tune--train, tune--pick, best of 12: 0.000000000059 RATE=0.4 ROUNDS=8",
        "gang, ring, ring, rank 3 of 4: the sum is 10"
    })
    void shouldRunAnExampleThroughTheDeathOfTheLeader(String example, String middle, String last, String output)
            throws Exception {
        var leader = new MasterTrio(operator).awaitLeader();
        var run = inBackground("run", "../../examples/%s.yaml".formatted(example));
        up.await(
                "the middle step runs",
                () -> run.isDone()
                        || tenant.moor("batch", "results", middle).output().contains(" live "));
        assertThat(run.getNow(null)).isNull();

        leader.destroyForcibly();

        assertThat(run.get().exitCode()).as("%s", run.get()).isZero();
        assertThat(moor("logs", last)).contains(output);
        assertThat(moor("batch", "results", middle, "-o", "json").lines())
                .allMatch(line -> line.contains("\"tries\":1"));
    }

    @Test
    void shouldStreamOneCommandThroughTheDeathOfTheLeader() throws Exception {
        var leader = new MasterTrio(operator).awaitLeader();
        var run = inBackground(
                "batch",
                "run",
                "--cpus",
                "0.1",
                "-e",
                "A=b c",
                "--",
                "sh",
                "-c",
                "echo \"$A $0\"; sleep 3; printf end; echo oops >&2; exit 42",
                "it's $HOME");
        up.await(
                "the workflow runs", () -> run.isDone() || moor("batch", "list").matches("(?s).*run-\\w+ +running.*"));

        leader.destroyForcibly();

        assertThat(run.get().output()).as("%s", run.get()).isEqualTo("b c it's $HOME\nend");
        assertThat(run.get().errors()).contains("oops\n");
        assertThat(run.get().exitCode()).isEqualTo(42);
        assertThat(moor("batch", "list")).doesNotContain("run-");
    }

    @Test
    void shouldMoveFilesBetweenAgentsAndRerunAStepWhoseOutputsAreDeleted() throws Exception {
        transfer("plain", "null");
        var first = result("plain--make").path("taskId").asText();
        assertThat(moor("batch", "outputs", "plain--make", "0").substring(0, 6)).isEqualTo("./out/");
        var other = TokenHolder.create(up, "bob --role blue");
        for (var command :
                List.of("status plain", "results plain", "retry plain", "cancel plain", "outputs plain--make 0")) {
            assertThat(other.moor(("batch " + command).split(" ", -1)).errors())
                    .containsAnyOf("does not exist", "No batch with ID 'plain' exists");
        }

        shell("find d -path '*/%s/*' -name %s -delete".formatted(first, TaskFiles.ARCHIVE));
        checkOnOtherAgent("plain");

        assertThat(result("plain--make").path("taskId").asText()).isNotEqualTo(first);
    }

    @Test
    @Tag("docker")
    @EnabledIf(value = "hasDocker", disabledReason = "needs Docker and busybox-static")
    void shouldMoveFilesBetweenContainersOnTwoAgents() throws Exception {
        var image = "moorage-test/workflow:" + ProcessHandle.current().pid();
        shell(
                "mkdir bin && cp /bin/busybox bin && for p in sh head md5sum mkdir; do ln -s busybox bin/$p; done && tar c bin | docker import - "
                        + image);
        try {
            transfer("boxed", "{docker: {image: '%s'}}".formatted(image));
        } finally {
            shell("docker rmi -f " + image);
        }
    }

    @Test
    void shouldFailAStepThatLacksADeclaredOutput() throws Exception {
        var file = Files.writeString(
                up.home().resolve("lazy.yaml"),
                "{id: lazy, cpus: 0.1, steps: [{name: a, command: 'true', outputs: [x]}]}");

        var run = tenant.moor("run", file.toString());

        assertThat(run.exitCode()).isOne();
        assertThat(run.errors()).contains("'x' does not exist", "moor batch logs lazy--a");
    }

    static boolean hasDocker() throws Exception {
        return new ProcessBuilder("sh", "-c", "test -x /bin/busybox && docker info >/dev/null 2>&1")
                        .start()
                        .waitFor()
                == 0;
    }

    private static void transfer(String id, String container) throws Exception {
        var definition = """
            id: %s
            cpus: 0.1
            mem: 32
            container: %s
            steps:
              - name: make
                command: umask 077; mkdir out; head -c 20000000 /dev/urandom > out/data; md5sum out/data > sum
                outputs: [out, sum]
              - name: check
                after: [make]
                command: cd inputs/make && md5sum -c sum && echo writable > out/data
            """.formatted(id, container);
        moor(
                "run",
                Files.writeString(up.home().resolve(id + ".yaml"), definition).toString());
        checkOnOtherAgent(id);
        assertThat(result(id + "--check").path("agentId"))
                .isNotEqualTo(result(id + "--make").path("agentId"));
    }

    private static void checkOnOtherAgent(String id) throws Exception {
        var producer = result(id + "--make").path("agentId").asText();
        assertThat(operator.moor("deactivate", producer).exitCode()).isZero();
        moor("batch", "retry", id, "--from", "check");
        up.await(
                "the workflow has ended",
                () -> Json.read(moor("batch", "status", id, "-o", "json")).has("endedAt"));
        operator.moor("reactivate", producer);
        assertThat(moor("batch", "status", id)).startsWith(id + ": succeeded");
    }

    private static CompletableFuture<Terminal.Result> inBackground(String... arguments) {
        return CompletableFuture.supplyAsync(() -> tenant.moor(arguments), Thread::startVirtualThread);
    }

    private static JsonNode result(String job) {
        return Json.read(moor("batch", "results", job, "-o", "json"));
    }

    private static String moor(String... arguments) {
        var result = tenant.moor(arguments);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }

    private static void shell(String line) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", line)
                        .directory(up.home().toFile())
                        .start()
                        .waitFor())
                .as(line)
                .isZero();
    }
}
