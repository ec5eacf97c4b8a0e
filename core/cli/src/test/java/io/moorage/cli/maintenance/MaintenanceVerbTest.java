package io.moorage.cli.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code moor maintenance} asks and says. */
class MaintenanceVerbTest {
    private static final String PLANNED =
            "{\"start\":\"2030-01-01T00:00:00Z\",\"durationSeconds\":60.0,\"machines\":[{\"hostname\":\"one\"},{\"hostname\":\"two\",\"ip\":\"10.0.0.2\"}]}";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        master.answer("GET /moorage/v1/maintenance/schedule", 200, "{\"windows\":[%s]}".formatted(PLANNED));
        master.answer("PUT /moorage/v1/maintenance/schedule", 200, "{}");
        master.answer("POST /moorage/v1/maintenance/down", 200, "{}");
        master.answer("POST /moorage/v1/maintenance/up", 400, "{\"message\":\"It is not down.\"}");
    }

    @AfterEach
    void end() {
        master.close();
    }

    @Test
    void shouldShowWhatIsPlannedAndWhatIsDown() {
        // given
        master.answer(
                "GET /moorage/v1/maintenance/status",
                200,
                "{\"machines\":[{\"hostname\":\"one\",\"mode\":\"DRAINING\",\"start\":\"2030-01-01T00:00:00Z\",\"durationSeconds\":5400.0,"
                        + "\"agents\":[{\"id\":\"c-A0\",\"tasks\":3,\"inverseOffers\":[{\"framework\":\"web\",\"status\":\"ACCEPT\",\"at\":\"2029-12-31T00:00:00Z\",\"tasks\":2},"
                        + "{\"framework\":\"old\",\"status\":\"UNKNOWN\",\"at\":\"2029-12-31T00:00:00Z\",\"tasks\":1}]}]},{\"ip\":\"10.0.0.2\",\"mode\":\"DOWN\",\"start\":\"2030-01-01T00:00:00Z\",\"agents\":[]}]}");

        // when
        var result = terminal.run("maintenance");

        // then
        assertThat(result.output())
                .containsPattern("MACHINE +MODE +START +DURATION +AGENTS +TASKS")
                .containsPattern("one +draining +in .* +1 +3")
                .containsPattern("10.0.0.2 +down +in .* open +0 +0")
                .containsPattern("AGENT +FRAMEWORK +RESPONSE +SINCE +TASKS")
                .containsPattern("c-A0 +web +accepted .* 2")
                .containsPattern("c-A0 +old +none yet .* 1");
    }

    @Test
    void shouldAddAWindowToWhatIsPlanned() {
        // when
        terminal.run(
                "maintenance",
                "schedule",
                "three",
                "10.0.0.4",
                "--start",
                "2031-02-03T04:05:06Z",
                "--duration",
                "1.5h");

        // then
        assertThat(master.bodies())
                .containsExactly(("{\"windows\":[%s,{\"start\":\"2031-02-03T04:05:06Z\",\"durationSeconds\":5400.0,"
                                + "\"machines\":[{\"hostname\":\"three\"},{\"ip\":\"10.0.0.4\"}]}]}")
                        .formatted(PLANNED));
    }

    @Test
    void shouldTakeTheWholeScheduleFromAFile() throws IOException {
        // given
        var file = Files.writeString(home.resolve("plan.json"), "{\"windows\":[]}");

        // when
        terminal.run("maintenance", "schedule", "--file", file.toString());
        var missing = terminal.run("maintenance", "schedule", "--file", "nowhere.json");

        // then
        assertThat(master.bodies()).containsExactly("{\"windows\":[]}");
        assertThat(missing.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldTakeMachinesOutOfTheSchedule() {
        // when
        terminal.run("maintenance", "cancel", "10.0.0.2");
        terminal.run("maintenance", "cancel", "one", "two");

        // then
        assertThat(master.bodies())
                .containsExactly(
                        "{\"windows\":[{\"start\":\"2030-01-01T00:00:00Z\",\"durationSeconds\":60.0,\"machines\":[{\"hostname\":\"one\"}]}]}",
                        "{\"windows\":[]}");
    }

    @Test
    void shouldTakeDownWhatIsPlannedNamedAsItIsThere() {
        // when
        var down = terminal.run("maintenance", "down", "two");
        var up = terminal.run("maintenance", "up", "one");
        var unknown = terminal.run("maintenance", "down", "three");

        // then
        assertThat(master.bodies()).startsWith("{\"machines\":[{\"hostname\":\"two\",\"ip\":\"10.0.0.2\"}]}");
        assertThat(down.output()).contains("Machine 'two' is down.", "moor maintenance up two");
        assertThat(up.exitCode()).isEqualTo(1);
        assertThat(up.errors()).contains("It is not down.");
        assertThat(unknown.errors()).contains("No maintenance is scheduled for machine 'three'.");
    }

    @Test
    void shouldWarnThatNamedVolumesStay() {
        master.answer("GET /moorage/v1/maintenance/status", 200, """
                {"machines":[{"hostname":"one","mode":"DRAINING","start":"2030-01-01T00:00:00Z",
                  "agents":[{"id":"c-A0","hostname":"one"}]}]}""");
        master.answer("GET /moorage/v1/named-volumes", 200, """
                {"items":[{"name":"db","role":"red","state":"READY"}]}""");

        var scheduled = terminal.run("maintenance", "schedule", "one", "--start", "+1h");
        var down = terminal.run("maintenance", "down", "one");
        var other = terminal.run("maintenance", "down", "two");

        assertThat(scheduled.errors()).contains("Agent 'one' has 1 named volume.", "moor drain one");
        assertThat(down.errors()).isEqualTo(scheduled.errors());
        assertThat(down.exitCode()).isZero();
        assertThat(other.errors()).isEmpty();
    }

    @Test
    void shouldSayWhatIsWrong() {
        // when, then
        for (var wrong : new String[][] {
            {"maintenance", "schedule", "one"},
            {"maintenance", "schedule", "--start", "+1h"},
            {"maintenance", "schedule", "one", "--start", "soon"},
            {"maintenance", "schedule", "one", "--start", "+1h", "--duration", "long"},
            {"maintenance", "down"},
            {"maintenance", "cancel"}
        }) {
            assertThat(terminal.run(wrong).exitCode())
                    .as(String.join(" ", wrong))
                    .isEqualTo(2);
        }
        assertThat(master.bodies()).isEmpty();
    }
}
