package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BatchVerbsTest {
    private static final String ROOT = "/moorage/v1/batch";
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String DEFINITION = "{\"id\": \"sweep\", \"command\": \"x\", \"array\": 4, \"cpus\": 0.1}";

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = FakeViews.master();
        terminal = Terminal.at(master, home);
        master.answer(
                "GET /moorage/v1/workloads",
                200,
                "{\"kinds\":[{\"name\":\"service\"},{\"name\":\"batch\",\"plugin\":\"batch\",\"frameworkId\":\"fw-2\"}]}");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    private String file(String text) throws IOException {
        return Files.writeString(home.resolve("sweep.json"), text).toString();
    }

    private static String job(String state, int live, int succeeded, int failed) {
        return """
                {"id":"sweep","state":"%s","tasks":4,"waiting":%d,"live":%d,"succeeded":%d,"failed":%d,"tasksPerSecond":2.0,
                "secondsLeft":1.5,"why":["2 tasks wait because 2 are under way, as many as its concurrency allows."],
                "lastFailures":[{"sentence":"Task 3 exited with code 7."}],"frameworkId":"fw-2",
                "definition":{"concurrency":2,"cpus":0.1,"mem":128.0,"disk":0.0}}
                """.formatted(state, 4 - live - succeeded - failed, live, succeeded, failed);
    }

    private static String report(String state, int live, int succeeded, int failed) {
        var result = failed == 0 ? "\"summary\":\"sweep finished: 4 tasks succeeded.\"" : """
                  "summary":"1 of 4 tasks in 'sweep' failed.","cause":"Task 3 exited with code 7.","remedy":"moor batch retry sweep"
                  """;
        return """
                {"id":"sweep","state":"%s","lifetime":"finite","message":"%d of 4 done","status":%s,"result":{%s},
                 "definition":{"concurrency":2},"notes":["Recent failures:"],"columns":{"BATCH":"sweep","DONE":"%2$d/4"},
                 "logs":[{"taskId":"sweep.ab.2.1","agentId":"a-1","filePrefix":""}]}
                """.formatted(state, succeeded + failed, job(state, live, succeeded, failed), result);
    }

    @Test
    void shouldRunABatchJobToItsEnd() throws IOException {
        // given
        master.answer("POST " + ROOT, 201, job("waiting", 0, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("running", 2, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("succeeded", 0, 4, 0));
        // when
        var result = terminal.run("run", file(DEFINITION));
        // then
        assertThat(result.errors()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).isEqualTo("Created sweep: 4 tasks.\nsweep finished: 4 tasks succeeded.\n");
        assertThat(master.bodies()).containsExactly(DEFINITION.replace(" ", ""));
    }

    @Test
    void shouldFollowAJobThroughTheStartOfAnotherMaster() throws IOException {
        // given a master that is asked while it starts: first it does not lead yet, then its plugins are not there
        master.answerNow("GET /moorage/v1/ready", 503, "{}")
                .answer("GET /moorage/v1/ready", 200, "{}")
                .answer("POST " + ROOT, 201, job("waiting", 0, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("running", 2, 0, 0))
                .answer("GET " + KIND + "/sweep", 503, "{\"message\":\"No master leads.\"}")
                .answer("GET " + KIND + "/sweep", 404, "{}")
                .answer("GET " + KIND + "/sweep", 200, report("succeeded", 0, 4, 0));

        // when
        var result = terminal.run("run", file(DEFINITION));

        // then
        assertThat(result.errors()).isEmpty();
        assertThat(result.output())
                .contains(
                        "The master is unavailable: ",
                        "No master leads.",
                        "Reconnected to the master.",
                        "finished: 4 tasks succeeded");
    }

    @Test
    void shouldEndWithARefusalWhenSomeTasksFailed() throws IOException {
        // given
        master.answer("POST " + ROOT, 201, job("waiting", 0, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("failed", 0, 3, 1));
        // when
        var result = terminal.run("run", file(DEFINITION));
        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains("1 of 4 tasks in 'sweep' failed.", "Task 3 exited with code 7.", "moor batch retry sweep");
    }

    @Test
    void shouldGiveUpOnlyWhileNothingIsUnderWay() throws IOException {
        // given
        master.answer("POST " + ROOT, 201, job("waiting", 0, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("running", 2, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("waiting", 0, 2, 0));
        // when
        var result = terminal.run("run", file(DEFINITION), "--timeout", "0");
        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains("Timed out waiting for 'batch:sweep'", "2 of 4 done", "moor rm batch:sweep");
    }

    @Test
    void shouldNotWaitWhenDetachedAndChangeNothingWhenDry() throws IOException {
        // given
        master.answer("POST " + ROOT, 201, job("waiting", 0, 0, 0));
        // when
        var detached = terminal.run("run", file(DEFINITION), "--detach");
        var dry = terminal.run("run", file(DEFINITION), "--dry-run");
        var forced = terminal.run("run", file(DEFINITION), "--force");
        // then
        assertThat(detached.output()).contains("Check progress with 'moor describe batch:sweep'.");
        assertThat(dry.output()).isEqualTo("+ sweep\nWould run 4 tasks, at most 2 at a time.\n");
        assertThat(master.requests()).contains("POST " + ROOT + "?dryRun=true");
        assertThat(forced.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldSayAtOnceThatNoAgentCanEverRunIt() throws IOException {
        // given
        master.answer("POST " + ROOT, 201, job("waiting", 0, 0, 0).replace("\"cpus\":0.1", "\"cpus\":64"));
        master.answer("GET /moorage/v1/explain/fit", 200, "{\"cause\": \"It needs 64 cpus.\"}");
        // when
        var result = terminal.run("run", file(DEFINITION));
        // then
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors())
                .contains(
                        "The tasks of 'sweep' cannot be placed on any agent.", "needs 64 cpus", "moor rm batch:sweep");
    }

    @Test
    void shouldNotFailAnAcceptedJobDuringAFailover() throws IOException {
        // given
        master.answer("POST " + ROOT, 201, job("waiting", 0, 0, 0))
                .answerNow("GET /moorage/v1/explain/fit", 503, "{\"message\":\"Cannot reach the leading master.\"}");
        // when
        var result = terminal.run("run", file(DEFINITION), "--detach");
        // then
        assertThat(result.exitCode()).as(result.errors()).isZero();
    }

    @Test
    void shouldTellWhyItIsNotTaken() throws IOException {
        // when
        var absent = terminal.run("run", file(DEFINITION));
        master.answer(
                "POST " + ROOT,
                422,
                "{\"message\":\"The job is not valid\",\"details\":[{\"path\":\"/array\",\"errors\":[\"It is 10000000\"]}]}");
        var invalid = terminal.run("run", file(DEFINITION));
        // then
        assertThat(absent.errors()).contains("The batch framework is not running");
        assertThat(invalid.exitCode()).isEqualTo(1);
        assertThat(invalid.errors()).contains("The job is not valid: /array It is 10000000.");
    }

    @Test
    void shouldShowHowFarItIsAndWhyItWaits() throws IOException {
        // given
        master.answer("GET " + KIND + "/sweep", 200, report("running", 2, 1, 1))
                .answer("GET " + KIND, 200, "{\"workloads\":[%s]}".formatted(report("running", 2, 1, 1)));
        // when
        var status = terminal.run("batch", "status", "sweep");
        var list = terminal.run("batch", "list");
        var ps = terminal.run("ps");
        // then
        assertThat(status.output()).isEqualTo("""
                sweep: running
                  2 of 4 done
                  2 tasks wait because 2 are under way, as many as its concurrency allows.
                  Recent failures:
                """);
        assertThat(list.output()).isEqualTo("""
                BATCH   DONE
                sweep   2/4
                """);
        assertThat(ps.output()).contains("APP ", "\n\nBATCH ");
        master.answer(
                        "GET " + KIND + "/sweep?view=output&command=describe",
                        200,
                        "{\"output\":%s}".formatted(job("running", 2, 1, 1)))
                .answer(
                        "GET " + KIND + "?view=output&command=ps",
                        200,
                        "{\"output\":{\"jobs\":[%s]}}".formatted(job("running", 2, 1, 1)));
        var json = terminal.run("batch", "status", "sweep", "-o", "json").json();
        assertThat(json.path("live").asInt()).isEqualTo(2);
        assertThat(json.at("/definition/concurrency").asInt()).isEqualTo(2);
        assertThat(terminal.run("batch", "list", "-o", "json")
                        .json()
                        .at("/jobs/0/state")
                        .asText())
                .isEqualTo("running");
    }

    @Test
    void shouldReadResultsPageByPage() throws IOException {
        // given
        master.answer(
                        "GET " + ROOT + "/sweep/results",
                        200,
                        "{\"results\":[{\"index\":0,\"state\":\"failed\",\"exitCode\":7,\"tries\":1,\"taskId\":\"sweep.t.0.1\",\"agentId\":\"a\"}],\"next\":1}")
                .answer(
                        "GET " + ROOT + "/sweep/results",
                        200,
                        "{\"results\":[{\"index\":1,\"state\":\"failed\",\"outcome\":\"timed_out\",\"tries\":2,\"taskId\":\"sweep.t.1.2\",\"agentId\":\"a\"}]}");
        master.answer("GET /moorage/v1/agents", 200, "{\"agents\":[{\"id\":\"a\",\"hostname\":\"node1\"}]}");
        // when
        var result = terminal.run("batch", "results", "sweep", "--failed");
        // then
        assertThat(result.output())
                .contains("0   failed      7          1   sweep.t.0.1   node1")
                .contains("1   failed   timed out          2   sweep.t.1.2   node1");
        assertThat(master.requests())
                .contains(
                        "GET " + ROOT + "/sweep/results?state=failed&from=0",
                        "GET " + ROOT + "/sweep/results?state=failed&from=1");
    }

    @Test
    void shouldRetryShowLogsAndCancel() {
        // given
        master.answer("POST " + KIND + "/sweep", 200, "{\"output\":{\"retried\":3}}")
                .answer("DELETE " + ROOT + "/sweep", 200, "{\"id\":\"sweep\",\"state\":\"removing\"}")
                .answer("GET " + ROOT, 200, "{\"frameworkId\":\"fw-2\",\"jobs\":[]}")
                .answer(
                        "GET " + ROOT + "/sweep/results",
                        200,
                        "{\"results\":[{\"index\":2,\"taskId\":\"sweep.t.2.1\",\"agentId\":\"a\"}]}")
                .answer("GET /moorage/v1/tasks/fw-2/sweep.t.2.1/file", 200, "text/plain", "hello\n");
        // when
        var retry = terminal.run("batch", "retry", "sweep");
        var some = terminal.run("batch", "retry", "sweep", "--indices", "0-9");
        var logs = terminal.run("batch", "logs", "sweep", "2");
        var none = terminal.run("batch", "logs", "sweep", "3");
        var cancel = terminal.run("batch", "cancel", "sweep");
        // then
        assertThat(retry.output()).isEqualTo("Retrying 3 tasks of sweep.\n");
        assertThat(some.exitCode()).isZero();
        assertThat(master.bodies()).containsExactly("{}", "{\"indices\":\"0-9\"}");
        assertThat(logs.output()).isEqualTo("hello\n");
        assertThat(none.errors()).contains("No logs for task 3 of batch job 'sweep'.");
        assertThat(cancel.output()).contains("Cancelled sweep.");
    }

    @Test
    void shouldSaveTheOutputsOfEveryTaskThatSucceededAndNameTheLostOnes() throws IOException {
        // given
        master.answer("GET " + ROOT, 200, "{\"frameworkId\":\"fw-2\"}")
                .answer("GET " + ROOT + "/sweep", 200, "{\"definition\":{\"outputs\":[\"score\"]}}")
                .answer("GET " + ROOT + "/sweep/results", 200, """
                        {"next":2,"results":[{"index":0,"state":"succeeded","taskId":"t0"},
                          {"index":1,"state":"succeeded","taskId":"t1"}]}""")
                .answer("GET " + ROOT + "/sweep/results?from=2", 200, """
                        {"results":[{"index":2,"state":"failed","taskId":"t2"},
                          {"index":3,"state":"succeeded","taskId":"t3"}]}""")
                .answer("GET /moorage/v1/tasks/fw-2/t0/file", tar("score", "0.5"))
                .answer("GET /moorage/v1/tasks/fw-2/t3/file", tar("score", "0.9"));
        var to = home.resolve("results");

        // when
        var first = terminal.run("batch", "outputs", "sweep", "--to", to.toString());
        master.answer("GET /moorage/v1/tasks/fw-2/t1/file", tar("score", "0.7"));
        var second = terminal.run("batch", "outputs", "sweep", "--to", to.toString());
        Files.writeString(to.resolve("0/score"), "edited");
        var third = terminal.run("batch", "outputs", "sweep", "--to", to.toString());

        // then
        assertThat(first.exitCode()).isOne();
        assertThat(first.errors()).contains("outputs of task 1:", "Left out 1 task", "Saved the outputs of 2 tasks");
        assertThat(second.exitCode()).isZero();
        assertThat(to.resolve("1/score")).hasContent("0.7");
        assertThat(to.resolve("2")).doesNotExist();
        assertThat(to.resolve("3/score")).hasContent("0.9");
        assertThat(third.errors()).contains("is in the way");
        assertThat(to.resolve("0/score")).hasContent("edited");
    }

    @Test
    void shouldSaveTheResultFilesOfAJobThatReusesTasks() {
        // given
        master.answer("GET " + ROOT, 200, "{\"frameworkId\":\"fw-2\"}")
                .answer("GET " + ROOT + "/sweep", 200, "{}")
                .answer("GET " + ROOT + "/sweep/results", 200, """
                        {"results":[{"index":12,"state":"succeeded","taskId":"t","filePrefix":"indexes/12."}]}""")
                .answer("GET /moorage/v1/tasks/fw-2/t/file", 200, "text/plain", "144");

        // when
        var result = terminal.run("batch", "outputs", "sweep", "--to", home.toString());

        // then
        assertThat(result.output()).contains("Saved the outputs of 1 task");
        assertThat(home.resolve("12/result")).hasContent("144");
        assertThat(master.requests().getLast()).contains("12.result");
    }

    private static byte[] tar(String name, String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            var entry = new TarArchiveEntry(name);
            entry.setSize(text.length());
            tar.putArchiveEntry(entry);
            tar.write(text.getBytes(StandardCharsets.US_ASCII));
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }

    @Test
    void shouldReportThatAJobDeclaresNoOutputs() {
        // given
        master.answer("GET " + ROOT, 200, "{\"frameworkId\":\"fw-2\",\"jobs\":[]}")
                .answer("GET " + ROOT + "/plain", 200, "{\"id\":\"plain\"}")
                .answer(
                        "GET " + ROOT + "/plain/results",
                        200,
                        "{\"results\":[{\"index\":0,\"taskId\":\"plain.t.0.1\",\"agentId\":\"a\"}]}");
        // when
        var result = terminal.run("batch", "outputs", "plain", "0");
        // then
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors())
                .contains("The job declares no outputs.", "moor files plain.t.0.1")
                .doesNotContain("deleted");
    }

    @Test
    void shouldShowWhatAllTasksOfASmallJobWrote() {
        // given
        master.answer("GET " + KIND + "/sweep", 200, report("succeeded", 0, 4, 0))
                .answer("GET /moorage/v1/tasks/fw-2/sweep.ab.2.1/file", 200, "text/plain", "hello\n");

        // when, then
        assertThat(terminal.run("logs", "sweep").output()).isEqualTo("hello\n");
        assertThat(terminal.run("describe", "sweep").output()).contains("sweep: succeeded");
    }

    @Test
    void shouldCorrectAWorkflowThatExists() throws IOException {
        // given
        var workflow = file("{\"id\": \"sweep\", \"steps\": [{\"name\": \"b\", \"command\": \"x\"}]}");
        master.answer("POST " + ROOT, 409, "{\"message\":\"Job 'sweep' already exists.\"}")
                .answer("PUT " + ROOT + "/sweep", 404, "{}")
                .answer("PUT " + ROOT + "/sweep", 409, "{\"message\":\"Cannot remove step 'a'.\"}")
                .answer("PUT " + ROOT + "/sweep", 200, "{\"id\":\"sweep\",\"corrected\":[\"b\"]}");
        // when, then
        assertThat(terminal.run("run", workflow).errors()).contains("already exists");
        assertThat(terminal.run("run", workflow).errors()).contains("Cannot remove step 'a'.");
        assertThat(terminal.run("run", workflow, "--dry-run").output()).isEqualTo("~ sweep\nWould correct: b.\n");
        assertThat(terminal.run("run", workflow, "--detach").output()).startsWith("Corrected sweep: b.\n");
        assertThat(master.requests()).containsOnlyOnce("PUT " + ROOT + "/sweep?dryRun=true");
    }

    @Test
    void shouldStoreListDispatchAndRemoveADefinition() throws IOException {
        // given
        var yaml = Files.writeString(home.resolve("report.yaml"), """
                kind: batch
                id: report
                parameters: [{name: DAY}, {name: RATE, default: 1.10}]
                tasks: [x]
                """);
        var stored = """
                {"id":"report","role":"*","created":true,"usage":"DAY=VALUE [RATE=1.10]","parameters":[{"name":"DAY"},{"name":"RATE","default":"1.10"}]}""";
        master.answer("PUT " + ROOT + "/_stored/report", 201, stored)
                .answer("GET " + ROOT + "/_stored", 200, "{\"stored\":[%s]}".formatted(stored))
                .answer("POST " + ROOT + "/_stored/report/runs", 201, job("waiting", 0, 0, 0))
                .answer("GET " + KIND + "/sweep", 200, report("succeeded", 0, 4, 0))
                .answer("DELETE " + ROOT + "/_stored/report", 200, "{\"id\":\"report\"}");
        // when
        var run = terminal.run("run", yaml.toString());
        var dispatch = terminal.run("batch", "dispatch", "report", "DAY=a=b c", "RATE=");
        // then
        assertThat(run.errors()).isEmpty();
        assertThat(run.output())
                .isEqualTo("Stored report. Run it with: moor batch dispatch report DAY=VALUE [RATE=1.10]\n");
        assertThat(dispatch.output()).isEqualTo("Created sweep: 4 tasks.\nsweep finished: 4 tasks succeeded.\n");
        assertThat(master.bodies().getFirst()).contains("\"default\":\"1.10\"").doesNotContain("kind");
        assertThat(master.bodies().getLast()).isEqualTo("{\"parameters\":{\"DAY\":\"a=b c\",\"RATE\":\"\"}}");
        assertThat(terminal.run("batch", "stored").output()).contains("report", "DAY=VALUE [RATE=1.10]");
        assertThat(terminal.run("batch", "unstore", "report").output()).contains("Removed stored definition report.");
        assertThat(terminal.run("batch", "dispatch", "report", "DAY").errors()).contains("NAME=VALUE");
        assertThat(terminal.run("batch", "dispatch", "report", "A=1", "A=2").errors())
                .contains("given once");
        assertThat(terminal.run("batch", "logs", "sweep", "DAY=1").errors()).contains("is not a task index");
    }

    @Test
    void shouldSayHowItIsCalled() {
        assertThat(terminal.run("batch", "status").errors()).contains("'moor batch status' requires a job ID.");
        assertThat(terminal.run("batch", "logs", "sweep").errors())
                .contains("'moor batch logs' requires a task index.");
        assertThat(terminal.run("batch", "retry", "sweep", "--failed", "--indices", "1")
                        .exitCode())
                .isEqualTo(2);
        assertThat(terminal.run("batch", "status", "none").errors()).contains("Cannot read batch job 'none'.");
        master.answer("GET " + KIND, 200, "{\"workloads\":[]}");
        assertThat(terminal.run("batch", "list").output())
                .isEqualTo("No batch jobs. Submit one with 'moor run FILE'.\n");
    }
}
