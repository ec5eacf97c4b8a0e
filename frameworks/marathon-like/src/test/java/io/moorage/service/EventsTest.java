package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.ExecutorId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.io.FakeIo;
import io.moorage.testkit.io.FakeStream;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EventsTest {
    private static final String WEB = "{'id':'web','cmd':'run','healthChecks':[{'path':'/up'}]}";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @Test
    void shouldReportTheLifeOfAnApp() {
        var agent = host.addAgent("a", 4);
        var stream = open("", "");
        host.request("POST", "/v2/apps", WEB);
        host.settle(1);
        var task = host.live().getFirst().info().taskId();
        host.update(task, TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        host.settle(20);
        host.update(task, TaskState.TASK_RUNNING, Optional.of(false), Optional.empty());
        host.update(task, TaskState.TASK_KILLED, Optional.of(false), Optional.empty());
        host.request("DELETE", "/v2/apps/web", "");
        host.send(host.masterStatus(task, Optional.of(agent), TaskState.TASK_GONE, StatusReason.RECONCILIATION));

        assertThat(values(stream, "/eventType"))
                .containsSubsequence(
                        "event_stream_attached",
                        "api_post_event",
                        "add_health_check_event",
                        "deployment_info",
                        "status_update_event",
                        "health_status_changed_event",
                        "instance_health_changed_event",
                        "deployment_step_success",
                        "deployment_success",
                        "failed_health_check_event",
                        "unhealthy_instance_kill_event",
                        "remove_health_check_event",
                        "app_terminated_event",
                        "unknown_instance_terminated_event");
        assertThat(values(stream, "/taskStatus")).containsExactly("TASK_STAGING", "TASK_RUNNING", "TASK_KILLED");
        assertThat(values(stream, "/condition")).containsExactly("Staging", "Running", "Killed", "Gone");
        assertThat(values(stream, "/alive")).containsExactly("true", "false");
        assertThat(values(stream, "/appDefinition/cmd")).containsExactly("run");
        assertThat(values(stream, "/healthCheck/path")).containsExactly("/up", "/up");
    }

    @Test
    void shouldReportPodsGroupsAndOverriddenDeployments() {
        var stream = open("", "");
        var pod = "{'containers':[{'name':'c','image':{'id':'one'}}]}";
        host.request("PUT", "/v2/pods/p", pod);
        host.request("PUT", "/v2/pods/p?force=true", pod.replace("one", "two"));
        host.request("DELETE", "/v2/pods/p?force=true", "");
        host.request("PUT", "/v2/groups/g", "{'apps':[" + WEB + "]}");
        host.request("PUT", "/v2/groups/g", "{'scaleBy':2}");
        assertThat(values(stream, "/eventType"))
                .containsSubsequence(
                        "pod_created_event",
                        "pod_updated_event",
                        "pod_deleted_event",
                        "group_change_success",
                        "group_change_failed")
                .containsSubsequence("deployment_step_failure", "deployment_failed");
    }

    @Test
    void shouldReportRegistrationAndExecutorMessages() {
        var incarnation = new Incarnation(new Epoch(new ClusterId("c"), 1), 1);
        var scheduler =
                new ServiceSchedulerFactory().create(new Start(incarnation, new TreeMap<>(), host.now(), 1, Map.of()));
        var io = new FakeIo();
        for (var event : List.<SchedulerEvent>of(
                new SchedulerEvent.Requested(
                        new RequestId(1), new Request("GET", "/v2/events", Map.of(), Map.of(), Blob.EMPTY)),
                new SchedulerEvent.Subscribed(new FrameworkId("f")),
                new SchedulerEvent.ExecutorMessage(new AgentId("a"), new ExecutorId("e"), Blob.utf8("A")),
                new SchedulerEvent.Error("Removed."))) {
            for (var call : scheduler.on(new Delivery(host.now(), 1, event)).calls()) {
                if (call instanceof SchedulerCall.Io wrapped) {
                    io.perform(wrapped.call(), host.now(), result -> {});
                }
            }
        }
        assertThat(values(io.lastStream(), "/eventType"))
                .endsWith("scheduler_registered_event", "framework_message_event", "scheduler_disconnected_event");
        assertThat(values(io.lastStream(), "/message/0")).containsExactly("65");
    }

    @Test
    void shouldFilterByTypeAndFormat() {
        var light = open("?event_type=deployment_info&event_type=api_post_event&plan-format=light", "");
        var full = open("?event_type=deployment_info", "");
        host.request("POST", "/v2/apps", WEB);
        assertThat(values(light, "/eventType")).containsExactly("api_post_event", "deployment_info");
        assertThat(values(light, "/currentStep/actions/0/app")).containsExactly("/web");
        assertThat(values(light, "/plan/target/id")).isEmpty();
        assertThat(values(full, "/plan/target/id")).containsExactly("/");
    }

    @Test
    void shouldResumeAndAnnounceAGapAfterAFailover() {
        var first = open("", "");
        first.disconnect();
        host.request("POST", "/v2/apps", WEB);
        assertThat(values(open("", firstId(first)), "/eventType"))
                .startsWith("event_stream_detached", "api_post_event");
        host.restart();
        assertThat(values(open("", firstId(first)), "/eventType"))
                .startsWith("event_stream_gap", "scheduler_reregistered_event");
    }

    @Test
    void shouldDeliverABurstWholeAndDisconnectOnlyTheSlowReader() {
        host.addAgent("a", 100);
        var fast = open("?event_type=status_update_event", "");
        var slow = open("", "");
        slow.stall();
        host.request("POST", "/v2/apps", "{'id':'many','cmd':'run','cpus':0.01,'mem':1,'ports':[],'instances':2000}");
        for (int round = 0; round < 20; round++) {
            host.offer();
        }
        host.advance(Duration.ofSeconds(1));
        assertThat(values(fast, "/taskId")).hasSize(2000);
        assertThat(values(open("?event_type=none", firstId(fast)), "/eventType"))
                .containsExactly("event_stream_gap");

        for (int i = 0; i < 60; i++) {
            host.request("PUT", "/v2/apps/big" + i, "{'instances':0,'cmd':'" + "x".repeat(60_000) + "'}");
        }
        assertThat(slow.isOpen()).isFalse();
        assertThat(fast.isOpen()).isTrue();
    }

    @Test
    void shouldShowATenantOnlyItsOwnEventsLiveAndOnResume() {
        var tenant = Requester.of(List.of(new Role("team")), LaunchPolicy.NONE);
        host.addAgent("a", 4);
        host.actAs(tenant);
        var live = open("", "");
        host.actAs(Requester.UNRESTRICTED);
        host.request(
                "PUT", "/v2/groups", "{'apps':[{'id':'own','cmd':'run','role':'team'},{'id':'hidden','cmd':'run'}]}");
        host.settle(20);
        host.request("DELETE", "/v2/groups?force=true", "");
        host.settle(20);
        host.actAs(tenant);
        for (var stream : List.of(live, open("", "unknown"))) {
            assertThat(stream.text())
                    .contains("TASK_KILLED", "app_terminated_event")
                    .doesNotContain("hidden", "scheduler_");
        }
        assertThat(host.request("GET", "/v2/eventSubscriptions", "").status()).isEqualTo(403);
    }

    @Test
    void shouldPostEventsToAStoredCallbackInOrder() {
        var path = "/v2/eventSubscriptions?callbackUrl=http://127.0.0.1/hook";
        assertThat(host.request("POST", path, "").body().toUtf8()).contains("subscribe_event");
        host.restart();
        host.request("POST", "/v2/apps", WEB);
        host.io().fail(host.io().requests().getLast().id(), IoEvent.FailureCause.CONNECTION);
        assertThat(host.io().requests().getLast().body().toUtf8()).contains("api_post_event");
        assertThat(host.request("DELETE", path, "").body().toUtf8()).contains("unsubscribe_event");
        assertThat(host.get("/v2/eventSubscriptions").get("callbackUrls")).isEmpty();
    }

    @Test
    void shouldLimitTheCallbacksAndSendOneRequestAtATimeToThoseThatHang() {
        var path = "/v2/eventSubscriptions?callbackUrl=http://127.0.0.1/hook";
        for (int hook = 0; hook < 32; hook++) {
            assertThat(host.request("POST", path + hook, "").status()).isEqualTo(200);
        }
        assertThat(host.request("POST", path, "").body().toUtf8()).contains("Too many callbacks (limit 32)");

        for (int app = 0; app < 20; app++) {
            host.request("POST", "/v2/apps", "{'id':'app%d','cmd':'run'}".formatted(app));
        }

        assertThat(host.io().requests()).hasSize(32);
    }

    @Test
    void shouldPublishMetricsAfterAChange() {
        host.addAgent("a", 2);
        host.request("POST", "/v2/apps", "{'id':'web','cmd':'run','instances':3}");
        host.settle(3);
        assertThat(host.io().metrics())
                .extracting(metric -> metric.name() + metric.labels() + metric.value())
                .contains(
                        "apps{}1.0",
                        "instances{state=running}2.0",
                        "instances_waiting{}1.0",
                        "events_total{type=api_post_event}1.0");
    }

    private FakeStream open(String query, String lastId) {
        var response = host.requestExactly("GET", "/v2/events" + query, Map.of("last-event-id", lastId), "");
        assertThat(response.headers()).containsEntry("Content-Type", "text/event-stream");
        return host.io().lastStream();
    }

    private static String firstId(FakeStream stream) {
        return stream.text().lines().findFirst().orElseThrow().substring("id: ".length());
    }

    private static List<String> values(FakeStream stream, String pointer) {
        return stream.text()
                .lines()
                .filter(line -> line.startsWith("data:"))
                .map(line -> ((Parsed.Document) JsonText.parse(line.substring("data:".length())))
                        .node()
                        .at(pointer)
                        .asText())
                .filter(value -> !value.isEmpty())
                .toList();
    }
}
