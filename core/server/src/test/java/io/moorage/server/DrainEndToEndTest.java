package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** One of two agents of a real {@code up} is drained while {@code up} is killed, and marked gone after that. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class DrainEndToEndTest {
    private LocalCluster up;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        up = new LocalCluster("marathon-like");
        terminal = Terminal.at(up);
    }

    @AfterEach
    void end() throws IOException {
        up.close();
    }

    private List<JsonNode> agents() throws IOException {
        return terminal.run("agents", "-o", "json")
                .json()
                .path("agents")
                .valueStream()
                .toList();
    }

    private JsonNode agent(String id) throws IOException {
        return agents().stream()
                .filter(agent -> agent.path("id").asText().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private boolean runsElsewhereThan(String id) throws IOException {
        var tasks = terminal.run("ps", "--tasks", "-o", "json").json().path("tasks");
        return tasks.size() == 1
                && tasks.path(0).path("state").asText().equals("TASK_RUNNING")
                && !tasks.path(0).path("slaveId").asText().equals(id);
    }

    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldHaveANewAgentAfterTheOnlyOneWasMarkedGone() throws Exception {
        // given
        up.start();
        var id = agents().getFirst().path("id").asText();
        assertThat(terminal.run("mark-gone", id).errors()).isEmpty();

        // when
        up.kill();
        up.start();

        // then
        assertThat(agents()).hasSize(2).satisfiesOnlyOnce(agent -> {
            assertThat(agent.path("id").asText()).isNotEqualTo(id);
            assertThat(agent.path("connected").asBoolean()).isTrue();
        });
        assertThat(agent(id).path("standing").asText()).isEqualTo("GONE");
    }

    /** It ignores SIGTERM, so that the kill of {@code up} comes before its end. */
    @Test
    @Tag("full")
    @Tag("scenarios")
    void shouldDrainThroughKill9AndGiveUpAnAgent() throws Exception {
        // given
        up.start("--agents", "2");
        var app = Files.writeString(
                up.home().resolve("app.json"),
                "{\"id\": \"/stubborn\", \"cmd\": \"trap '' TERM; while true; do sleep 0.1; done\", \"cpus\": 0.1, \"mem\": 16}");
        assertThat(terminal.run("run", app.toString()).errors()).isEmpty();
        var id = agents().stream()
                .filter(agent -> agent.path("tasks").asInt() == 1)
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();

        // when
        var drain = terminal.run("drain", id, "--grace", "2s", "--detach");
        up.kill();
        up.start("--agents", "2");

        // then
        var name = agent(id).path("hostname").asText();
        assertThat(drain.output()).contains("Agent '%s' is draining.".formatted(name));
        assertThat(terminal.run("drain", id, "--grace", "2s").output())
                .contains("Agent '%s' is drained.".formatted(name));
        up.await("the app runs on the other agent", () -> runsElsewhereThan(id));
        assertThat(agent(id).path("whyNotOffered").asText()).contains("is drained");

        // when
        assertThat(terminal.run("reactivate", id).errors()).isEmpty();
        assertThat(agent(id).has("whyNotOffered")).isFalse();
        assertThat(terminal.run("mark-gone", id).errors()).isEmpty();

        // then
        assertThat(agent(id).path("standing").asText()).isEqualTo("GONE");
        assertThat(runsElsewhereThan(id)).isTrue();

        // when
        up.kill();
        up.start("--agents", "2");

        // then
        assertThat(agent(id).path("connected").asBoolean()).isFalse();
        assertThat(runsElsewhereThan(id)).isTrue();
        // A keeper closes its connection before its process exits.
        up.await("only the agent with a task has a keeper", () -> keepers().size() == 1);
    }

    private List<ProcessHandle> keepers() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info()
                        .arguments()
                        .filter(arguments -> List.of(arguments).contains("io.moorage.agent.keeper.KeeperMain")
                                && String.join(" ", arguments)
                                        .contains(up.data().toString()))
                        .isPresent())
                .toList();
    }
}
