package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the verbs ask and say that decide of agents. */
class AgentVerbsTest {
    private static final String AGENT = """
            {"id":"c-A%d","hostname":"%s","standing":"ADMITTED","since":"2026-01-01T00:00:00Z","connected":true,"tasks":%d%s}""";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void prepare() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
        master.answer(
                "GET /moorage/v1/agents",
                200,
                "{\"agents\":[%s,%s]}"
                        .formatted(
                                AGENT.formatted(0, "one", 2, ",\"maintenance\":{\"start\":\"2100-01-01T00:00:00Z\"}"),
                                AGENT.formatted(
                                        1,
                                        "two",
                                        0,
                                        ",\"drain\":{\"state\":\"DRAINED\"},\"deactivatedAt\":\"2026-01-01T00:00:00Z\",\"whyNotOffered\":\"It is drained.\"")));
    }

    @AfterEach
    void end() {
        master.close();
    }

    @Test
    void shouldListAgents() {
        // when
        var result = terminal.run("agents");

        // then
        assertThat(result.output())
                .containsPattern("AGENT +HOST +STATE +OFFERED +TASKS +SINCE")
                .containsPattern("c-A0 +one +connected, maintenance in .* +yes +2")
                .containsPattern("c-A1 +two +drained +no +0");
    }

    @Test
    void shouldReportMissingRuntimesAndUnenforcedLimits() {
        // given
        master.answerNow("GET /moorage/v1/agents", 200, """
                {"agents":[{"id":"c-A0","hostname":"old"},{"id":"c-A1","hostname":"new","runtimes":[
                  {"name":"process","available":true,"warning":"No limits."},
                  {"name":"podman","available":false,"warning":"No engine."},
                  {"name":"docker","available":false,"warning":"No engine."}]}]}""");

        // when
        var result = terminal.run("agents");

        // then
        assertThat(result.output())
                .containsPattern("old .* unknown +- +-\n")
                .containsPattern("new .* process +- +-\n")
                .contains("Warning: new: No limits.", "Warning: new: No engine.");
    }

    @Test
    void shouldFindAnAgentByTheEndOfItsIdOrByItsHost() {
        // given
        master.answer("POST /moorage/v1/agents/c-A0/deactivate", 200, "{}");
        master.answer("POST /moorage/v1/agents/c-A1/reactivate", 200, "{}");

        // when
        var deactivated = terminal.run("deactivate", "one");
        var reactivated = terminal.run("reactivate", "A1");

        // then
        assertThat(deactivated.output()).contains("Deactivated agent 'one'.", "moor reactivate one");
        assertThat(reactivated.output()).contains("Reactivated agent 'two'.");
    }

    @Test
    void shouldFindTheNewAgentOfAHostThatWasMarkedGone() {
        // given
        var gone = AGENT.formatted(0, "one", 0, "").replace("ADMITTED", "GONE");
        master.answerNow(
                "GET /moorage/v1/agents",
                200,
                "{\"agents\":[%s,%s]}".formatted(gone, AGENT.formatted(1, "one", 2, "")));
        master.answer("POST /moorage/v1/agents/c-A1/deactivate", 200, "{}");

        // when
        var result = terminal.run("deactivate", "one");

        // then
        assertThat(result.output()).contains("Deactivated agent 'one'.");
    }

    @Test
    void shouldSayWhoIsMeantWhenNobodyOrSeveralAre() {
        // when
        var nobody = terminal.run("drain", "three");
        master.answerNow(
                "GET /moorage/v1/agents",
                200,
                "{\"agents\":[%s,%s]}".formatted(AGENT.formatted(0, "one", 2, ""), AGENT.formatted(1, "one", 2, "")));
        var several = terminal.run("drain", "one");

        // then
        assertThat(nobody.exitCode()).isEqualTo(1);
        assertThat(nobody.errors()).contains("Agent 'three' not found.", "moor agents");
        assertThat(several.exitCode()).isEqualTo(1);
        assertThat(several.errors()).contains("'one' matches more than one agent.", "c-A0, c-A1");
    }

    @Test
    void shouldWaitUntilTheAgentIsDrained() {
        // given
        master.answer(
                "GET /moorage/v1/agents/c-A0", 200, AGENT.formatted(0, "one", 2, ",\"tasksWithVolumes\":[\"db\"]"));
        master.answer("POST /moorage/v1/agents/c-A0/drain", 200, "{}");
        master.answer(
                "GET /moorage/v1/agents/c-A0",
                200,
                AGENT.formatted(0, "one", 2, ",\"drain\":{\"state\":\"DRAINING\"}"));
        master.answer(
                "GET /moorage/v1/agents/c-A0", 200, AGENT.formatted(0, "one", 0, ",\"drain\":{\"state\":\"DRAINED\"}"));

        // when
        var result = terminal.run("drain", "one", "--grace", "1.5m");

        // then
        assertThat(result.output()).contains("Draining agent 'one': 2 tasks left.", "Agent 'one' is drained.");
        assertThat(result.errors()).contains("cannot move to another agent: db.", "moor reactivate one");
        assertThat(master.bodies()).containsExactly("{\"markGone\":false,\"maxGracePeriodSeconds\":90.0}");
    }

    @Test
    void shouldWarnOfServicesThatADrainLeftShort() {
        // given
        var services = """
                {"items":[{"id":"/web","ready":%d,"desired":3},{"id":"/broken","ready":0,"desired":1},
                          {"id":"/logs","ready":%2$d,"desired":%2$d}]}""";
        master.answer("GET /moorage/v1/lists/workloads", 200, services.formatted(3, 2));
        master.answer("GET /moorage/v1/lists/workloads", 200, services.formatted(1, 1));
        master.answer("POST /moorage/v1/agents/c-A0/drain", 200, "{}");
        master.answer(
                "GET /moorage/v1/agents/c-A0", 200, AGENT.formatted(0, "one", 0, ",\"drain\":{\"state\":\"DRAINED\"}"));

        // when
        var result = terminal.run("drain", "one");

        // then
        assertThat(result.errors())
                .contains("'/web' is left with 1 of 3 instances ready.")
                .doesNotContain("/broken", "/logs");
    }

    @Test
    void shouldGiveUpWaiting() {
        // given
        master.answer("POST /moorage/v1/agents/c-A0/drain", 200, "{}");
        master.answer(
                "GET /moorage/v1/agents/c-A0",
                200,
                AGENT.formatted(
                        0, "one", 2, ",\"drain\":{\"state\":\"DRAINING\",\"waitsFor\":\"framework 'f' to wake up\"}"));

        // when
        var result = terminal.run("drain", "one", "--timeout", "-1");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains(
                        "Timed out waiting for agent 'one' to drain.",
                        "2 tasks are still on the agent. Waiting for framework 'f' to wake up.");
    }

    @Test
    void shouldMarkGoneAndSayWhyNot() {
        // given
        master.answer("POST /moorage/v1/agents/c-A0/gone", 409, "{\"message\":\"Cannot mark gone.\"}");

        // when
        var refused = terminal.run("mark-gone", "one");
        var wrong = terminal.run("drain", "one", "--grace", "soon");

        // then
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.errors()).contains("The 'gone' request for agent 'one' failed.", "Cannot mark gone.");
        assertThat(wrong.exitCode()).isEqualTo(2);
        assertThat(wrong.errors()).contains("Invalid value for --grace: 'soon'.");
    }

    @Test
    void shouldNameTheClusterResourcesThatMarkingGoneFrees() {
        master.answer("POST /moorage/v1/agents/c-A0/gone", 200, "{}");
        master.answer("POST /moorage/v1/agents/c-A1/gone", 200, "{}");
        master.answer(
                "GET /moorage/v1/cluster-resources",
                200,
                "{\"resources\":[{\"name\":\"seats\",\"byAgent\":{\"c-A0\":2.0,\"c-A7\":5.0}}]}");

        assertThat(terminal.run("mark-gone", "one").output()).contains("Freed 2 of cluster resource 'seats'.");
        assertThat(terminal.run("mark-gone", "two").output())
                .contains("Marked agent 'two' as gone.")
                .doesNotContain("Freed");
    }

    @Test
    void shouldReserveForARole() {
        // given
        master.answer("POST /moorage/v1/agents/c-A0/reserve", 200, "{}");

        // when
        var result = terminal.run("reserve", "one", "eng/web", "cpus:2");
        var wrong = terminal.run("reserve", "one", "*", "cpus:2");

        // then
        assertThat(result.output()).contains("Agent 'c-A0' has reserved cpus");
        assertThat(master.bodies())
                .containsExactly("{\"resources\":[{\"name\":\"cpus\",\"type\":\"SCALAR\",\"scalar\":{\"value\":2.0},"
                        + "\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"eng/web\"}]}]}");
        assertThat(wrong.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldMakeAVolumeOfDiskThatIsReservedAndWipeIt() {
        // given
        var disk =
                "{\"name\":\"disk\",\"type\":\"SCALAR\",\"scalar\":{\"value\":%s},\"reservations\":[{\"type\":\"DYNAMIC\",\"role\":\"eng\"}]%s}";
        var mounted =
                ",\"disk\":{\"persistence\":{\"id\":\"v1\"},\"volume\":{\"container_path\":\"data\",\"mode\":\"RW\"}}";
        master.answer(
                "GET /moorage/v1/agents/c-A0",
                200,
                AGENT.formatted(
                        0,
                        "one",
                        0,
                        ",\"resourcesByKind\":[%s,%s]"
                                .formatted(disk.formatted("100", ""), disk.formatted("7.0", mounted))));
        master.answer("POST /moorage/v1/agents/c-A0/volumes/create", 200, "{}");
        master.answer("POST /moorage/v1/agents/c-A0/volumes/destroy", 200, "{}");
        master.answer("POST /moorage/v1/agents/c-A0/volumes/grow", 200, "{}");
        master.answer("POST /moorage/v1/agents/c-A0/volumes/shrink", 200, "{}");

        // when
        terminal.run("volume", "create", "one", "eng", "v2", "--size", "40");
        var grown = terminal.run("volume", "grow", "one", "eng", "v1", "--by", "2.5");
        terminal.run("volume", "shrink", "one", "eng", "v1", "--by", "3");
        var byNothing = terminal.run("volume", "grow", "one", "eng", "v1");
        terminal.run("volume", "destroy", "one", "eng", "v1");
        var tooLarge = terminal.run("volume", "create", "one", "eng", "v2", "--size", "400");
        var unknown = terminal.run("volume", "destroy", "one", "eng", "v9");

        // then
        assertThat(master.bodies())
                .containsExactly(
                        "{\"volumes\":[%s]}".formatted(disk.formatted("40.0", mounted.replace("v1", "v2"))),
                        "{\"addition\":2.5,\"volume\":%s}".formatted(disk.formatted("7.0", mounted)),
                        "{\"subtraction\":3.0,\"volume\":%s}".formatted(disk.formatted("7.0", mounted)),
                        "{\"volumes\":[%s]}".formatted(disk.formatted("7.0", mounted)));
        assertThat(grown.output()).contains("Grew volume 'v1' by 2.5 MiB.");
        assertThat(byNothing.exitCode()).isEqualTo(2);
        assertThat(tooLarge.errors()).contains("The agent does not have 400 MiB of disk reserved for role 'eng'.");
        assertThat(unknown.errors()).contains("The agent has no volume 'v9' for role 'eng'.");
    }
}
