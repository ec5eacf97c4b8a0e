package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Notifications, their delivery and the launch policy. No request leaves the test host. */
class WebhooksTest extends CronScenario {

    private static final String HOOK =
            "'retries':0,'webhook':{'url':'https://hooks.example/red','lateAfterSeconds':10}";
    private static final String MANUAL = HOOK + ",'schedule':'R0//P1D'";

    @Test
    void shouldReportFailureAndRecoveryInOrderAcrossEditsAndFailovers() {
        create("a", MANUAL);
        run("a", TaskState.TASK_FINISHED);
        run("a", TaskState.TASK_FAILED);
        var first = host.io().requests().getFirst();
        create("a", MANUAL);
        host.restart();
        run("a", TaskState.TASK_FINISHED);
        run("a", TaskState.TASK_FINISHED);

        assertThat(host.io().requests()).containsExactly(first);
        assertThat(respond(200)).containsExactly("failure", "recovery");
        host.restart();
        assertThat(respond(200)).isEmpty();
    }

    @Test
    void shouldReportLatenessOnceUntilARunIsOnTime() {
        create("a", HOOK + "," + EVERY_MINUTE);
        host.advance(Duration.ofSeconds(69));
        assertThat(respond(200)).isEmpty();
        host.advance(Duration.ofSeconds(1));
        assertThat(respond(200)).containsExactly("late");
        host.restart();
        succeed("a");
        host.advance(Duration.ofSeconds(50));
        onlyTask("a");
        assertThat(respond(200)).isEmpty();

        // The next slot is skipped, because that run is still active.
        host.advance(MINUTE);
        assertThat(respond(200)).containsExactly("late");
    }

    @Test
    void shouldSendOnlyTheSelectedEvents() {
        create("a", MANUAL.replace("'url'", "'events':['recovery'],'url'"));
        run("a", TaskState.TASK_FAILED);
        run("a", TaskState.TASK_FINISHED);
        assertThat(respond(200)).containsExactly("recovery");
    }

    @ParameterizedTest
    @CsvSource({"503,12", "404,5"})
    void shouldRetryTheNewestMessageUntilItIsDelivered(int status, int attempts) {
        create("a", MANUAL);
        run("a", TaskState.TASK_FAILED);
        var events = new ArrayList<String>();
        for (int i = 0; i < 300; i++) {
            events.addAll(respond(status));
            host.advance(Duration.ofSeconds(20));
        }
        assertThat(events).hasSize(attempts);
        assertThat(explained("a").toString()).contains("HTTP status " + status);
        assertThat(details().path("notifyError").asText()).isEqualTo("HTTP status " + status);

        events.clear();
        for (int i = 0; i < 300; i++) {
            events.addAll(respond(200));
            host.advance(Duration.ofSeconds(20));
        }
        assertThat(events).containsExactly("failure");
        assertThat(details().has("notifyError")).isFalse();
    }

    @Test
    void shouldKeepTheNewestStateOfAFullQueueAndCountTheOmitted() {
        create("a", MANUAL);
        for (int i = 0; i < 120; i++) {
            run("a", TaskState.TASK_FAILED);
        }
        run("a", TaskState.TASK_FINISHED);
        host.restart();

        var received = new ArrayList<JsonNode>();
        while (!host.io().requests().isEmpty()) {
            var request = host.io().requests().getFirst();
            received.add(((Parsed.Document) JsonText.parse(request.body().toUtf8())).node());
            host.io().respond(request.id(), 200, "");
        }

        assertThat(received).hasSize(100);
        assertThat(received.getLast().get("event").asText()).isEqualTo("recovery");
        assertThat(received.get(1).get("omitted").asInt()).isEqualTo(21);
        assertThat(received.get(1).get("text").asText()).endsWith("could not be delivered: 21.");
    }

    @Test
    void shouldSendANewStateAtOnceInPlaceOfOneThatWasRejected() {
        host.grantNotifications("https://hooks.example");
        create("a", "'retries':0,'schedule':'R0//P1D','notify':{'url':'https://hooks.example/red'}");
        run("a", TaskState.TASK_FAILED);
        respond(401);
        run("a", TaskState.TASK_FINISHED);

        assertThat(host.io().receiveNotifications(200)).singleElement().satisfies(body -> {
            assertThat(body.get("event").asText()).isEqualTo("recovery");
            assertThat(body.get("omitted").asInt()).isEqualTo(1);
        });
    }

    @Test
    void shouldSendAnUndeliveredStateWithTheCorrectedSettings() {
        host.grantNotifications("https://hooks.example");
        create("a", "'retries':0,'schedule':'R0//P1D','notify':{'url':'https://hooks.example/typo'}");
        run("a", TaskState.TASK_FAILED);
        respond(404);
        host.restart();
        respond(404);

        create("a", "'retries':0,'schedule':'R0//P1D','notify':{'url':'https://hooks.example/red','format':'slack'}");

        assertThat(host.io().requests()).singleElement().satisfies(request -> {
            assertThat(request.url()).isEqualTo("https://hooks.example/red");
            assertThat(request.body().toUtf8()).contains("`a` failed").doesNotContain("omitted");
        });
    }

    @Test
    void shouldGiveUpOnTheMessageOfADeletedJobAfterAWeek() {
        host.grantNotifications("https://hooks.example");
        create("a", "'retries':0,'schedule':'R0//P1D','notify':{'url':'https://hooks.example/red'}");
        run("a", TaskState.TASK_FAILED);
        status("DELETE", "job/a");

        int attempts = 0;
        while (attempts < 1_000 && !respond(503).isEmpty()) {
            attempts++;
            host.restart();
        }

        assertThat(attempts).isEqualTo(480);
        assertThat(host.committed()).isEmpty();
    }

    private JsonNode details() {
        return host.get("/moorage/v1/workloads/cron?view=rows&id=a").at("/workloads/0/details");
    }

    @Test
    void shouldLimitUndeliveredNotificationsAndDeleteThemWithTheJob() {
        create("a", MANUAL);
        for (int i = 0; i < 101; i++) {
            run("a", TaskState.TASK_FAILED);
        }
        assertThat(host.committed().keySet())
                .filteredOn(key -> key.startsWith("webhook:"))
                .hasSize(100);
        status("DELETE", "job/a");
        respond(503);
        assertThat(host.committed()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "red,/red,204",
        "red,/red/a?b=%20,204",
        "red,/redder,403",
        "red,/red/../blue,403",
        "red,/red/%2e%2e/blue,403",
        "blue,/red,403"
    })
    void shouldApplyTheLaunchPolicy(String role, String path, int status) {
        var rules = new LaunchRules(
                Optional.empty(), false, true, Map.of("webhooks", List.of("https://hooks.example/red")));
        host.actAs(Requester.of(
                List.of(new Role(role)), new LaunchPolicy(Map.of(new Role("red"), rules), Optional.empty(), false)));
        create("a", "'schedule':'@yearly'");
        var edited = (ObjectNode) job("a");
        edited.putObject("webhook").put("url", "https://hooks.example" + path);
        assertThat(post("iso8601", edited.toString()).status()).isEqualTo(status);
    }

    @Test
    void shouldNotifyOfEachFailedRunAndOfTheRecovery() {
        host.grantNotifications("https://hooks.example");
        create("a", "'retries':0,'schedule':'R0//P1D','notify':{'url':'https://hooks.example/red'}");
        run("a", TaskState.TASK_FAILED);
        run("a", TaskState.TASK_FAILED);
        host.restart();
        run("a", TaskState.TASK_FINISHED);
        run("a", TaskState.TASK_FINISHED);

        assertThat(respond(200)).containsExactly("failure", "failure", "recovery");
    }

    @Test
    void shouldRejectANotifyFieldWithoutAGrantOnlyFromANativeClient() {
        var job = body("a", "'runAsUser':'root','notify':{'secret':'hook'}");

        assertThat(host.requestExactly(
                                "POST",
                                "/v1/scheduler/iso8601",
                                Map.of(Request.NATIVE_CLIENT_HEADER, "cli"),
                                job.replace('\'', '"'))
                        .status())
                .isEqualTo(403);
        assertThat(post("iso8601", job).status()).isEqualTo(204);
    }

    @Test
    void shouldIgnoreANotifyFieldWithAnotherPurpose() {
        create("a", "'notify':{'email':'ops@example.com'}");

        assertThat(job("a").has("notify")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "'',https://other.example,true",
        "https://hooks.example:443,https://other.example,false",
        "'',https://hooks.example,false"
    })
    void shouldAcceptAndReportAWebhookThatTheMasterWillNotSend(String allowHttp, String granted, boolean blocked) {
        var factory = new CronSchedulerFactory();
        var master = new SchedulerHost(
                new SchedulerFactory() {
                    @Override
                    public SchedulerDescription describe() {
                        return factory.describe();
                    }

                    @Override
                    public Scheduler create(Start start) {
                        return factory.create(new Start(
                                start.incarnation(),
                                start.state(),
                                start.now(),
                                start.entropy(),
                                Map.of(IoCall.SendHttp.ALLOWED_CONFIG_KEY, allowHttp)));
                    }
                },
                1);
        master.grantNotifications(granted);

        assertThat(master.request("POST", "/v1/scheduler/iso8601", body("a", MANUAL))
                        .status())
                .isEqualTo(204);
        assertThat(master.get("/v1/scheduler/job/a?embed=moorage.explain")
                        .toString()
                        .contains("The webhook at https://hooks.example is blocked"))
                .isEqualTo(blocked);
    }

    @Test
    void shouldHideAJobFromOtherTenants() {
        create("hidden", "'schedule':'@yearly','role':'red'");
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));
        for (var path : List.of("run/hidden", "backfill/hidden", "job/hidden/task/t/progress")) {
            assertThat(post(path, "{}").body().toUtf8()).contains("not found");
        }
        assertThat(host.get("/v1/scheduler/metrics").get("counters")).isEmpty();
    }

    @Test
    void shouldSendATeamsMessageWhileAnotherTeamsWebhooksStall() {
        // given
        for (int i = 0; i < IoCall.SendHttp.IN_FLIGHT_MAX; i++) {
            create("red" + i, MANUAL + ",'role':'red/r" + i % 2 + "'");
            run("red" + i, TaskState.TASK_FAILED);
        }
        create("blue", MANUAL.replace("/red", "/blue") + ",'role':'blue'");
        host.restart();

        // when
        run("blue", TaskState.TASK_FAILED);

        // then
        assertThat(host.io().requests().getLast().url()).endsWith("/blue");
        assertThat(respond(200)).hasSize(IoCall.SendHttp.IN_FLIGHT_MAX + 1);
    }

    private List<String> respond(int status) {
        var events = new ArrayList<String>();
        while (!host.io().requests().isEmpty()) {
            var request = host.io().requests().getFirst();
            events.add(((Parsed.Document) JsonText.parse(request.body().toUtf8()))
                    .node()
                    .get("event")
                    .asText());
            host.io().respond(request.id(), status, "");
        }
        return events;
    }
}
