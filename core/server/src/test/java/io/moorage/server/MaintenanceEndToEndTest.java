package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Of two agents of a real {@code up} a service leaves the one whose machine is to be maintained; and one is taken down with its machine
 * while {@code up} is killed, and brought up.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class MaintenanceEndToEndTest {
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

    private JsonNode busyAgent() throws IOException {
        return terminal.run("agents", "-o", "json")
                .json()
                .path("agents")
                .valueStream()
                .filter(agent -> agent.path("tasks").asInt() == 1)
                .findFirst()
                .orElseThrow();
    }

    private JsonNode agent(String id) throws IOException {
        return terminal.run("agents", "-o", "json")
                .json()
                .path("agents")
                .valueStream()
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
    void shouldMoveAServiceBeforeAWindowOpens() throws Exception {
        // given
        up.start("--agents", "2");
        var app = Files.writeString(
                up.home().resolve("app.json"),
                "{\"id\": \"/sleeper\", \"cmd\": \"sleep 600\", \"cpus\": 0.1, \"mem\": 16}");
        assertThat(terminal.run("run", app.toString()).errors()).isEmpty();
        var id = busyAgent().path("id").asText();
        var machine = busyAgent().path("hostname").asText();

        // when
        assertThat(terminal.run("maintenance", "schedule", machine, "--start", "+10m")
                        .errors())
                .isEmpty();

        // then
        up.await("the app runs on the other agent alone", () -> runsElsewhereThan(id));
        assertThat(terminal.run("maintenance").output())
                .containsPattern(machine.toLowerCase(Locale.ROOT) + " +draining")
                .containsPattern(id + " +marathon +accepted");
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldTakeAMachineDownThroughKill9AndBringItUp() throws Exception {
        // given
        up.start("--agents", "2");
        var app = Files.writeString(
                up.home().resolve("app.json"),
                "{\"id\": \"/sleeper\", \"cmd\": \"sleep 600\", \"cpus\": 0.1, \"mem\": 16}");
        assertThat(terminal.run("run", app.toString()).errors()).isEmpty();
        var id = busyAgent().path("id").asText();
        var machine = busyAgent().path("hostname").asText();

        // when
        assertThat(terminal.run("maintenance", "schedule", machine, "--start", "+0s", "--duration", "1h")
                        .errors())
                .isEmpty();
        var down = terminal.run("maintenance", "down", machine);
        up.kill();
        up.start("--agents", "2");

        // then
        assertThat(down.output()).contains("Machine '%s' is down.".formatted(machine));
        up.await("the app runs on the other agent", () -> runsElsewhereThan(id));
        assertThat(terminal.run("maintenance").output()).containsPattern(machine.toLowerCase(Locale.ROOT) + " +down");
        assertThat(agent(id).path("standing").asText()).isEqualTo("DOWN");
        assertThat(agent(id).path("whyNotOffered").asText()).contains("is down for maintenance");

        // when
        assertThat(terminal.run("maintenance", "up", machine).errors()).isEmpty();

        // then
        up.await("the agent is back", () -> agent(id).path("connected").asBoolean());
        assertThat(agent(id).has("whyNotOffered")).isFalse();
        assertThat(runsElsewhereThan(id)).isTrue();
        assertThat(terminal.run("maintenance").output()).contains("No maintenance is scheduled.");
    }
}
