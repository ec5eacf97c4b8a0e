package io.moorage.cli.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventsVerbTest {
    private static final String RESET = "id: 1-0\nevent: reset\ndata: {\"term\":1,\"sequence\":0}\n\n";
    private static final String DRAINED = """
            {"at":"2026-11-22T09:00:00Z","estimated":true,"status":"info","message":"Agent 'host1' is drained."}""";
    private static final String FAILED = """
            {"at":"2026-11-22T11:00:00Z","status":"warning","message":"Task 't' failed: a\\nb\\u001b[31m."}""";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        master.answerNow("GET /moorage/v1/state", 200, "{\"term\":1,\"sequence\":3}");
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
        // given a turn without sentences, and a fourth that is newer than the state
        stream(turns(DRAINED, "", FAILED, DRAINED));

        // then
        assertThat(terminal.run("events", "--all").output().lines())
                .containsExactly(
                        "2026-11-22T09:00:00Z~ info     Agent 'host1' is drained.",
                        "2026-11-22T11:00:00Z  warning  Task 't' failed: a\\nb\\u001B[31m.");
        assertThat(master.requests()).contains("GET /moorage/v1/events?describe=true&all=true");
        assertThat(terminal.run("events", "-o", "json").output())
                .startsWith("{\"id\":\"1-1\",\"type\":\"turn\",\"data\":{\"term\":1,\"sequence\":1,\"changes\":[");
    }

    @Test
    void shouldFollowAndReportOnlyLaterResets() {
        // given
        stream(RESET + turns(DRAINED, ""));
        stream(RESET);
        master.answer("GET /moorage/v1/events", 401, "{}");

        // when
        var result = terminal.run("events", "-f");

        // then
        assertThat(result.errors()).contains("Cannot authenticate");
        assertThat(result.output().lines())
                .containsExactly(
                        "2026-11-22T09:00:00Z~ info     Agent 'host1' is drained.",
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

    private static String turns(String... notices) {
        return IntStream.rangeClosed(1, notices.length)
                .mapToObj(turn ->
                        "id: 1-%d\nevent: turn\ndata: {\"term\":1,\"sequence\":%d,\"changes\":[{}],\"notices\":[%s]}\n\n"
                                .formatted(turn, turn, notices[turn - 1]))
                .collect(Collectors.joining());
    }
}
