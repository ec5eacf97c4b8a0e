package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskToken;
import io.moorage.api.TokenScope;
import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Flink's definitions, leases and job reports, on a simulated master. */
class FlinkRecoveryTest {
    private static final String FLINK = "'template': 'flink', 'version': '2.3.0', 'mem': '256MiB'";
    private static final String JOB = FLINK + ", 'job': {'sql': 'https://files.example/a.sql'}";

    private final EngineHost engines = new EngineHost();
    private final SchedulerHost host = engines.host;

    private void run(String fields) {
        var response = engines.put(fields);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        engines.converge();
    }

    private TaskId task(String component) {
        return host.live("c." + component + "-0").getLast().info().taskId();
    }

    private Response post(TaskId task, String fields) {
        return host.request(
                "POST", RecordRoutes.PATH, "{'engine': 'c', 'task': '%s', %s}".formatted(task.value(), fields));
    }

    private int acquire(TaskId task) {
        return post(task, "'acquire': true").status();
    }

    private JsonNode view() {
        return host.get(RecordRoutes.PATH + "?engine=c&component=jobmanager&records=true");
    }

    /** Lets time pass while TaskManagers poll. */
    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            host.advance(Duration.ofSeconds(1));
            view();
        }
    }

    private void report(String state, long checkpoint) {
        var lease = SchedulerHost.json(post(task("job"), "'acquire': true"));
        var status = JsonText.object()
                .put(
                        "revision",
                        lease.get("version").asText() + "/"
                                + lease.get("submissions").asLong())
                .put("state", state)
                .put("message", state.equals("FAILED") ? "It\u001b broke." : "")
                .put("checkpoint", checkpoint)
                .put("progressAt", host.now().toEpochMilli())
                .put("patienceSeconds", 90)
                .put("restarts", 2);
        var body = JsonText.object()
                .put("engine", "c")
                .put("task", task("job").value())
                .put("sequence", checkpoint);
        body.putObject("put").put("status", status.toString());
        assertThat(host.requestExactly("POST", RecordRoutes.PATH, body.toString())
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldNameTheSubmitterInTheTokenOfEveryTaskAfterAFailover() {
        host.actAs(new Requester(
                Optional.of("ann"), List.of(), LaunchPolicy.NONE, UserAcl.ANY.withSubmitter(Optional.of("ann#0"))));
        assertThat(engines.put(FLINK).status()).isEqualTo(201);
        host.actAs(Requester.UNRESTRICTED);

        host.restart();
        engines.converge();

        assertThat(host.live())
                .hasSizeGreaterThan(1)
                .allSatisfy(
                        task -> assertThat(TaskToken.submitterOf(task.info())).contains("ann#0"));
    }

    @Test
    void shouldBeTheDefaultOnlyForANewEngineWithASupportedVersion() {
        run(FLINK);
        assertThat(engines.field("/definition/highAvailability")).isEqualTo("true");
        assertThat(TaskToken.scopeOf(engines.task("taskmanager-0").info())).contains(TokenScope.ENGINE);
        assertThat(engines.put(FLINK.replace("2.3.0", "2.4.0")).body().toUtf8()).contains("needs Flink 2.3");

        for (var other : List.of(
                FLINK.replace("2.3.0", "1.20.1"),
                FLINK + ", 'highAvailability': false",
                FLINK + ", 'config': {'conf/config.yaml': {'high-availability.type': 'zookeeper'}}")) {
            var fresh = new EngineHost();
            var response = fresh.put(other);
            fresh.converge();
            assertThat(TaskToken.scopeOf(fresh.task("jobmanager-0").info()))
                    .as(other)
                    .isEmpty();
            assertThat(response.body().toUtf8().contains("jobs are lost"))
                    .as(other)
                    .isEqualTo(other.contains("1.20"));
        }
    }

    @Test
    void shouldKeepAnOlderEngineAsItIsWhenItIsConverted() {
        host.request("POST", EngineHost.PATH, "{'id': 'c', 'template': 'flink', 'version': '2.3.0', 'mem': 256}");
        engines.converge();
        var before = task("jobmanager");

        var converted = host.get(EngineHost.PATH + "/c?view=definition").get("definition");
        assertThat(host.requestExactly("PUT", EngineHost.PATH, converted.toString())
                        .status())
                .isEqualTo(200);
        engines.converge();

        assertThat(task("jobmanager")).isEqualTo(before);
        assertThat(engines.field("/definition/highAvailability")).isEqualTo("false");
    }

    @Test
    void shouldTellTheControllerWhichVariablesAreSecrets() {
        run(JOB + ", 'env': {'PASSWORD': {'secret': 'kafka'}, 'PLAIN': 'text'}");

        assertThat(engines.env("job-0").get("JOB")).contains("\"secretVariables\":[\"PASSWORD\"]");
    }

    @Test
    void shouldRejectDefinitionsThatCannotWork() {
        Map.of(
                        "'template': 'ray', 'job': {'jar': 'https://a.example/b'}",
                        "Needs 'template: flink'",
                        FLINK + ", 'job': {}",
                        "either 'jar' or 'sql'",
                        FLINK + ", 'job': {'jar': 'local.jar'}",
                        "uploads local files",
                        FLINK + ", 'job': {'sql': 'https://a.example/b', 'args': ['x']}",
                        "Cannot be combined",
                        JOB + ", 'highAvailability': false",
                        "Must be true",
                        JOB + ", 'components': {'job': {'token': 'read'}}",
                        "Must be 'engine' or 'write'")
                .forEach((fields, message) ->
                        assertThat(engines.put(fields).body().toUtf8()).contains(message));
        run(JOB);
        assertThat(engines.put(FLINK).body().toUtf8()).contains("would keep running");
    }

    @Test
    void shouldRestartOnlyTheControllerForANewOrChangedJob() {
        run(FLINK);
        var daemons = List.of(task("jobmanager"), task("taskmanager"));
        run(JOB);
        var controller = task("job");

        run(JOB.replace("a.sql", "b.sql"));

        assertThat(List.of(task("jobmanager"), task("taskmanager"))).isEqualTo(daemons);
        assertThat(task("job")).isNotEqualTo(controller);
        assertThat(engines.env("job-0").get("JOB")).contains("b.sql", "\"timeout\":\"5m\"");
    }

    @Test
    void shouldPassTheLeaseAndRecordsOnAtOnceWhenItsHolderHasExited() {
        run(FLINK);
        var old = task("jobmanager");
        var worker = task("taskmanager");
        post(old, "'acquire': true, 'sequence': 7, 'put': {'plan': 'a'}, 'addresses': {'rest': 'here'}");
        assertThat(view().at("/addresses/rest").asText()).isEqualTo("here");

        engines.exit(engines.task("jobmanager-0"), 1);
        assertThat(view().get("addresses")).isEmpty();
        engines.converge();

        assertThat(SchedulerHost.json(post(task("jobmanager"), "'acquire': true"))
                        .at("/records/plan")
                        .asText())
                .isEqualTo("a");
        assertThat(post(old, "'acquire': true, 'sequence': 8, 'remove': ['plan']")
                        .status())
                .isEqualTo(409);
        assertThat(task("taskmanager")).isEqualTo(worker);
    }

    @Test
    void shouldWaitForTheLeaseOfALostHolderAlsoAfterAFailover() {
        run(FLINK);
        var old = engines.task("jobmanager-0").info();
        acquire(old.taskId());
        host.agentDown(old.agentId());
        host.restart();
        engines.converge();
        var next = host.live("c.jobmanager-0").stream()
                .map(one -> one.info().taskId())
                .filter(id -> !id.equals(old.taskId()))
                .findFirst()
                .orElseThrow();

        assertThat(acquire(next)).isEqualTo(409);
        pass(41);
        assertThat(acquire(next)).isEqualTo(200);
        assertThat(post(old.taskId(), "'sequence': 1, 'put': {'late': 'x'}").status())
                .isEqualTo(409);
        assertThat(view().get("records")).isEmpty();
    }

    @Test
    void shouldReplaceALeaderThatHangsButNotBecauseTheMasterDid() {
        run(FLINK);
        var old = engines.task("jobmanager-0");
        acquire(old.info().taskId());

        host.advance(Duration.ofHours(1));
        pass(39);
        assertThat(old.killWanted()).isFalse();
        pass(3);
        assertThat(old.killWanted()).isTrue();
    }

    @Test
    void shouldIgnoreALateCopyOfAWriteAndRejectOneBeyondTheLimit() {
        run(FLINK);
        var leader = task("jobmanager");
        post(leader, "'acquire': true, 'sequence': 1, 'put': {'a': 'x'}");
        post(leader, "'sequence': 2, 'remove': ['a']");
        host.restart();

        assertThat(post(leader, "'sequence': 1, 'put': {'a': 'x'}").status()).isEqualTo(200);
        var large = IntStream.range(0, 9)
                .mapToObj(key -> "'%d': '%s'".formatted(key, "x".repeat(30_000)))
                .collect(Collectors.joining(","));
        assertThat(post(leader, "'sequence': 3, 'put': {%s}".formatted(large)).status())
                .isEqualTo(413);
        assertThat(post(leader, "'put': {'b': 'x'}").status()).isEqualTo(422);
        assertThat(view().get("records")).isEmpty();
    }

    @Test
    void shouldKeepTheRecordsOfARemovedEngineUntilItIsPurged() {
        run(FLINK);
        post(task("jobmanager"), "'acquire': true, 'sequence': 1, 'put': {'plan': 'a'}");
        var before = view();
        host.request("DELETE", EngineHost.PATH + "/c", "");
        engines.converge();
        assertThat(engines.field("/message")).contains("its data is kept");
        run(FLINK);
        assertThat(view().get("records")).isEqualTo(before.get("records"));
        assertThat(host.committed())
                .containsKey("checkpoints/" + before.get("directory").asText());

        host.request("DELETE", EngineHost.PATH + "/c?purge=true&lose=job-state", "");
        engines.converge();
        run(FLINK);

        assertThat(view().get("records")).isEmpty();
        assertThat(host.committed())
                .doesNotContainKey("checkpoints/" + before.get("directory").asText());
    }

    @Test
    void shouldHideRecordsFromOtherTenants() {
        run(FLINK + ", 'role': 'red'");
        var leader = task("jobmanager");
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));

        assertThat(acquire(leader)).isEqualTo(404);
        assertThat(host.request("GET", RecordRoutes.PATH + "?engine=c", "").status())
                .isEqualTo(404);
    }

    @Test
    void shouldShowOnlyTheStatusOfTheLatestSubmissionAndRetryAFailedOne() {
        run(JOB);
        assertThat(engines.field("/state")).isEqualTo("STARTING");
        report("RUNNING", 5);
        assertThat(engines.field("/state")).isEqualTo("READY");
        assertThat(host.get(EngineHost.PATH + "/c").get("notes").toString())
                .contains("Last checkpoint: 5", "Restarts of the job: 2.");
        assertThat(SchedulerHost.json(engines.put(JOB)).get("changed").asBoolean())
                .isFalse();

        report("FAILED", 6);
        assertThat(List.of(engines.field("/state"), engines.field("/message"))).containsExactly("FAILED", "It  broke.");
        run(JOB);
        assertThat(engines.field("/state")).isEqualTo("STARTING");
    }

    @Test
    void shouldNotifyOnceWhenTheJobStopsMakingProgress() {
        host.grantNotifications("https://hooks.example");
        run(JOB + ", 'notify': {'url': 'https://hooks.example/a', 'waiting': '1m'}");
        report("RUNNING", 1);
        for (int i = 0; i < 60; i++) {
            if (i == 16) {
                assertThat(host.io().receiveNotifications(200)).isEmpty();
            }
            host.advance(Duration.ofSeconds(5));
            acquire(task("job"));
        }

        assertThat(engines.field("/message")).contains("no steady progress since");
        assertThat(host.get(EngineHost.PATH + "?view=rows&id=c")
                        .at("/workloads/0/status")
                        .asText())
                .isEqualTo("unhealthy");
        assertThat(host.io().receiveNotifications(200))
                .singleElement()
                .satisfies(body -> assertThat(body.get("message").asText()).contains("no steady progress since"));
    }
}
