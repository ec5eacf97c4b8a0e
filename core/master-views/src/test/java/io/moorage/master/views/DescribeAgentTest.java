package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DescribeAgentTest {
    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = FakeViews.master();
        terminal = Terminal.at(master, home);
        master.answer("GET /moorage/v1/agents", 200, """
                {"agents":[{"id":"c-A1","hostname":"host1"},{"id":"c-A2","hostname":"web"},
                           {"id":"c-A3","hostname":"twin"},{"id":"c-A4","hostname":"twin"}]}""");
        master.answer("GET /moorage/v1/agents/c-A1", 200, """
                {"id":"c-A1","hostname":"host1","standing":"ADMITTED","connected":true,"tasks":501,
                 "runtimes":[{"name":"process","available":true},{"name":"docker","warning":"No engine."}],
                 "drain":{"state":"DRAINING","since":"2026-11-22T11:55:00Z","waitsFor":"framework 'f'"},
                 "total":{"cpus":4,"mem":8192,"gpus":2},"allocated":{"cpus":1.5,"mem":256},
                 "reclaim":{"enabled":false,"reason":"no cgroups","reclaimed":{},"revocableInUse":{"cpus":2}},
                 "disk":{"managed":false,"usedBytes":{"images":3145728},"fileSystems":[{"name":"data","status":"low",
                         "totalBytes":104857600,"freeBytes":5242880,"totalInodes":10,"freeInodes":8}]},
                 "attributes":{"rack":"r1\\n\\u001b[31m"}}""");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ps", "describe /web", "describe host1", "explain /web", "explain nothing", "frameworks"})
    void shouldNeverAskForAllTasks(String command) {
        terminal.run(command.split(" ", -1));

        assertThat(master.requests())
                .isNotEmpty()
                .noneMatch(request -> request.contains("/v1/state") && !request.contains("omitTasks=true"))
                .noneMatch(request -> request.endsWith("view=tasks") || request.endsWith("/agents?partial=true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"c-A1", "A1", "host1"})
    void shouldShowStateResourcesAndTasks(String name) throws IOException {
        // given
        master.answer("GET /moorage/v1/usage/top", 200, """
                {"items":[{"tasks":501,"measuredTasks":500,"used":{"cpus":0.25,"mem":31.99}}]}""");
        master.answer("GET /moorage/v1/lists/tasks", 200, """
                {"total":501,"items":[{"id":"t1","framework":"batch","role":"ci","status":"running",
                                       "resources":{"cpus":1.5,"mem":256}}]}""");

        // when
        var text = terminal.run("describe", name).output();
        var json = terminal.run("describe", name, "-o", "json").json();

        // then
        assertThat(text.replaceAll(" +", " "))
                .startsWith("host1: draining\n")
                .contains("attributes rack:r1\\n\\u001B[31m\n", "runtimes process\n", "warning No engine.")
                .contains("drain draining, started 5 min ago", "waiting for framework 'f'")
                .contains("cpus 4 1.5 0.25 - 2\n", "gpus 2 0 - - -\n", "mem 8 GiB 256 MiB 32 MiB - -\n")
                .contains(
                        "disk data: low, 5 MiB of 100 MiB free, 20% of inodes used",
                        "disk use images 3 MiB", "no --manage-disk")
                .contains("reclaim off: no cgroups", "Not measured: 1 task.")
                .contains("t1 batch ci running 1.5 256 MiB", "Showing 500 of 501 tasks.");
        assertThat(json.path("tasks").asInt()).isEqualTo(501);
        assertThat(json.at("/used/cpus").asDouble()).isEqualTo(0.25);
        assertThat(json.at("/activeTasks/0/id").asText()).isEqualTo("t1");
    }

    @Test
    void shouldPreferAnAppToAnAgentOfTheSameName() throws IOException {
        assertThat(terminal.run("describe", "web").output()).startsWith("/web");
    }

    @Test
    void shouldAcceptOnlyTheFullIdWhileWorkloadsCannotBeListed() {
        // given
        master.answerNow("GET /moorage/v1/workloads", 500, "{}");

        // then
        assertThat(terminal.run("describe", "c-A1").output()).startsWith("host1: draining");
        assertThat(terminal.run("describe", "host1").exitCode()).isNotZero();
    }

    @Test
    void shouldReportAnAmbiguousOrUnknownName() {
        assertThat(terminal.run("describe", "twin").errors()).contains("more than one agent", "c-A3, c-A4");
        assertThat(terminal.run("describe", "nope").errors()).contains("'nope' not found.", "'moor agents'");
    }
}
