package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs for jobs, against a master that answers as the cron framework does. */
class JobVerbsTest {
    private static final String KIND = "/moorage/v1/workloads/cron";
    private static final String JOB = """
            {"id":"nightly","state":"READY","lifetime":"recurring","message":"Its next slot is soon.","definition":{"name":"nightly"},
            "status":{"sentences":["Its next slot is soon."],"nextSlots":["2026-11-23T01:30:00.000Z"]},
            "notes":["Next: 2026-11-23T01:30:00.000Z"],"columns":{"JOB":"nightly","LAST":"failure"},
            "tasks":[{"id":"ct.1.0.nightly.ab","agentId":"a-1","state":"TASK_FAILED"}]}
            """;

    @TempDir
    private Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = FakeViews.master();
        terminal = Terminal.at(master, home);
        master.answer("GET " + KIND + "/nightly", 200, JOB).answer("GET /moorage/v1/workloads", 200, """
                {"kinds":[{"name":"cron","plugin":"cron","frameworkId":"fw-2"},{"name":"batch","plugin":"batch","frameworkId":"fw-3"}]}""");
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldRunJobsOfEitherKind() throws IOException {
        // given
        master.answer("POST /v1/scheduler/iso8601", 204, "");
        master.answer("POST /v1/scheduler/dependency", 204, "");

        // when
        var scheduled =
                terminal.run("run", file("{\"name\":\"nightly\",\"schedule\":\"@daily\",\"command\":\"true\"}"));
        var dependent = terminal.run("run", file("{\"name\":\"nightly\",\"parents\":[\"x\"],\"command\":\"true\"}"));
        var dry = terminal.run("run", "--dry-run", file("{\"name\":\"nightly\",\"schedule\":\"@daily\"}"));

        // then
        assertThat(scheduled.output()).contains("Saved job 'nightly'. Its next slot is soon.");
        assertThat(dependent.exitCode()).isZero();
        assertThat(master.requests()).contains("POST /v1/scheduler/iso8601", "POST /v1/scheduler/dependency");
        assertThat(dry.exitCode()).isEqualTo(2);
    }

    @Test
    void shouldSayWhyTheMasterRefusedAJob() throws IOException {
        master.answer(
                "POST /v1/scheduler/iso8601",
                400,
                "{\"status\":\"Bad Request\",\"message\":\"'a/b' is no job name.\"}");
        var run = terminal.run("run", file("{\"name\":\"a/b\",\"schedule\":\"@daily\"}"));
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("'a/b' is no job name.");
    }

    @Test
    void shouldListAndShowJobs() throws IOException {
        // given
        master.answer("GET " + KIND, 200, "{\"workloads\":[%s]}".formatted(JOB));

        // when
        var list = terminal.run("jobs");
        var one = terminal.run("jobs", "nightly");
        var none = terminal.run("jobs", "nobody");

        // then
        assertThat(list.output()).containsPattern("nightly +failure");
        assertThat(one.output()).contains("Its next slot is soon.", "Next: 2026-11-23T01:30:00.000Z");
        master.answer("GET " + KIND + "/nightly?view=output&command=describe", 200, """
                {"output":{"name":"nightly","moorage.explain":{"nextSlots":["2026-11-23T01:30:00.000Z"]}}}""");
        var json = terminal.run("jobs", "nightly", "-o", "json").json();
        assertThat(json.path("name").asText()).isEqualTo("nightly");
        assertThat(json.at("/moorage.explain/nextSlots")).hasSize(1);
        assertThat(none.exitCode()).isEqualTo(1);
        assertThat(none.errors()).contains("Job 'nobody' not found.");
    }

    @Test
    void shouldRunKillAndRemoveAJob() throws IOException {
        // given
        master.answer("POST " + KIND + "/nightly", 200, "{\"message\":\"Done.\"}")
                .answer("DELETE " + KIND + "/nightly", 200, "{}");

        // when, then
        assertThat(terminal.run("jobs", "nightly", "--now").output()).isEqualTo("cron:nightly: Done.\n");
        assertThat(terminal.run("jobs", "nightly", "--kill", "-o", "json").json())
                .hasToString("{\"name\":\"nightly\"}");
        assertThat(terminal.run("jobs", "nightly", "--rm").output()).contains("was removed");
        assertThat(terminal.run("jobs", "nightly", "--rm", "--now").exitCode()).isEqualTo(2);
        assertThat(master.requests())
                .map(request -> request.replaceFirst("&.*", ""))
                .contains("POST " + KIND + "/nightly?action=run", "POST " + KIND + "/nightly?action=kill");
    }

    @Test
    void shouldRunAnActionOnAShortenedIdUnlessItIsAmbiguous() {
        master.answer("GET " + KIND + "/web", 404, "{}")
                .answer("GET " + KIND + "/db", 404, "{}")
                .answer("GET " + KIND, 200, """
                        {"workloads":[{"id":"a/web"},{"id":"a/db"},{"id":"b/db"}]}""")
                .answer("GET " + KIND + "/a/web", 200, "{\"actions\":[{\"name\":\"run\"}]}")
                .answer("POST " + KIND + "/a/web", 200, "{\"message\":\"Started.\"}");

        var unique = terminal.run("cron", "run", "web");
        var ambiguous = terminal.run("cron", "run", "db");

        assertThat(unique.output()).as(unique.errors()).isEqualTo("cron:a/web: Started.\n");
        assertThat(ambiguous.exitCode()).isEqualTo(1);
        assertThat(ambiguous.errors()).contains("'db' is ambiguous", "a/db", "b/db");
    }

    @Test
    void shouldSuspendAndResumeAJobAlsoIfItIsInThatStateAlready() {
        master.answer("POST " + KIND + "/nightly", 200, "{\"message\":\"Paused nightly.\"}");

        assertThat(terminal.run("jobs", "nightly", "--suspend").output()).contains("Paused nightly.");
        assertThat(terminal.run("jobs", "nightly", "--resume").output()).contains("is not suspended");
        assertThat(master.requests())
                .filteredOn(request -> request.startsWith("POST"))
                .singleElement()
                .asString()
                .contains("action=pause");
        assertThat(terminal.run("jobs", "nightly", "--suspend", "--resume").exitCode())
                .isEqualTo(2);
    }

    @Test
    void shouldSayWhyAJobIsNotResumed() {
        // given
        master.answer("GET " + KIND + "/other", 200, "{\"id\":\"other\",\"paused\":true}");
        master.answer("POST " + KIND + "/other", 409, "{\"message\":\"Parent 'nightly' does not exist.\"}");

        // when
        var resumed = terminal.run("jobs", "other", "--resume");
        var unknown = terminal.run("jobs", "nobody", "--resume");

        // then
        assertThat(resumed.exitCode()).isEqualTo(1);
        assertThat(resumed.errors()).contains("Parent 'nightly' does not exist.");
        assertThat(unknown.exitCode()).isEqualTo(1);
    }

    @Test
    void shouldShowWhatTheNewestRunWrote() {
        master.answer("GET /moorage/v1/tasks/fw-2/ct.1.0.nightly.ab/file", 200, "text/plain", "a report\n");
        assertThat(terminal.run("logs", "nightly").output()).contains("a report");
        assertThat(master.requests()).anyMatch(request -> request.contains("agent=a-1"));
    }

    @Test
    void shouldNotGuessBetweenAJobAndAnApp() {
        master.answerNow("GET /moorage/v1/workloads", 200, "{\"kinds\":[{\"name\":\"cron\"},{\"name\":\"service\"}]}")
                .answer(FakeMaster.SERVICES + "/nightly", 200, "{\"id\":\"/nightly\"}");
        var logs = terminal.run("logs", "nightly");
        assertThat(logs.exitCode()).isEqualTo(1);
        assertThat(logs.errors()).contains("'nightly' is ambiguous: 2 matches.", "service:/nightly", "cron:nightly");
    }

    @Test
    void shouldShowWhatTheLatestRunWroteInAnotherKind() {
        master.answerNow("GET " + KIND + "/nightly", 200, """
                        {"id":"nightly","latestRun":{"kind":"batch","id":"nightly-1"}}""")
                .answer("GET /moorage/v1/workloads/batch/nightly-1", 200, "{\"tasks\":[{\"id\":\"t\"}]}")
                .answer("GET /moorage/v1/tasks/fw-3/t/file", 200, "text/plain", "a report\n");

        assertThat(terminal.run("logs", "nightly").output()).contains("a report");
    }

    @Test
    void shouldShowWhatATaskOfAnyFrameworkWrote() {
        // given
        master.answer(
                "GET /tasks",
                200,
                "{\"tasks\":[{\"id\":\"watch-1\",\"framework_id\":\"fw-9\",\"slave_id\":\"S1\",\"state\":\"TASK_RUNNING\"}]}");
        master.answer("GET /moorage/v1/tasks/fw-9/watch-1/file", 200, "text/plain", "all is well\n");

        // when, then
        assertThat(terminal.run("logs", "watch-1").output()).contains("all is well");
        assertThat(terminal.run("describe", "watch-1").output()).contains("watch-1: running", "fw-9", "agent       S1");
        assertThat(terminal.run("kill", "watch-1").errors())
                .contains("can only be killed by that framework's scheduler");
        assertThat(terminal.run("scale", "watch-1", "2").errors())
                .contains("Expected a workload, but found task watch-1");
    }

    @Test
    void shouldReportThatATaskToRestartOrKillHasEnded() {
        master.answer("GET /tasks", 200, """
                {"tasks":[{"id":"watch-1","framework_id":"fw-9","slave_id":"S1","state":"TASK_FAILED"}]}""");

        for (var command : List.of("restart", "kill")) {
            var result = terminal.run(command, "watch-1");

            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errors()).contains("has already ended, with the state 'failed'", "moor describe watch-1");
        }
    }

    @Test
    void shouldShowLogsOfAJobWhereNoServicesAre() {
        master.answer("GET /moorage/v1/tasks/fw-2/ct.1.0.nightly.ab/file", 200, "text/plain", "a report\n");
        assertThat(terminal.run("logs", "nightly").output()).contains("a report");
    }

    @Test
    void shouldTakeAJobWhereAnIdIsAsked() {
        master.answer("GET " + KIND + "/nightly?view=actions", 200, "{\"actions\":[{\"name\":\"kill\"}]}")
                .answer("POST " + KIND + "/nightly", 200, "{\"message\":\"Stopping the runs.\"}");
        assertThat(terminal.run("describe", "nightly").output()).contains("Its next slot is soon.");
        assertThat(terminal.run("kill", "nightly").output()).contains("Stopping the runs.");
    }

    private String file(String text) throws IOException {
        return Files.writeString(home.resolve("job.json"), text).toString();
    }
}
