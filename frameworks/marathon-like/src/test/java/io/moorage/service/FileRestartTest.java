package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileRestartTest {
    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void addAgents() {
        List.of("a", "b", "c", "d").forEach(name -> host.addAgent(name, 8));
    }

    private static String follows(String service, String onChange) {
        return "'files':{'f':{'text':'{{range %s}}{{.host}}{{end}}','onChange':'%s'}}".formatted(service, onChange);
    }

    /** Returns the error, or an empty string. */
    private String put(String path, String body) {
        var response = host.request("PUT", "/v2/" + path + "?force=true", body);
        return response.status() < 300 ? "" : response.body().toUtf8();
    }

    private String app(String id, String fields) {
        return put("apps/" + id, "{'cmd':'run','cpus':0.1,%s}".formatted(fields));
    }

    private String pod(String fields) {
        return put("pods/p", """
                {'id':'/p','containers':[{'name':'m','exec':{'command':{'shell':'run'}},'resources':{'cpus':0.1},%s}]}""".formatted(fields));
    }

    private List<TaskId> tasks() {
        return host.live().stream().map(task -> task.info().taskId()).toList();
    }

    private void reportStale(TaskId task) {
        var container = new ContainerStatus(
                new ContainerId("c"), "", 1, Optional.empty(), List.of("f"), Optional.empty(), Optional.empty());
        host.sendRunning(task, container);
    }

    @Test
    void shouldKeepInstancesThatFailOneCheckWhileTheirRestartIsStalled() {
        // given a restart whose replacement never becomes healthy
        app(
                "w",
                follows("/db", "restart")
                        + ",'instances':4,'healthChecks':[{'protocol':'COMMAND','command':{'value':'x'}}]");
        host.settle(5);
        var old = tasks();
        old.forEach(task -> reportHealth(task, true));
        host.advance(Duration.ofMinutes(1));
        old.forEach(this::reportStale);
        host.offer();
        assertThat(tasks()).hasSize(5);

        // when
        old.forEach(task -> reportHealth(task, false));
        host.advance(Duration.ofSeconds(4));
        old.forEach(task -> reportHealth(task, true));

        // then
        assertThat(host.get("/v2/apps/w").at("/app/tasksHealthy").asInt()).isEqualTo(4);
        assertThat(host.takeCalls())
                .noneMatch(call -> call instanceof SchedulerCall.Kill kill && old.contains(kill.taskId()));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"'everyAgent':true, 3", "'instances':4, 4"})
    void shouldHaltARestartWhoseReplacementsExit(String fields, int spared) {
        app("w", follows("/db", "restart") + "," + fields);
        host.settle(5);
        host.advance(Duration.ofMinutes(1));
        var old = tasks();

        old.forEach(this::reportStale);
        for (int round = 0; round < 50; round++) {
            host.offer();
            host.progress();
            host.advance(Duration.ofSeconds(3));
            tasks().stream()
                    .filter(task -> !old.contains(task))
                    .forEach(task -> host.update(task, TaskState.TASK_FAILED));
        }

        assertThat(tasks()).hasSize(spared).isSubsetOf(old);
    }

    @Test
    void shouldStopAFailingInstanceWhoseReplacementNeedsItsPlace() {
        app(
                "w",
                follows("/db", "restart")
                        + ",'instances':4,'constraints':[['hostname','UNIQUE']],'healthChecks':[{'protocol':'COMMAND','command':{'value':'x'},'maxConsecutiveFailures':0}]");
        host.settle(5);
        var old = tasks();
        old.forEach(task -> reportHealth(task, true));
        host.advance(Duration.ofMinutes(1));
        old.forEach(this::reportStale);
        old.forEach(task -> reportHealth(task, false));

        for (int round = 0; round < 8; round++) {
            host.settle(3);
            tasks().stream().filter(task -> !old.contains(task)).forEach(task -> reportHealth(task, true));
            host.advance(Duration.ofSeconds(11));
        }

        assertThat(tasks()).hasSize(4).doesNotContainAnyElementsOf(old);
    }

    @Test
    void shouldLetACorrectionReplaceOnlyAFailingDeployment() {
        app("w", "'instances':1");
        host.settle(2);
        var old = tasks();
        host.request("PUT", "/v2/apps/w", "{'cmd':'crash'}");
        host.offer();
        assertThat(host.request("PUT", "/v2/apps/w", "{'cmd':'fixed'}").status())
                .isEqualTo(409);

        tasks().stream().filter(task -> !old.contains(task)).forEach(task -> host.update(task, TaskState.TASK_FAILED));

        assertThat(host.request("PUT", "/v2/apps/w", "{'cmd':'fixed'}").status())
                .isEqualTo(200);
    }

    private void reportHealth(TaskId task, boolean healthy) {
        host.update(task, TaskState.TASK_RUNNING, Optional.of(healthy), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'instances':8                                                                       | 8 | 8 | 10
            'instances':8,'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}   | 8 | 6 | 8
            'instances':8,'upgradeStrategy':{'minimumHealthCapacity':0.85,'maximumOverCapacity':0}| 8 | 7 | 8
            'instances':4,'constraints':[['hostname','UNIQUE']],'upgradeStrategy':{'minimumHealthCapacity':0.5} | 4 | 3 | 4
            'everyAgent':true                                                                   | 4 | 3 | 4
            'container':{'volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':1}}]},'role':'db' | 1 | 0 | 1
            """)
    void shouldReplaceStaleInstancesOnceWithinTheStrategy(String fields, int count, int least, int most) {
        assertThat(app("w", follows("/db", "restart") + "," + fields)).isEmpty();
        host.settle(5);
        host.advance(Duration.ofMinutes(1));
        var old = tasks();
        var before = host.get("/v2/apps/w/versions");

        old.forEach(this::reportStale);
        for (int round = 0; round < 40; round++) {
            host.offer();
            assertThat(tasks()).hasSizeLessThanOrEqualTo(most);
            assertThat(host.get("/v2/apps/w").at("/app/tasksRunning").asInt()).isGreaterThanOrEqualTo(least);
            host.progress();
            host.advance(Duration.ofSeconds(5));
            if (round == 1) {
                host.restart();
            }
        }

        assertThat(tasks()).hasSize(count).doesNotContainAnyElementsOf(old);
        assertThat(host.tasks()).hasSize(2 * count);
        assertThat(host.get("/v2/apps/w/versions")).isEqualTo(before);
        var explanation = host.get("/v2/apps/w?embed=moorage.explain").at("/app/moorage.explain");
        assertThat(explanation.get("lastExits")).isEmpty();
    }

    @Test
    void shouldLetAYoungPodRunBeforeItIsReplaced() {
        assertThat(pod(follows("/db", "restart"))).isEmpty();
        host.settle(2);
        var old = tasks();

        reportStale(old.getLast());
        host.settle(2);
        assertThat(tasks()).isEqualTo(old);

        host.advance(Duration.ofSeconds(30));
        host.settle(5);
        assertThat(tasks()).as("the replacement has yet to stay up").hasSize(2);

        host.advance(Duration.ofSeconds(10));
        host.settle(5);
        assertThat(tasks()).hasSize(1).doesNotContainAnyElementsOf(old);
    }

    @Test
    void shouldExplainAPendingRestart() {
        app("w", follows("/db", "restart"));
        host.settle(2);

        reportStale(tasks().getFirst());

        assertThat(host.get("/v2/apps/w?embed=moorage.explain").toString())
                .contains("1 instance is waiting for a restart");
    }

    @Test
    void shouldRejectRestartsThatWouldNeverEnd() {
        assertThat(app("a", follows("/a", "restart"))).contains("follows its own addresses");
        assertThat(app("a", follows("/a", "SIGHUP"))).isEmpty();
        assertThat(app("a", follows("/b", "restart"))).isEmpty();
        assertThat(app("b", follows("/p", "restart"))).isEmpty();
        assertThat(pod(follows("/a", "restart")))
                .contains("'/p' would restart forever")
                .doesNotContain("/b");
        assertThat(pod(follows("/a", "nothing"))).isEmpty();
        assertThat(put(
                        "apps",
                        "[{'id':'x','cmd':'run',%s},{'id':'y','cmd':'run',%s}]"
                                .formatted(follows("/y", "restart"), follows("/x", "restart"))))
                .contains("would restart forever");
    }

    @Test
    void shouldCountOnlyVisibleServicesInACycle() {
        assertThat(app("a", "'role':'red'," + follows("/b", "restart"))).isEmpty();
        assertThat(app("b", "'role':'blue'," + follows("/a", "restart"))).isEmpty();
        assertThat(app("a", "'visibleTo':'*'")).isEmpty();

        assertThat(app("b", "'visibleTo':['red']")).contains("would restart forever");
    }

    @Test
    void shouldRejectAPortThatAVisibleServiceLacks() {
        var ports = "'portDefinitions':[{'name':'dns','protocol':'udp'},{'name':'http'},{}]";
        var file = "'files':{'f':'\\n{{range %s}}{{.port}}{{end}}'}";
        app("web", ports);
        app("hidden", "'role':'other'," + ports);

        for (var range : List.of("/web htp", "/web dns", "/web 2", "/web")) {
            assertThat(app("a", file.formatted(range)))
                    .contains("/files/f", "line 2 must name a TCP port of '/web', which has http, 1");
        }
        assertThat(pod(file.formatted("/web htp"))).contains("/containers(0)/files/f", "line 2");
        for (var range : List.of("/hidden htp", "/missing htp", "/web 1", "/web http")) {
            assertThat(app("a", file.formatted(range))).isEmpty();
        }
        assertThat(app("web", "'portDefinitions':[]")).isEmpty();
        assertThat(app("a", "'instances':0")).isEmpty();
        var together =
                "[{'id':'a',%s},{'id':'web','portDefinitions':[{'name':'new'}]}]".formatted(file.formatted("/web new"));
        assertThat(put("apps", together)).isEmpty();
    }

    @Test
    void shouldRejectAReactionWhereItCannotWork() {
        assertThat(pod("'kind':'init'," + follows("/db", "restart"))).contains("An init container");
        assertThat(app("a", "'executor':'/bin/run'," + follows("/db", "SIGHUP")))
                .contains("custom executor");
    }

    @Test
    void shouldAcceptExactlyTheVariablesThatALaunchSets() {
        var fields = "'labels':{'a-b':'1'},'portDefinitions':[{'name':'http','port':80}]";
        var container = "'labels':{'x':'1'},'endpoints':[{'name':'http','hostPort':0}]";
        app("a", fields);
        pod(container);
        host.settle(2);
        var used = host.live().stream()
                .map(task -> "'files':{'f':'{{%s}}'}"
                        .formatted(String.join(
                                "}}{{", task.info().command().environment().keySet())))
                .toList();

        assertThat(pod(container + ","
                        + used.stream()
                                .filter(text -> text.contains("LABEL_X"))
                                .findFirst()
                                .orElseThrow()))
                .isEmpty();
        assertThat(app(
                        "a",
                        fields + ","
                                + used.stream()
                                        .filter(text -> text.contains("PORT_80"))
                                        .findFirst()
                                        .orElseThrow()))
                .isEmpty();
        for (var name : List.of("B", "PORT1", "MARATHON_APP_LABEL_AB", "ENDPOINT_HTTP")) {
            assertThat(app("a", fields + ",'files':{'f':'\\n{{%s}}'}".formatted(name)))
                    .contains("Line 2 of the template uses '%s'".formatted(name));
        }
        assertThat(pod("'files':{'f':'{{ENDPOINT_HTP}}'}")).contains("/containers(0)/files/f");
    }
}
