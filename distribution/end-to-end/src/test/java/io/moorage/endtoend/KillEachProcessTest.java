package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Fault;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** kill -9 of a task, of its agent, of its keeper and of the master, each started separately; then what a client sees. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("gate")
@Tag("faults")
class KillEachProcessTest {
    /** Found again on a command line. */
    private static final String SLEEP = "86411.5";

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = LocalCluster.masterAndAgent();
    }

    @AfterEach
    void deleteApps() {
        cluster.services().deleteAll();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @Test
    void shouldServeTheWebExampleAndReplaceItWhenItIsKilled() throws Exception {
        // given
        var app = Files.readString(Path.of("../../examples/web.json")).replace("\"instances\": 2", "\"instances\": 1");
        cluster.api().put("/moorage/v1/workloads/service", app);
        var first = cluster.services().awaitTask("web", "");
        assertThat(page(first.path("ports").path(0).asInt())).contains("stdout");

        // when
        process(first.path("ports").path(0).asText()).destroyForcibly();
        Fault.TASK_KILLED.record();
        var second = cluster.services().awaitTask("web", first.path("id").asText());

        // then
        assertThat(page(second.path("ports").path(0).asInt())).contains("stdout");
        assertThat(cluster.services()
                        .awaitFailure("web", first.path("id").asText())
                        .path("state")
                        .asText())
                .isEqualTo("TASK_FAILED");
    }

    @Test
    void shouldKeepTasksAndAppsWhenTheMasterIsKilled() throws Exception {
        // given
        cluster.services().create(sleeper());
        var task = cluster.services().awaitTask("sleeper", "").path("id").asText();
        var pid = process(SLEEP).pid();

        // when
        cluster.master().killHard();
        cluster.master().startAgain();
        cluster.await("all are there again", cluster::ready);

        // then
        assertThat(cluster.services().awaitTask("sleeper", "").path("id").asText())
                .isEqualTo(task);
        assertThat(process(SLEEP).pid()).isEqualTo(pid);
    }

    @Test
    void shouldTellTheExitCodeOfATaskThatEndedWhileNoAgentRan() throws Exception {
        // given
        cluster.services()
                .create(
                        "{\"id\":\"waiter\",\"cmd\":\"while [ ! -f go ]; do sleep 0.05; done; exit 7\",\"cpus\":0.1,\"mem\":16,\"backoffSeconds\":300}");
        var task = cluster.services().awaitTask("waiter", "").path("id").asText();
        var sandbox = cluster.sandbox(task);

        // when
        cluster.agent().killHard();
        Files.createFile(sandbox.resolve("go"));
        cluster.await("the task has ended", () -> !alive(sandbox));
        cluster.agent().startAgain();

        // then
        assertThat(cluster.services()
                        .awaitFailure("waiter", task)
                        .path("message")
                        .asText())
                .contains("exited with status 7");
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldTellTheSignalOfATaskThatEndedWhileNoAgentRan() throws Exception {
        // given
        cluster.services().create(sleeper());
        var task = cluster.services().awaitTask("sleeper", "").path("id").asText();

        // when
        cluster.agent().killHard();
        process(SLEEP).destroyForcibly();
        cluster.await(
                "the task has ended",
                () -> Processes.find(cluster.agentData(), SLEEP).isEmpty());
        cluster.agent().startAgain();

        // then
        assertThat(cluster.services()
                        .awaitFailure("sleeper", task)
                        .path("message")
                        .asText())
                .contains("Killed");
        assertThat(cluster.services().awaitTask("sleeper", task).path("id").asText())
                .isNotEqualTo(task);
    }

    @Test
    void shouldKeepTasksWhenTheAgentIsKilled() throws Exception {
        // given
        cluster.services().create(sleeper());
        var task = cluster.services().awaitTask("sleeper", "").path("id").asText();
        var pid = process(SLEEP).pid();

        // when
        cluster.agent().killHard();
        Fault.AGENT_KILLED.record();
        cluster.agent().startAgain();
        cluster.await("the agent is back", cluster::ready);

        // then
        assertThat(cluster.services().awaitTask("sleeper", "").path("id").asText())
                .isEqualTo(task);
        assertThat(process(SLEEP).pid()).isEqualTo(pid);
    }

    @Test
    void shouldKeepTasksWhenTheKeeperIsKilled() throws Exception {
        // given
        cluster.services().create(sleeper());
        var task = cluster.services().awaitTask("sleeper", "").path("id").asText();
        var pid = process(SLEEP).pid();
        long keeper = keeperPid();

        // when
        ProcessHandle.of(keeper).orElseThrow().destroyForcibly();
        Fault.KEEPER_KILLED.record();
        cluster.awaitPresent("another keeper is there", () -> keeperOtherThan(keeper));

        // then it is the same task, and when it ends nobody claims to know how
        assertThat(cluster.services().awaitTask("sleeper", "").path("id").asText())
                .isEqualTo(task);
        assertThat(process(SLEEP).pid()).isEqualTo(pid);
        process(SLEEP).destroyForcibly();
        assertThat(cluster.services().awaitTask("sleeper", task).path("id").asText())
                .isNotEqualTo(task);
        assertThat(cluster.services()
                        .awaitFailure("sleeper", task)
                        .path("message")
                        .asText())
                .startsWith("The exit status of the command is unknown");
    }

    private Optional<Long> keeperOtherThan(long pid) {
        try {
            return Optional.of(keeperPid()).filter(now -> now != pid);
        } catch (IOException | NumberFormatException notWritten) {
            return Optional.empty();
        }
    }

    private static boolean alive(Path sandbox) {
        return ProcessHandle.allProcesses().anyMatch(handle -> Processes.worksBelow(sandbox, handle));
    }

    private static String sleeper() {
        return "{\"id\":\"sleeper\",\"cmd\":\"exec sleep %s\",\"cpus\":0.1,\"mem\":16}".formatted(SLEEP);
    }

    private String page(int port) {
        return cluster.awaitPresent("the page is served", () -> {
            try (var in = URI.create("http://127.0.0.1:" + port + "/").toURL().openStream()) {
                return Optional.of(new String(in.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8));
            } catch (IOException notYet) {
                return Optional.empty();
            }
        });
    }

    private ProcessHandle process(String argument) {
        return cluster.awaitPresent("a process of " + argument, () -> Processes.find(cluster.agentData(), argument));
    }

    private long keeperPid() throws IOException {
        return Long.parseLong(Files.readString(cluster.agentData().resolve("keeper/keeper.pid"))
                .strip());
    }
}
