package io.moorage.master.views;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.FakeMaster;
import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodVerbsTest {
    private static final String KINDS = "/moorage/v1/workloads";
    private static final String TASKS = "GET /moorage/v1/tasks/f/";

    @TempDir
    Path home;

    private FakeMaster master;
    private Terminal terminal;

    @BeforeEach
    void start() throws IOException {
        master = FakeViews.master().answer("GET " + KINDS, 200, """
                        {"kinds":[{"name":"pod","plugin":"service","frameworkId":"f"}]}""").answer("GET " + KINDS + "/pod/a-b", 200, """
                        {"id":"/a-b","state":"STARTING","rollout":{},"tasks":[
                          {"id":"first","agentId":"a","host":"h","state":"TASK_FINISHED"},
                          {"id":"second","agentId":"a","host":"h","state":"TASK_RUNNING"},
                          {"id":"main","agentId":"a","host":"h","state":"TASK_STARTING"}]}""");
        terminal = Terminal.at(master, home);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldShowTheLogsOfStartedContainersOnly() {
        master.answer(TASKS + "first/file", 200, "text/plain", "one")
                .answer(TASKS + "second/file", 200, "text/plain", "two");

        var result = terminal.run("logs", "pod:/a-b");

        assertThat(result.exitCode()).as(result.errors()).isZero();
        assertThat(result.output().lines()).containsExactly("first | one", "second | two");
    }

    @Test
    void shouldListTheFilesOfARunningContainer() {
        master.answer(TASKS + "second/files", 200, "{\"files\":[]}");

        var result = terminal.run("files", "pod:/a-b");

        assertThat(result.exitCode()).as(result.errors()).isZero();
    }

    @Test
    void shouldReportTheKindsResultInsteadOfTheState() throws IOException {
        submit("{'stage':'SETTLED','result':'/web is suspended'},'afterRun':[]");
        var file = Files.writeString(home.resolve("pod.yaml"), "id: /web\ncontainers: [{name: main}]\n");

        assertThat(terminal.run("run", file.toString()).output())
                .contains("/web is suspended")
                .doesNotContain("ready");
    }

    @Test
    void shouldNameTheResourceThatAPodRequestsTooMuchOf() {
        master.answer("GET /moorage/v1/usage/oversized", 200, """
                {"total":1,"items":[{"requested":{"cpus":1,"mem":512},"suggested":{"cpus":1,"mem":64}}]}""");

        assertThat(terminal.run("describe", "pod:a-b").output()).contains("It uses less memory than it requests.");
    }

    @Test
    void shouldPrintThePublicUrlOnceThePodRuns() throws IOException {
        submit("{'stage':'SETTLED'},'afterRun':['Public URL: https://a.test']");
        var file = Files.writeString(home.resolve("pod.yaml"), "id: /web\ncontainers: [{name: main}]\n");

        assertThat(terminal.run("run", file.toString()).output()).contains("Public URL: https://a.test");
    }

    @Test
    void shouldFailForAPodThatIsAlwaysReadyButKeepsExiting() throws IOException {
        for (var age : List.of("old", "new")) {
            var exits = Stream.of(1, 2, 3)
                    .map(number -> "{'id':'%s%d','result':'exit code 3','failure':true}".formatted(age, number))
                    .toList();
            submit("{'stage':'SETTLED','uptimeMillis':5,'exits':[%s]}".formatted(String.join(",", exits)));
        }
        var file = Files.writeString(home.resolve("pod.yaml"), "id: /web\ncontainers: [{name: main}]\n");

        var result = terminal.run("run", file.toString(), "--watch", "1h");

        assertThat(result.errors()).contains("'pod:/web' keeps failing", "new1", "exit code 3");
    }

    @Test
    void shouldWarnOfASharedDnsNameInADryRunASubmissionAndADescription() throws IOException {
        var report = "{\"id\":\"/a-b\",\"dns\":{\"id\":\"/a-b\",\"createdAt\":{\"/b/a\":1}}}";
        master.answer("POST " + KINDS + "/pod", 200, report).answerNow("GET " + KINDS + "/pod/a-b", 200, report);
        var file = Files.writeString(home.resolve("pod.yaml"), "id: /a-b\ncontainers: [{name: main}]\n")
                .toString();

        assertThat(terminal.run("run", file, "--dry-run").errors()).contains("It resolves only to '/b/a'");
        assertThat(terminal.run("run", file, "--detach").errors()).contains("It resolves only to '/b/a'");
        assertThat(terminal.run("describe", "pod:/a-b").errors()).contains("It resolves only to '/b/a'");
    }

    /** Accepts the pod {@code /web}, and adds a report with this rollout. JSON may have single quotes. */
    private void submit(String rollout) {
        master.answer("POST " + KINDS + "/pod", 200, "{\"id\":\"/web\",\"version\":\"1\"}")
                .answer(
                        "GET " + KINDS + "/pod/web",
                        200,
                        "{'id':'/web','state':'ready','rollout':%s}"
                                .formatted(rollout)
                                .replace('\'', '"'));
    }
}
