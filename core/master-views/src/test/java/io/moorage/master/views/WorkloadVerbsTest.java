package io.moorage.master.views;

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

class WorkloadVerbsTest {
    private static final String KIND = "/moorage/v1/workloads/crew";
    private static final String REPORT = """
            {"id": "demo", "role": "*", "state": "%s", "message": "",
             "components": [{"name": "worker", "ready": %d, "desired": 2}],
             "endpoints": [{"name": "head", "address": "http://head.test"}],
             "tasks": [{"id": "t1", "component": "worker", "agentId": "a1", "state": "TASK_RUNNING"}],
             "waiting": [{"id": "worker", "waiting": 1, "sentences": ["Needs a GPU."]}]}""";
    private static final String READY = REPORT.formatted("READY", 2);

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
                        "{\"kinds\":[{\"name\":\"crew\",\"plugin\":\"p\",\"frameworkId\":\"f\"},{\"name\":\"service\"}]}")
                .answer("GET " + KIND, 200, "{\"workloads\":[" + READY + "]}")
                .answer("POST " + KIND, 201, "{\"created\":true}")
                .answer("GET " + KIND + "/demo", 200, READY);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldFollowUntilReadyAndPrintEndpoints() throws IOException {
        master.answerNow("GET " + KIND + "/demo", 404, "{}")
                .answer("GET " + KIND + "/demo", 200, REPORT.formatted("STARTING", 1))
                .answer("GET " + KIND + "/demo", 200, READY);

        assertThat(terminal.run("run", file("crew")).output()).isEqualTo("""
                Created crew:demo.
                  starting (worker 1/2)
                crew:demo: ready (worker 2/2)
                  head: http://head.test
                """);
        assertThat(master.bodies()).containsExactly("{\"kind\":\"crew\",\"id\":\"demo\",\"jobs\":2}");
    }

    @Test
    void shouldReportAnUnknownKindAFailureAndATimeout() throws IOException {
        assertThat(terminal.run("run", file("crow")).errors()).contains("Unknown kind 'crow'", "kinds: crew");
        master.answerNow("GET " + KIND + "/demo", 200, REPORT.formatted("FAILED", 0));
        assertThat(terminal.run("run", file("crew")).errors()).contains("'crew:demo' has failed");
        master.answerNow("GET " + KIND + "/demo", 200, REPORT.formatted("WAITING", 0));
        assertThat(terminal.run("run", file("crew"), "--timeout", "0").errors()).contains("moor explain crew:demo");
    }

    @Test
    void shouldApplyEveryCommand() {
        master.answer("GET /moorage/v1/tasks/f/t1/file", 200, "text/plain", "hello\n")
                .answer("POST " + KIND + "/demo", 200, "{\"component\":\"worker\"}")
                .answer("DELETE " + KIND + "/demo", 200, "{}");

        assertThat(terminal.run("ps").output()).contains("/web").containsPattern("demo +crew +ready +worker 2/2");
        assertThat(terminal.run("describe", "demo").output()).containsPattern("t1 +worker +running +a1");
        assertThat(terminal.run("logs", "demo").output()).isEqualTo("hello\n");
        assertThat(terminal.run("explain", "demo").output()).contains("worker: 1 task waiting", "Needs a GPU.");
        assertThat(terminal.run("scale", "demo", "worker=x").exitCode()).isEqualTo(2);
        assertThat(terminal.run("scale", "demo", "worker=2").exitCode()).isZero();
        assertThat(terminal.run("rm", "crew:demo", "--purge").exitCode()).isZero();
        assertThat(master.bodies()).containsExactly("{\"count\":2,\"component\":\"worker\"}");
        assertThat(master.requests()).contains("DELETE " + KIND + "/demo?purge=true");
    }

    @Test
    void shouldShowTheStderrOfTheFailedTask() throws IOException {
        master.answerNow(
                        "GET " + KIND + "/demo",
                        200,
                        REPORT.formatted("FAILED", 0).replace("TASK_RUNNING", "TASK_FAILED"))
                .answer("GET /moorage/v1/tasks/f/t1/file", 200, "text/plain", "Java 11 is required\n");

        assertThat(terminal.run("run", file("crew")).errors()).contains("Java 11 is required");
    }

    @Test
    void shouldWaitWhileARemovedWorkloadIsStopping() {
        master.answer("DELETE " + KIND + "/demo", 200, "{}")
                .answer("GET " + KIND + "/demo", 200, READY)
                .answer("GET " + KIND + "/demo", 200, REPORT.formatted("STOPPING", 1))
                .answer("GET " + KIND + "/demo", 200, "{\"state\":\"SUCCEEDED\",\"message\":\"Data kept.\"}");

        assertThat(terminal.run("rm", "demo").output()).endsWith("  stopping (worker 1/2)\nData kept.\n");
    }

    @Test
    void shouldPrintTheOtherLogsWhenASandboxIsMissing() {
        master.answerNow("GET " + KIND + "/demo", 200, "{\"tasks\":[{\"id\":\"t0\"},{\"id\":\"t1\"}]}")
                .answer("GET /moorage/v1/tasks/f/t1/file", 200, "text/plain", "hello\n");

        var result = terminal.run("logs", "demo");
        assertThat(result.output()).isEqualTo("t1 | hello\n");
        assertThat(result.errors()).contains("task 't0'");
    }

    @Test
    void shouldNotRemoveAnAmbiguousId() {
        master.answer("GET " + KIND + "/web", 200, READY.replace("demo", "web"));

        assertThat(terminal.run("rm", "web").errors()).contains("ambiguous", "crew:web");
        assertThat(master.requests()).noneMatch(request -> request.startsWith("DELETE"));
    }

    @Test
    void shouldShowAppsWhileAnotherPluginFails() {
        master.answerNow("GET " + KIND, 500, "{}").answer("GET " + KIND + "/web", 500, "{}");

        var listed = terminal.run("ps");
        assertThat(listed.output()).contains("/web");
        assertThat(listed.errors()).contains("kind 'crew'");
        assertThat(terminal.run("describe", "web").exitCode()).isZero();
    }

    @Test
    void shouldWorkWithoutAccessToTheBundledFrameworks() {
        master.answerNow(FakeMaster.SERVICES, 403, "{}").answer(FakeMaster.SERVICES + "/demo", 403, "{}");

        assertThat(terminal.run("ps").output()).contains("demo");
        assertThat(terminal.run("describe", "demo").output()).startsWith("crew:demo: ready");
    }

    @Test
    void shouldNotCallAKindUnknownWhilePluginsLoad() throws IOException {
        master.answerNow("GET /moorage/v1/workloads", 200, "{\"kinds\":[],\"loading\":true}");

        assertThat(terminal.run("describe", "demo").exitCode()).isEqualTo(3);
        master.answer("GET /moorage/v1/workloads", 200, "{\"kinds\":[{\"name\":\"crew\"}]}");
        var run = terminal.run("run", file("crew"));
        assertThat(run.errors()).contains("still loading its plugins");
        assertThat(run.exitCode()).isZero();
    }

    private String file(String kind) throws IOException {
        return Files.writeString(home.resolve("demo.yaml"), "kind: " + kind + "\nid: demo\njobs: 2\n")
                .toString();
    }
}
