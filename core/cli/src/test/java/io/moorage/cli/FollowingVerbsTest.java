package io.moorage.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that follow work, in the races and failures that a real cluster does not produce on demand. */
@Tag("system")
@Timeout(60)
class FollowingVerbsTest {
    private static final String BATCH = "/moorage/v1/batch";
    private static final String HISTORY = "GET /moorage/v1/history/tasks";
    private static final String REPORT = "GET /moorage/v1/workloads/service/web";
    private static final String FIRST = "web.instance-aaaaaaaa-1111-2222-3333-444455556666._app.1";
    private static final String SECOND = "web.instance-aaaabbbb-1111-2222-3333-444455556666._app.1";
    private static final String SUBMIT = "PUT /moorage/v1/workloads/batch";
    private static final String NOT_READY = "{\"message\":\"Plugin 'batch' is not accepting requests.\"}";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = new FakeMaster();
        terminal = Terminal.at(master, home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldShowATaskThatLivedBetweenTwoPollsAndStopWhenTheServiceIsRemoved() throws IOException {
        // given a failure before the command, which it must not print
        service();
        master.answer(REPORT, 404, "{}");
        var old = run("web.old", "failed");
        master.answer(HISTORY, 200, page(run(FIRST, ""), old))
                .answer(HISTORY, 200, page())
                .answer(HISTORY, 503, "{}")
                .answer(HISTORY, 200, page(run(SECOND, "failed"), run(FIRST, "killed"), old));
        master.answer(file(FIRST), 200, "one\ntw").answer(file(SECOND), 200, "crash");
        master.answer(file("web.old"), 200, "old\n");

        // when
        var result = terminal.run("logs", "/web", "-f");

        // then
        assertThat(result.output()).isEqualTo("one\ntw\ncrash\n");
        assertThat(result.errors())
                .containsSubsequence(
                        "The master is unavailable",
                        "Task web.aaaaaaaa was killed on host1: Cause.",
                        "Following task web.aaaabbbb.",
                        "Task web.aaaabbbb failed on host1",
                        "'/web' was removed.");
        assertThat(result.exitCode()).isZero();
        assertThat(master.requests()).contains(REPORT + "?include=rollout");
    }

    @ParameterizedTest
    @CsvSource({"''", "'{\"id\":\"web.old\"}'"})
    void shouldShowTheLastInstanceOfASleepingService(String earlierExit) {
        master.answerNow(REPORT, 200, """
                {"id":"/web","tasks":[],"rollout":{"asleep":true,"exits":[%s]}}""".formatted(earlierExit));
        master.answer(HISTORY, 200, page(run(FIRST, "killed"), run("web.old", "failed")));
        master.answer(file(FIRST), 200, "served\n").answer(file("web.old"), 200, "old\n");

        var result = terminal.run("logs", "/web");

        assertThat(result.output()).as(result.errors()).isEqualTo("served\n");
    }

    @Test
    void shouldPassOverAnInstanceThatNeverStartedForThePreviousLog() throws IOException {
        service();
        var neverStarted = run(SECOND, "failed").replaceFirst("\"startedAt\":\"[^\"]+\",", "");
        master.answer(HISTORY, 200, page(neverStarted, run("web.old", "failed")));
        master.answer(file("web.old"), 200, "crash\n");

        var result = terminal.run("logs", "/web", "--previous");

        assertThat(result.output()).as(result.errors()).isEqualTo("crash\n");
    }

    @Test
    void shouldStopFollowingAServiceThatStaysFinished() throws IOException {
        // given a service that is suspended at first
        service();
        var rows = "GET /moorage/v1/workloads/service";
        var row = "{\"workloads\":[{\"id\":\"/web\",\"status\":\"%s\"}]}";
        master.answer(HISTORY, 200, page(run(FIRST, ""))).answer(HISTORY, 200, page(run(FIRST, "finished")));
        master.answer(file(FIRST), 200, "done\n").answer(REPORT, 200, "{\"id\":\"/web\",\"state\":\"READY\"}");
        master.answerNow(rows, 200, row.formatted("suspended")).answer(rows, 200, row.formatted("succeeded"));

        // when
        var result = terminal.run("logs", "/web", "-f");

        // then
        assertThat(result.output()).isEqualTo("done\n");
        assertThat(result.errors()).contains("'/web' has finished.");
        assertThat(master.requests())
                .filteredOn(one -> one.startsWith(rows + "?view=rows"))
                .hasSize(3);
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void shouldRepeatAndDropNothingWhileAnAgentIsAwayForACallerWithoutHistory() throws IOException {
        // given
        service();
        master.answer(HISTORY, 403, "{}");
        var live = "{\"tasks\":[{\"id\":\"%s\",\"slave_id\":\"A1\",\"state\":\"TASK_RUNNING\"}]}".formatted(FIRST);
        master.answer("GET /tasks", 200, live)
                .answer("GET /tasks", 200, live)
                .answer("GET /tasks", 200, "{\"tasks\":[]}");
        master.answer(file(FIRST), 200, "one\ntw")
                .answer(file(FIRST), 503, "{}")
                .answer(file(FIRST), 200, "one\ntwo\n");

        // when
        var result = terminal.run("logs", "/web", "-f");

        // then
        assertThat(result.output()).isEqualTo("one\ntwo\n");
        assertThat(result.errors()).contains("Task web.aaaaaaaa has ended.");
        assertThat(master.requests()).last().asString().contains("agent=S1");
    }

    @Test
    void shouldStopFollowingALogWhenTheTokenExpires() throws IOException {
        service();
        master.answer(HISTORY, 200, page(run(FIRST, "")));
        master.answer(file(FIRST), 200, "one\n").answer(file(FIRST), 401, "{}");

        var result = terminal.run("logs", "/web", "-f");

        assertThat(result.output()).isEqualTo("one\n");
        assertThat(result.errors()).contains("Cannot authenticate");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void shouldRepeatASubmissionWithoutCreatingASecondJob() {
        // given
        job("{\"exitCode\":0,\"taskId\":\"run.0\",\"agentId\":\"A1\"}");
        master.answerNow(SUBMIT, 503, NOT_READY)
                .answer(SUBMIT, 412, "{}")
                .answer(SUBMIT, 200, "{\"id\":\"run\",\"created\":false,\"before\":{},\"after\":{}}");
        master.answer(file("run.0"), 200, "");

        // when
        var result = terminal.run("batch", "run", "--", "true");

        // then
        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.errors()).doesNotContain("exists already");
        assertThat(master.requests())
                .filteredOn(request -> request.startsWith(SUBMIT))
                .containsExactly(SUBMIT + "?revision=none", SUBMIT + "?revision=none", SUBMIT + "?dryRun=true");
        assertThat(master.bodies()).hasSize(3).containsOnly(master.bodies().getFirst());
    }

    @Test
    void shouldNotTakeAnotherJobWithTheSameId() {
        master.answer(SUBMIT, 412, "{}").answer(SUBMIT, 200, "{\"before\":{\"cpus\":2},\"after\":{\"cpus\":1}}");

        var result = terminal.run("batch", "run", "--id", "run", "--", "true");

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).contains("use another --id");
    }

    @Test
    void shouldNotWaitForAMasterThatWasNeverThere() {
        master.close();

        assertThat(terminal.run("batch", "run", "--", "true").exitCode()).isEqualTo(3);
    }

    @Test
    void shouldReportARestartOnceAndAsSoonAsTheTaskWaits() {
        // given
        var waiting = "{\"state\":\"waiting\",\"taskId\":\"run.0\",\"agentId\":\"A1\"}";
        job(waiting, waiting, "{\"exitCode\":0,\"taskId\":\"run.1\",\"agentId\":\"A2\"}");
        master.answer(HISTORY, 200, page(run("run.0", ""))).answer(HISTORY, 200, page(run("run.0", "killed")));
        master.answer(file("run.0"), 200, "").answer(file("run.1"), 200, "");

        // when
        var result = terminal.run("batch", "run", "--", "true");

        // then
        assertThat(result.errors()).containsOnlyOnce("Task run.0 was killed on host1: Cause. The command starts again");
        assertThat(master.requests()).containsSubsequence(historyRequest(), resultsRequest(), resultsRequest());
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void shouldShowTheProgressBarOfAGangMemberAsItChanges() {
        var done = "{\"exitCode\":0,\"taskId\":\"run.0\",\"agentId\":\"A1\"}";
        job(done + "," + done);
        master.answer(file("run.0"), 200, "\r10%\r20%\r\n");

        assertThat(terminal.run("batch", "run", "--nodes", "2", "--", "true").output())
                .startsWith("[0] \r10%\r\n[0] 20%\r\n");
    }

    @Test
    void shouldWaitForADrainThroughAFailover() {
        // given
        var agent = "{\"id\":\"c-A0\",\"hostname\":\"one\",\"tasks\":1,\"drain\":{\"state\":\"%s\"}}";
        var path = "/moorage/v1/agents/c-A0";
        master.answer("GET /moorage/v1/agents", 200, "{\"agents\":[%s]}".formatted(agent))
                .answer("POST " + path + "/drain", 200, "{}")
                .answer("GET " + path, 200, agent.formatted("DRAINING"))
                .answer("GET " + path, 503, "{}")
                .answer("GET " + path, 200, agent.formatted("DRAINED"));

        // then
        assertThat(terminal.run("drain", "one").output())
                .containsSubsequence("The master is unavailable", "Reconnected", "is drained");
    }

    @ParameterizedTest
    @CsvSource({"404, ?idempotent=true", "200, ''"})
    void shouldRepeatTheJobOfAFileAndNotTakeAnOlderJobForIt(int statusBefore, String query) throws IOException {
        master.answer("GET " + BATCH + "/j", statusBefore, "{}")
                .answer("POST " + BATCH, 503, NOT_READY)
                .answer("POST " + BATCH, 200, "{\"id\":\"j\"}");

        var result = runFile("{id: j, array: 1, command: x}");

        assertThat(result.output()).as(result.errors()).contains("Created j");
        assertThat(writes()).containsExactly("POST " + BATCH, "POST " + BATCH + query);
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "404, 2"})
    void shouldCreateAServiceAgainOnlyIfTheFailoverLostIt(int statusAfter, int writes) throws IOException {
        var app = "GET /v2/apps/new";
        master.answer(app, 404, "{}")
                .answer(app, statusAfter, FakeMaster.recorded("app-new-waiting.json"))
                .answer("POST /v2/apps", 503, NOT_READY)
                .answer("POST /v2/apps", 201, "{}");

        var result = runFile("{id: new, cmd: x, cpus: 0.1}");

        assertThat(result.output()).as(result.errors()).contains("Created /new");
        assertThat(result.errors()).contains("Reconnected");
        assertThat(writes()).hasSize(writes);
    }

    @Test
    void shouldNotSubmitAKindAgainThatTheFailoverKept() throws IOException {
        var kind = "/moorage/v1/workloads/toy";
        master.answer("GET /moorage/v1/workloads", 200, "{\"loading\":true}")
                .answer("GET /moorage/v1/workloads", 200, "{\"kinds\":[{\"name\":\"toy\"}]}")
                .answer("GET " + kind + "/t", 404, "{}")
                .answer("GET " + kind + "/t", 200, "{\"id\":\"t\",\"definition\":{}}")
                .answer("POST " + kind, 503, NOT_READY);

        var result = runFile("{kind: toy, id: t}");

        assertThat(result.output()).as(result.errors()).contains("Created toy:t");
        assertThat(writes()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"R//PT1H, 2", "R1//PT1H, 1", "null, 1"})
    void shouldSaveACronJobAgainUnlessThatRunsItAgain(String schedule, int writes) throws IOException {
        master.answer("POST /v1/scheduler/iso8601", 503, NOT_READY).answer("POST /v1/scheduler/iso8601", 204, "");

        runFile("{name: c, command: x, schedule: %s}".formatted(schedule));

        assertThat(writes()).hasSize(writes);
    }

    private Terminal.Result runFile(String text) throws IOException {
        return terminal.run(
                "run",
                "--detach",
                Files.writeString(home.resolve("w.yaml"), text).toString());
    }

    private List<String> writes() {
        return master.requests().stream()
                .filter(request -> request.startsWith("POST"))
                .toList();
    }

    /** Serves an app with one task. */
    private void service() throws IOException {
        var report = Json.read(FakeMaster.recorded("service-web.json"));
        ((ArrayNode) report.path("tasks")).remove(1);
        master.answerNow(REPORT, 200, report.toString());
    }

    /** Serves a job whose tasks go through these states. */
    private void job(String... results) {
        master.answer(SUBMIT, 201, "{\"id\":\"run\"}")
                .answer("GET " + BATCH + "/run", 200, "{\"id\":\"run\",\"definition\":{}}")
                .answer("GET " + BATCH, 200, "{\"frameworkId\":\"fw-1\"}")
                .answer("DELETE " + BATCH + "/run", 200, "{}");
        List.of(results)
                .forEach(one -> master.answer("GET " + BATCH + "/run/results", 200, "{\"results\":[" + one + "]}"));
    }

    private static String historyRequest() {
        return HISTORY + "?limit=50&running=true&task=run.0";
    }

    private static String resultsRequest() {
        return "GET " + BATCH + "/run/results?limit=1";
    }

    private static String file(String task) {
        return "GET /moorage/v1/tasks/fw-1/" + task + "/file";
    }

    private static String page(String... runs) {
        return "{\"tasks\":[" + String.join(",", runs) + "]}";
    }

    /** Returns a task of the history; a running one for an empty outcome. */
    private static String run(String id, String outcome) {
        var end = """
                ,"end":{"at":"2026-11-22T11:00:00Z","outcome":"%s","state":"TASK_KILLED","message":"Cause"}""".formatted(outcome);
        return """
                {"id":"%s","frameworkId":"fw-1","name":"web","role":"*","agentId":"A1","hostname":"host1",
                 "workload":{"kind":"service","id":"/web"},"launchedAt":"2026-11-22T10:00:00Z",
                 "startedAt":"2026-11-22T10:00:01Z",
                 "request":{"resources":{},"revocable":false,"constraints":[],"after":[],"outputs":[]}%s}""".formatted(id, outcome.isEmpty() ? "" : end);
    }
}
