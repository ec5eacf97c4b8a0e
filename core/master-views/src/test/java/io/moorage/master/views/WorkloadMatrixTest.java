package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs every workload command on every kind, with and without the kind's prefix. */
class WorkloadMatrixTest {
    private static final Map<String, String> IDS =
            Map.of("service", "/web", "pod", "/clock", "cron", "nightly", "batch", "sweep", "crew", "demo");

    private static final String KINDS = "/moorage/v1/workloads";

    /**
     * Each cell is a part of the command's output or of a request that it sends. A cell in parentheses is a part of
     * the advice for a command that the kind does not support.
     */
    private static final String MATRIX = """
            command             | service                  | pod                    | cron                 | batch               | crew
            describe ID         | service:/web: ready      | pod:/clock: ready      | cron:nightly: ready  | batch:sweep: ready  | crew:demo: ready
            explain ID          | service:/web: ready      | pod:/clock: ready      | cron:nightly         | batch:sweep         | crew:demo: ready
            logs ID             | from service             | from pod               | from cron            | from batch          | from crew
            exec ID -- true     | f/service-1/exec         | f/pod-1/exec           | f/cron-1/exec        | f/batch-1/exec      | f/crew-1/exec
            signal ID HUP       | HUP to service-1         | HUP to pod-1           | HUP to cron-1        | HUP to batch-1      | HUP to crew-1
            kill ID             | action=kill              | action=kill            | action=kill          | action=kill         | action=kill
            rm ID               | Removed service:/web     | Removed pod:/clock     | Removed cron:nightly | Removed batch:sweep | Removed crew:demo
            scale ID 1          | service:/web from 0 to 1 | pod:/clock from 0 to 1 | (moor run FILE)      | (moor run FILE)     | of crew:demo to 1
            restart ID          | action=restart           | action=restart         | (moor run FILE)      | action=restart      | action=restart
            history ID          | ann                      | ann                    | ann                  | ann                 | ann
            diff ID             | mem: 1 -> 2              | mem: 1 -> 2            | mem: 1 -> 2          | mem: 1 -> 2         | mem: 1 -> 2
            rollback ID         | action=rollback          | action=rollback        | action=rollback      | action=rollback     | action=rollback
            pause ID            | action=pause             | action=pause           | action=pause         | action=pause        | action=pause
            resume ID --detach  | action=resume            | action=resume          | action=resume        | action=resume       | action=resume
            promote ID --detach | action=promote           | action=promote         | (moor run FILE)      | (moor run FILE)     | (moor run FILE)
            """;

    @TempDir
    private static Path home;

    private static FakeMaster master;

    @BeforeAll
    static void start() throws IOException {
        master = FakeViews.master();
        master.answer(
                "GET " + KINDS,
                200,
                "{\"kinds\":%s}"
                        .formatted(IDS.keySet().stream()
                                .map("{\"name\":\"%1$s\",\"plugin\":\"%1$s\",\"frameworkId\":\"f\"}"::formatted)
                                .toList()));
        IDS.forEach((kind, id) -> {
            var path = KINDS + "/" + kind + (id.startsWith("/") ? "" : "/") + id;
            master.answerNow("GET " + path, 200, """
                    {"id":"%s","state":"READY","components":[{"name":"main","ready":1,"desired":1,"scalable":%b}],
                     "status":{},%s"tasks":[{"id":"%s-1","agentId":"a","host":"h","state":"TASK_RUNNING"}]}""".formatted(
                                    id,
                                    !kind.matches("cron|batch"),
                                    kind.matches("cron|batch") ? "\"lifetime\":\"finite\"," : rollout(kind),
                                    kind))
                    .answer("POST " + path, 200, "{\"component\":\"main\"}")
                    .answer("GET " + path + "?view=actions", 200, actions(kind))
                    .answer(
                            "GET " + path + "?view=versions",
                            200,
                            "{\"versions\":[{\"version\":\"v1\",\"author\":\"ann\"}]}")
                    .answer(
                            "GET " + path + "?view=diff&from=1&to=0",
                            200,
                            "{\"before\":{\"mem\":1},\"after\":{\"mem\":2}}")
                    .answer("DELETE " + path, 200, "{}")
                    .answer("POST /moorage/v1/tasks/f/%s-1/signal".formatted(kind), 200, "{}")
                    .answer("GET /moorage/v1/tasks/f/%s-1/file".formatted(kind), 200, "text/plain", "from " + kind);
        });
    }

    private static String rollout(String kind) {
        return kind.equals("crew") ? "" : "\"rollout\":{\"stage\":\"SETTLED\"},";
    }

    private static String actions(String kind) {
        return "{\"actions\":%s}"
                .formatted(Stream.of("restart", "kill", "pause", "resume", "rollback", "promote")
                        .filter(name -> !name.equals("promote") || kind.matches("service|pod"))
                        .filter(name -> !(kind + name).equals("cronrestart"))
                        .map("{\"name\":\"%s\"}"::formatted)
                        .toList());
    }

    @AfterAll
    static void stop() {
        master.close();
    }

    static Stream<Arguments> cells() {
        var rows = MATRIX.lines().map(line -> List.of(line.split(" *\\| ", -1))).toList();
        var cells = Stream.<Arguments>builder();
        for (var row : rows.subList(1, rows.size())) {
            for (int column = 1; column < row.size(); column++) {
                var kind = rows.getFirst().get(column);
                var expected = row.get(column);
                cells.add(Arguments.of(row.getFirst().replace("ID", IDS.get(kind)), kind, expected));
                cells.add(Arguments.of(row.getFirst().replace("ID", kind + ":" + IDS.get(kind)), kind, expected));
            }
        }
        return cells.build();
    }

    @ParameterizedTest(name = "moor {0}")
    @MethodSource("cells")
    void shouldApplyTheCommandOrNameAnAlternative(String line, String kind, String expected) {
        // given
        var words = line.split(" ", -1);
        int earlier = master.requests().size();

        // when
        var result = Terminal.at(master, home).run(words);

        // then
        var requests = master.requests().stream().skip(earlier).toList();
        if (expected.startsWith("(")) {
            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errors())
                    .contains("The kind '%s' does not support 'moor %s'.".formatted(kind, words[0]))
                    .contains(expected.substring(1, expected.length() - 1));
            assertThat(requests).allMatch(request -> request.startsWith("GET "));
        } else {
            // The fake master opens no exec session.
            assertThat(result.exitCode()).as(result.errors()).isEqualTo(words[0].equals("exec") ? 1 : 0);
            assertThat(result.output() + requests).contains(expected);
        }
    }

    @ParameterizedTest(name = "moor {0}")
    @ValueSource(strings = {"jobs cron:nightly", "jobs cron:nightly --kill", "batch status batch:sweep"})
    void shouldAcceptThePrefixInTheCommandsOfOneKind(String line) {
        var prefixed = Terminal.at(master, home).run(line.split(" ", -1));
        var plain = Terminal.at(master, home).run(line.replaceFirst("\\w+:", "").split(" ", -1));

        assertThat(prefixed.exitCode()).as(prefixed.errors()).isZero();
        assertThat(prefixed.output()).isEqualTo(plain.output());
    }

    @Test
    void shouldSayThatThePrefixLimitedTheSearch() {
        assertThat(Terminal.at(master, home).run("describe", "service:nightly").errors())
                .contains("No workload of the kind 'service' has the full ID 'nightly'.", "Leave out the prefix");
    }

    @Test
    void shouldNotAbbreviateAPrefixedId() throws IOException {
        try (var other = FakeViews.master()) {
            other.answerNow(FakeMaster.SERVICES + "/web", 404, "{}");

            assertThat(Terminal.at(other, home).run("rm", "service:/web").errors())
                    .contains("'service:/web' not found.");
        }
    }
}
