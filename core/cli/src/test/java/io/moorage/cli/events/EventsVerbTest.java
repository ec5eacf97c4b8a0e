package io.moorage.cli.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventsVerbTest {
    private static final String RESET = "id: 1-0\nevent: reset\ndata: {\"term\":1,\"sequence\":0}\n\n";
    private static final String TASK_ID = "web.instance-5c08b95f-1._app.1";
    private static final String TASK = """
            "task":{"frameworkId":"F0","taskId":"web.instance-5c08b95f-1._app.1"},"agentId":"A0\"""";
    private static final String DRAINED = """
            {"@":"AgentDrained","agentId":"A0"}""";
    private static final String KILL = "{\"@\":\"KillIntended\"," + TASK + "}";
    private static final String ACCEPTED = "{\"@\":\"TaskAccepted\"," + TASK + "}";
    private static final String FAILED = """
            {"@":"TaskUpdated",%s,"latest":"TASK_FAILED",
            "status":{"taskId":"web.instance-5c08b95f-1._app.1","state":"TASK_FAILED","source":"EXECUTOR",
            "message":"a\\nb\\u001b[31m","agentId":"A0","timestamp":1795345200,
            "uuid":"f985037b-5b9d-43b7-8467-4e8c6718f0b3","exit":{"@":"Exited","code":3},"healthResults":[]}}""".formatted(TASK);

    /** The master's words for each change. It has none for bookkeeping. */
    private static final Map<String, String> NOTICES = Map.of(
            DRAINED, notice("agent", "A0", "info", "Agent 'host1' is drained."),
            KILL, notice("task", TASK_ID, "info", "Task '" + TASK_ID + "' is being killed."),
            FAILED, notice("task", TASK_ID, "warning", "Task '" + TASK_ID + "' failed on 'host1': a\\nb\\u001b[31m."),
            ACCEPTED, "[]");

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        master.answerNow("GET /moorage/v1/state", 200, """
                {"term":1,"sequence":5,"agents":[{"id":"A0","hostname":"host1"}],
                 "frameworks":[{"id":"F0","name":"marathon"}]}""");
        master.answer("GET /moorage/v1/lists/changes", 200, """
                {"items":[{"at":"2026-11-22T11:30:00.5Z","status":"info","message":"Agent 'host1' is drained."},
                          {"at":"2026-11-22T09:00:00Z","status":"info","message":"Agent 'host1' is drained."}]}""");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldPrintEachPastEventOnOneLineWithItsTime() {
        // given a status that the agent repeats, and a sixth event that is newer than the state
        stream(turns(DRAINED, KILL + "|" + ACCEPTED, FAILED, FAILED, DRAINED, KILL));

        // then
        assertThat(terminal.run("events").output().lines())
                .containsExactly(
                        "2026-11-22T09:00:00Z  info     Agent 'host1' is drained.",
                        "2026-11-22T11:00:00Z~ info     Task 'web.5c08b95f' is being killed.",
                        "2026-11-22T11:00:00Z  warning  Task 'web.5c08b95f' failed on 'host1': a\\nb\\u001B[31m.",
                        "2026-11-22T11:30:00Z  info     Agent 'host1' is drained.");
    }

    @Test
    void shouldSummarizeBookkeepingOnRequestAndUnknownChangesAlways() {
        // given
        stream(turns(ACCEPTED, "{\"@\":\"AgentUpgraded\",\"agentId\":\"A0\",\"to\":{\"version\":9}}"));

        // then
        assertThat(terminal.run("events").output())
                .endsWith(" Agent upgraded: agent 'host1'.\n")
                .hasLineCount(1);
        assertThat(terminal.run("events", "--all").output())
                .contains(" Task accepted: task 'web.5c08b95f', framework 'marathon', agent 'host1'.\n")
                .hasLineCount(2);
        assertThat(terminal.run("events", "-o", "json").output())
                .startsWith("{\"id\":\"1-1\",\"type\":\"turn\",\"data\":{\"term\":1,\"sequence\":1,\"changes\":["
                        + ACCEPTED);
    }

    @Test
    void shouldFollowWithArrivalTimesAndReportOnlyLaterResets() {
        // given
        stream(RESET + turns(DRAINED, ACCEPTED));
        stream(RESET);
        master.answer("GET /moorage/v1/events", 401, "{}");

        // when
        var result = terminal.run("events", "-f");

        // then
        assertThat(result.errors()).contains("Cannot authenticate");
        assertThat(result.output().lines())
                .containsExactly(
                        "2026-11-22T12:00:00Z  info     Agent 'host1' is drained.",
                        "2026-11-22T12:00:00Z  warning  The event stream restarted; some events may be missing.");
    }

    @Test
    void shouldShowRecentChangesWhenTheMasterHasDroppedEvents() {
        // given
        stream(RESET);

        // when
        var result = terminal.run("events");

        // then
        assertThat(result.errors()).contains("no longer has all events");
        assertThat(result.output()).containsSubsequence("09:00:00Z  info", "11:30:00Z  info");
    }

    private void stream(String events) {
        master.answer("GET /moorage/v1/events", 200, "text/event-stream", events);
    }

    private static String notice(String type, String id, String status, String message) {
        return """
                [{"subject":{"type":"%s","id":"%s"},"status":"%s","message":"%s"}]""".formatted(type, id, status, message);
    }

    /** A bar separates the changes of one turn. */
    private static String turns(String... changes) {
        return IntStream.rangeClosed(1, changes.length)
                .mapToObj(turn ->
                        "id: 1-%d\nevent: turn\ndata: {\"term\":1,\"sequence\":%d,\"changes\":[%s],\"notices\":[%s]}\n\n"
                                .formatted(
                                        turn,
                                        turn,
                                        changes[turn - 1].replace("\n", "").replace('|', ','),
                                        Stream.of(changes[turn - 1].split("\\|", -1))
                                                .map(change -> NOTICES.getOrDefault(change, "null"))
                                                .collect(Collectors.joining(","))))
                .collect(Collectors.joining());
    }
}
