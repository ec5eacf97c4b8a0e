package io.moorage.master.views;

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

class ReadingVerbsTest {
    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = FakeViews.master();
        terminal = Terminal.at(master, home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldFitAnExplanationOnAScreenUnlessDetailsAreRequested() {
        var sentences = IntStream.range(0, 300)
                .mapToObj("\"agent 'node%d' offers 1 cpus, but the task needs 2\""::formatted)
                .collect(Collectors.joining(","));
        master.answerNow("GET /moorage/v1/state", 200, "{}");
        master.answerNow("GET /moorage/v1/plugins", 200, "{\"plugins\":[{\"id\":\"batch\"}]}");
        master.answerNow(
                "GET /moorage/v1/explain/work/batch/wide",
                200,
                "{\"waiting\":1,\"sentences\":[%s]}".formatted(sentences));

        assertThat(terminal.run("explain", "wide").output().lines())
                .hasSizeLessThan(24)
                .last()
                .asString()
                .contains("--details");
        assertThat(terminal.run("explain", "wide", "--details").output()).contains("node299");
    }

    @Test
    void shouldListAppsInAnAlignedTable() {
        // when
        var result = terminal.run("ps");

        // then
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).isEqualTo("""
                APP           STATE     RUNNING   HEALTH   CPUS   MEMORY   CHANGED
                /web          running   2/2       2/2      0.25   64 MB    60 min ago
                /shop/crash   waiting   0/1       -        0.25   64 MB    60 min ago
                /test/web     waiting   0/1       -          64   64 MB    60 min ago
                """);
    }

    @Test
    void shouldListFrameworksWithTheOffersThatTheyDoNotAnswer() {
        // given
        master.answerNow("GET /moorage/v1/state", 200, """
                {"frameworks": [
                  {"name": "marathon", "connected": true, "roles": ["*"], "tasks": 2, "used": {"cpus": 0.5, "mem": 128},
                   "offered": {"cpus": 3.5, "mem": 896}, "offers": 2, "oldestOffer": "%s"},
                  {"name": "idle", "connected": false, "roles": ["a", "b"], "tasks": 0, "used": {}, "offered": {}, "offers": 0}]}
                """.formatted(Terminal.NOW.minusSeconds(42)));

        // when
        var result = terminal.run("frameworks");

        // then
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).isEqualTo("""
                NAME       STATE          ROLES   TASKS   CPUS   MEM   OFFERS   CPUS OFFERED   MEM OFFERED   OLDEST
                marathon   connected      *           2    0.5   128        2            3.5           896   42 s
                idle       disconnected   a,b         0      0     0        0              0             0   -
                """);
    }

    @Test
    void shouldLeaveSchedulesAndPlannedTimesInColumnsExact() {
        master.answerNow(FakeMaster.SERVICES, 200, """
                {"workloads":[{"columns":{"NEXT":"2999-01-01T00:00:00Z","SCHEDULE":"R/2020-01-01T00:00:00Z/P1D"}}]}""");

        assertThat(terminal.run("ps").output()).contains("2999-01-01T00:00:00Z   R/2020-01-01T00:00:00Z/P1D");
    }

    @Test
    void shouldListTasksByNameAndHost() {
        // when
        var result = terminal.run("ps", "--tasks");

        // then
        assertThat(result.output())
                .contains("web.aaaaaaaa   /web       running   healthy   harbour   31000   59 s ago")
                .doesNotContain("444455556666");
    }

    @Test
    void shouldListTheTasksOfOtherFrameworks() {
        // given
        master.answerNow("GET /moorage/v1/state", 200, """
                {"frameworks":[{"id":"fw-2","name":"chronos"}],"agents":[{"id":"S1","hostname":"harbour","tasks":[
                 {"id":"ct.1.0.nightly.ab","frameworkId":"fw-2","state":"TASK_RUNNING"}]}]}
                """);

        // when
        var result = terminal.run("ps", "--tasks");

        // then
        assertThat(result.output()).contains("/web", "ct.1.0.nightly.ab   chronos     running   harbour");
    }

    @Test
    void shouldAnswerProgramsWithWhatTheMasterSaid() throws IOException {
        // when
        master.answer(
                FakeMaster.SERVICES + "?view=output&command=ps",
                200,
                "{\"output\":%s}".formatted(FakeMaster.recorded("apps.json")));
        master.answer(FakeMaster.SERVICES + "/web?view=output&command=describe", 200, """
                {"output":{"app":{"id":"/web"},"state":"running"}}""");
        var apps = terminal.run("ps", "-o", "json").json();
        var app = terminal.run("describe", "/web", "--output", "json").json();
        var unknown = terminal.run("describe", "/nowhere", "--output", "json");

        // then
        assertThat(apps.path("apps")).hasSize(3);
        assertThat(apps.path("apps").path(0).path("cpus").asDouble()).isEqualTo(0.25);
        assertThat(app.path("app").path("id").asText()).isEqualTo("/web");
        assertThat(app.path("state").asText()).isEqualTo("running");
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.json().path("error").path("code").asText()).isEqualTo("refused");
    }

    @Test
    void shouldDescribeWhyACrashingAppCrashes() throws IOException {
        // given
        master.answer(
                "GET /moorage/v1/tasks/fw-1/shop_crash.instance-cccccccc-1111-2222-3333-444455556666._app.3/file",
                200,
                "text/plain",
                "starting\nKeyError: 'DB_URL'\n");

        // when
        var result = terminal.run("describe", "crash");

        // then
        assertThat(result.exitCode()).isZero();
        assertThat(result.output())
                .contains("/shop/crash: waiting, 0 of 1 running")
                .contains("exit code 1", "signal 9", "out of memory")
                .contains("next retry  in 9.0 s")
                .contains("Last lines of stderr from shop_crash.cccccccc:", "  KeyError: 'DB_URL'");
    }

    @Test
    void shouldMarkAnInstanceThatIsNoLongerReady() {
        // given
        master.answerNow(FakeMaster.SERVICES + "/shop/crash", 200, """
                {"id":"/shop/crash","phase":"running","summary":"1 of 1 running, 1 not ready",
                 "tasks":[{"id":"t1","state":"TASK_RUNNING","host":"quay","health":"not ready"}]}""");

        // when
        var result = terminal.run("describe", "crash");

        // then
        assertThat(result.output()).contains("1 of 1 running, 1 not ready").containsPattern("t1 +running +not ready");
    }

    @Test
    void shouldDescribeOneTask() {
        // when
        var result = terminal.run("describe", "web.aaaaa");

        // then
        assertThat(result.output()).contains("web.aaaaaaaa: running, healthy", "host        harbour, port 31000");
    }

    @Test
    void shouldListTheCandidatesOfAnAmbiguousIdAndRefuse() {
        // when
        var result = terminal.run("describe", "web.aaaa");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains(
                        "'web.aaaa' is ambiguous: 2 matches.",
                        "web.instance-aaaaaaaa",
                        "web.instance-aaaabbbb",
                        "quay");
    }

    @Test
    void shouldNameTheAppsWhenThereIsNoSuchId() {
        // when
        var result = terminal.run("explain", "nowhere");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("'nowhere' not found.", "/web, /shop/crash, /test/web", "moor ps");
    }

    @Test
    void shouldExplainWhatCanNeverBePlacedWithAmounts() throws IOException {
        // given
        master.answer("GET /moorage/v1/explain/fit", 200, "{\"cause\": \"It needs 64 cpus.\"}");

        // when
        var result = terminal.run("explain", "/test/web");
        var json = terminal.run("explain", "/test/web", "-o", "json").json();

        // then
        assertThat(result.output())
                .contains("Agent 'harbour' has 8.0 cpus free, 64.0 are needed.")
                .contains("Cannot be placed in the current cluster: It needs 64 cpus.");
        assertThat(json.path("work").path("waiting").asInt()).isEqualTo(1);
        assertThat(json.path("neverFits").asText()).contains("64 cpus");
    }

    private static final String OFFERS = """
            {"at":"2026-11-22T12:00:00Z","claimantsInAll":1,"claimants":[{"frameworkId":"fw-1","role":"eng","share":0.25,
            "weight":1.0,"before":1,"wanting":3,"outstanding":0,"agents":2,"offered":{"count":0,"examples":[]},
            "refusals":[{"rule":"quota-limit","count":2,"examples":[{"agentId":"S1","hostname":"quay","amounts":{},
            "sentence":"role 'eng' may hold 1 cpus and holds 1","advice":[{"action":"raise-limit","role":"eng",
            "resource":"cpus","by":2.0,"sentence":"raise the limit of role 'eng' by 2 cpus"}]}]}],
            "quotas":[{"role":"eng","guarantees":{},"limits":{"cpus":1.0},"consumed":{"cpus":1.0}}],
            "starved":{"role":"eng","since":"2026-11-22T11:00:00Z","preempted":2,"at":"2026-11-22T11:59:00Z",
            "sentence":"2 tasks of roles 'low' are ended"}}]}""";

    @Test
    void shouldAskTheMasterWhyOneInstanceIsNotOffered() throws IOException {
        // given
        master.answer("GET /moorage/v1/explain/frameworks/fw-1", 200, OFFERS);

        // when
        var result = terminal.run("explain", "/test/web", "--agent", "S1");

        // then
        assertThat(result.output())
                .contains("Framework 'fw-1' in role 'eng': share 0.2500, weight 1, 1 of 3 ahead of it")
                .contains("quota of 'eng': guarantee nothing, limit cpus=1, consumed cpus=1")
                .contains("quota-limit: 2 of 2 agents")
                .contains("preempted for it: 2 tasks; 2 tasks of roles 'low' are ended")
                .contains("to fix: raise the limit of role 'eng' by 2 cpus");
        assertThat(master.requests())
                .contains("GET /moorage/v1/explain/frameworks/fw-1?role=eng&agent=S1&cpus=64.0&mem=64.0");
    }

    @Test
    void shouldExplainAFrameworkByItsNameAndARole() throws IOException {
        // given
        master.answerNow("GET /moorage/v1/state", 200, "{\"frameworks\":[{\"id\":\"fw-1\",\"name\":\"marathon\"}]}");
        master.answer("GET /moorage/v1/explain/frameworks/fw-1", 200, OFFERS);
        master.answer("GET /moorage/v1/explain/roles/eng", 200, OFFERS);

        // when
        var framework = terminal.run("explain", "marathon", "-o", "json").json();
        var role = terminal.run("explain", "eng");

        // then
        assertThat(framework.at("/offers/claimants/0/refusals/0/rule").asText()).isEqualTo("quota-limit");
        assertThat(role.output()).contains("raise the limit of role 'eng' by 2 cpus");
    }

    @Test
    void shouldExplainWhatAPluginLetsWait() {
        // given
        master.answerNow("GET /moorage/v1/plugins", 200, "{\"plugins\":[{\"id\":\"batch\"}]}");
        master.answer("GET /moorage/v1/explain/work/batch/sweep", 200, """
                {"id":"sweep","waiting":3,"role":"eng","frameworkId":"fw-1","wants":{"cpus":1.0,"mem":512.0,"disk":0.0},"sentences":["It waits."],
                "offersConsidered":7,"deciders":[{"decider":"sizes","reason":"MEMORY","offers":5,"agents":1}],
                "nearestMiss":{"sentence":"agent 'S1' offers 100 MiB of memory, 512 are needed"}}""");
        master.answer("GET /moorage/v1/explain/frameworks/fw-1", 200, OFFERS);

        // when
        var result = terminal.run("explain", "sweep");

        // then
        assertThat(result.output())
                .contains("sweep (plugin batch): 3 tasks waiting", "It waits.", "7 offers considered")
                .contains("sizes rejected 5 offers: memory", "closest match: agent 'S1' offers 100 MiB")
                .contains("raise the limit of role 'eng' by 2 cpus");
        assertThat(master.requests()).contains("GET /moorage/v1/explain/frameworks/fw-1?role=eng&cpus=1.0&mem=512.0");
    }

    @Test
    void shouldListWhatAnIdMayMeanAndRefuse() {
        // given
        master.answerNow("GET /moorage/v1/state", 200, "{\"frameworks\":[{\"id\":\"fw-1\",\"name\":\"eng\"}]}");
        master.answer("GET /moorage/v1/explain/roles/eng", 200, OFFERS);

        // when
        var result = terminal.run("explain", "eng");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("'eng' is ambiguous: 2 matches.", "framework fw-1", "role eng");
    }

    @Test
    void shouldShowTheLogsOfAllTasksOfAnApp() throws IOException {
        // given
        for (String uuid : new String[] {"aaaaaaaa", "aaaabbbb"}) {
            master.answer(
                    "GET /moorage/v1/tasks/fw-1/web.instance-%s-1111-2222-3333-444455556666._app.1/file"
                            .formatted(uuid),
                    200,
                    "text/plain",
                    "hello from %s\n".formatted(uuid));
        }

        master.answer("GET /tasks", 200, "{\"tasks\":[]}");

        // when
        var both = terminal.run("logs", "/web", "--stderr");
        var one = terminal.run("logs", "web.aaaaaaaa", "-f");

        // then
        assertThat(both.output()).isEqualTo("web.aaaaaaaa | hello from aaaaaaaa\nweb.aaaabbbb | hello from aaaabbbb\n");
        assertThat(one.output()).isEqualTo("hello from aaaaaaaa\n");
        assertThat(master.requests()).anyMatch(r -> r.contains("file?path=stderr&offset=0"));
        assertThat(master.requests()).anyMatch(r -> r.contains("file?path=stdout&offset=0"));
    }

    @Test
    void shouldShowEventsWithoutSentencesOnlyAsJson() throws IOException {
        // given
        master.answer(
                "GET /moorage/v1/events",
                200,
                "text/event-stream",
                "id: 7\nevent: TASK_UPDATED\ndata: {\"taskId\":\"t\"}\n\n: keep-alive\n\nid: 8\ndata: plain\n\n");

        // when
        var result = terminal.run("events");
        var json = terminal.run("events", "-o", "json").output().lines().toList();

        // then
        assertThat(result.errors()).contains("Upgrade the masters, or use '-o json'.");
        assertThat(json.getFirst()).isEqualTo("{\"id\":\"7\",\"type\":\"TASK_UPDATED\",\"data\":{\"taskId\":\"t\"}}");
        assertThat(json.getLast()).contains("\"id\":\"8\"", "\"data\":\"plain\"");
    }

    @Test
    void shouldFailIfNoKindCanBeListed() {
        // given
        master.answerNow(FakeMaster.SERVICES, 404, "");

        // when
        var result = terminal.run("ps");

        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors()).contains("Cannot list the workloads of kind 'service'", "moor plugin list");
    }
}
