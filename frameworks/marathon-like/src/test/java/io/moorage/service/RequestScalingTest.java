package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestScalingTest extends RequestScenario {

    @Test
    void shouldProveANewServiceAndThenSleepWithoutEverHavingARequest() {
        deploy("web");
        assertThat(running("web")).hasSize(1);

        pass(32);

        assertThat(host.live()).isEmpty();
        assertThat(host.get("/v2/apps/web").at("/app/tasksDesired").asInt(1)).isZero();
        assertThat(host.get(KIND + "/web").get("state").asText()).isEqualToIgnoringCase("ready");
        assertThat(catalog("web").at("/scale/ignore")).hasToString("[\"/healthz\",\"/metrics\"]");
    }

    @Test
    void shouldWakeInTheTurnOfTheReportAfterALongSleepAndAFailover() {
        deploy("web");
        pass(32);
        var versions = host.get("/v2/apps/web/versions");
        send("DELETE", "/v2/discovery/proxies/p", "", 204);
        host.advance(Duration.ofHours(1));
        host.restart();
        register();
        pass(3);
        assertThat(host.live()).isEmpty();

        load("web", 0, 1);
        host.offer();

        assertThat(running("web")).hasSize(1);
        pass(1);
        assertThat(state("web").get("coldStarts").asInt()).isEqualTo(1);
        assertThat(state("web").at("/savedHours/cpus").asDouble()).isBetween(20.0, 20.2);
        assertThat(host.get("/v2/apps/web/versions")).isEqualTo(versions);
    }

    @Test
    void shouldReportAWakeAsOrdinaryDemandAndNothingDuringSleep() {
        deploy("web");
        pass(32);
        assertThat(host.sharing().demands()).isEmpty();

        load("web", 0, 5_000);

        assertThat(host.sharing().demands()).singleElement().satisfies(demand -> {
            assertThat(demand.id()).isEqualTo("/web");
            assertThat(demand.shapes().getFirst().count()).isEqualTo(3);
        });
    }

    @Test
    void shouldNotWakeForALateReportOfFinishedRequests() {
        deploy("web");
        pass(32);

        report("{'id':'/web','peak':3,'requests':3}");
        pass(2);

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldCountWaitingRequestsOfAllProxiesAndStayWithinTheMaximum() {
        submit("web", "web", "'scale':{'max':2,'concurrency':1}");
        pass(3);
        send("PUT", "/v2/discovery/proxies/q", "", 204);

        load("web", 1, 0);
        send("PUT", "/v2/discovery/proxies/q/load", "{'services':[{'id':'/web','waiting':1}]}", 204);
        host.offer();
        assertThat(running("web")).hasSize(2);

        load("web", 2, Integer.MAX_VALUE);
        pass(3);
        assertThat(running("web")).hasSize(2);
        assertThat(state("web").get("status").asText()).contains("reached 'max'");
    }

    @Test
    void shouldScaleDownOnlyAfterDemandHasStayedLow() {
        deploy("web");
        for (int burst = 0; burst < 4; burst++) {
            load("web", 4, 8);
            pass(1);
            load("web", 1, 0);
            pass(7);
            assertThat(running("web")).hasSize(3);
        }

        pass(5);

        assertThat(running("web")).hasSize(1);
        assertThat(state("web").get("decisions")).hasSize(2);
    }

    @Test
    void shouldDropInstancesThatAreNotNeededBeforeTheyHaveStarted() {
        submit("web", "web", SCALE.replace("'max':3", "'max':8"));
        pass(3);
        load("web", 0, 100);
        pass(2);
        assertThat(host.get("/v2/queue").at("/queue/0/count").asInt()).isEqualTo(5);

        load("web", 1, 0);
        pass(4);

        assertThat(host.get("/v2/queue").get("queue")).isEmpty();
    }

    @Test
    void shouldForgetTheLoadOfAProxyThatHasGoneSilent() {
        deploy("web");
        load("web", 3, 7);
        pass(2);

        silence();
        pass(40);

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldKeepAScaledDownInstanceForItsStreamAcrossAFailover() {
        deploy("web");
        load("web", 8, 0);
        pass(2);
        lingering = String.join(",", keys("web"));

        load("web", 2, 0);
        pass(15);
        assertThat(keys("web")).hasSize(1);
        host.restart();
        for (int i = 0; i < 20; i++) {
            pass(1);
            host.advance(Duration.ofSeconds(20));
        }
        assertThat(running("web")).hasSize(2);

        lingering = "";
        pass(2);
        assertThat(host.live()).hasSize(1);
    }

    @Test
    void shouldReturnTheLastInstanceToServiceIfARequestReachedItWhileItFellAsleep() {
        submit("web", "web", SCALE.replace("'max':3", "'max':1"));
        pass(3);
        var task = only("web");
        var key = keys("web");
        lingering = key.getFirst();
        pass(31);
        assertThat(keys("web")).isEmpty();

        load("web", 1, 0);

        assertThat(keys("web")).isEqualTo(key);
        pass(40);
        assertThat(only("web")).isEqualTo(task);
        assertThat(state("web").get("coldStarts").asInt()).isZero();
    }

    @Test
    void shouldNotWaitForASlowExitWhenItWakes() {
        deploy("web");
        pass(25);
        for (int i = 0; i < 10; i++) {
            poll();
            host.advance(Duration.ofSeconds(1));
        }
        assertThat(host.live()).singleElement().matches(task -> task.killWanted());

        load("web", 0, 1);
        host.offer();

        assertThat(running("web")).hasSize(1);
    }

    @Test
    void shouldExplainThatASlowExitDelaysAWakeAtTheMaximum() {
        submit("web", "web", SCALE.replace("'max':3", "'max':1"));
        pass(28);
        for (int i = 0; i < 10; i++) {
            poll();
            host.advance(Duration.ofSeconds(1));
        }

        load("web", 0, 1);
        host.offer();

        assertThat(host.live()).singleElement().matches(task -> task.killWanted());
        assertThat(state("web").get("status").asText()).contains("stopping instance", "SIGTERM");
        pass(3);
        assertThat(state("web").get("status").asText()).doesNotContain("SIGTERM");
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void shouldStayAwakeWhileAnOlderProxyCannotReportRequests() {
        deploy("web");

        for (int i = 0; i < 40; i++) {
            send("PUT", "/v2/discovery/proxies/old", "{'httpPort':80}", 204);
            host.get("/v2/discovery?proxy=old");
            pass(1);
        }

        assertThat(running("web")).hasSize(1);
        assertThat(state("web").get("status").asText()).contains("Upgrade that proxy");
    }

    @Test
    void shouldRejectRequestsAfterAFailedStartAndNotRestartByItself() {
        submit("web", "web", SCALE + ",'backoff':{'first':'4s'}");
        pass(40);
        load("web", 0, 1);
        host.offer();

        host.update(only("web"), TaskState.TASK_FAILED);

        assertThat(catalog("web").at("/scale/retryAfterSeconds").asInt()).isEqualTo(4);
        assertThat(state("web").get("status").asText()).contains("exited with code 3", "503");
        pass(2);
        load("web", 0, 0);
        pass(20);
        assertThat(host.live()).isEmpty();
        assertThat(catalog("web").at("/scale/retryAfterSeconds").asInt()).isZero();
        load("web", 0, 1);
        pass(2);
        assertThat(keys("web")).hasSize(1);
    }

    @Test
    void shouldPauseBetweenFailedStartsEvenWithoutABackoff() {
        submit("web", "web", SCALE + ",'backoff':'none'");
        pass(40);
        load("web", 0, 1);
        host.offer();

        host.update(only("web"), TaskState.TASK_FAILED);
        load("web", 0, 1);
        host.offer();

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldNotWakeAServiceThatAUserHasScaledToZero() {
        deploy("web");
        pass(32);
        send("PUT", "/v2/apps/web", "{'instances':0}", 200);

        load("web", 0, 1);
        pass(2);

        assertThat(host.live()).isEmpty();
        assertThat(catalog("web").has("scale")).isFalse();
    }

    @Test
    void shouldWakeWhenAUserScalesItButNotForAnUnchangedFile() {
        deploy("web");
        pass(32);

        submit("web", "web", SCALE);
        pass(2);
        assertThat(host.live()).isEmpty();

        send("PUT", "/v2/apps/web", "{'instances':1}", 200);
        pass(10);
        assertThat(running("web")).hasSize(1);
    }

    @Test
    void shouldIgnoreAReportAboutAnotherTeamsService() {
        deploy("web");
        pass(32);
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));
        send("PUT", "/v2/discovery/proxies/blue", "", 204);

        send("PUT", "/v2/discovery/proxies/blue/load", "{'services':[{'id':'/web','waiting':1}]}", 204);
        send("PUT", "/v2/discovery/proxies/p/load", "{'services':[{'id':'/web','waiting':1}]}", 404);
        host.offer();

        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldReportTotalsAndLatencyAndKeepTheTotalsAcrossAFailover() {
        deploy("web");
        count(
                1,
                "{'id':'/web','requests':100,'errors':3,'rejected':2,'rejectedFor':'queue','latencyMicros':[[2000,90],[50000,8]]}");

        var requests = state("web").get("requests");
        assertThat(requests.get("latencyMillis")).hasToString("{\"p50\":2.0,\"p95\":50.0,\"p99\":50.0}");
        assertThat(state("web").get("status").asText()).contains("1000 were already waiting");
        pass(62);
        host.restart();
        assertThat(state("web").get("requests"))
                .hasToString("{\"total\":100,\"errors\":3,\"rejected\":2,\"running\":0,\"waiting\":0}");
        send("DELETE", "/v2/apps/web", "", 200);
        pass(2);
        assertThat(host.committed().keySet()).noneMatch(key -> key.startsWith("requests:"));
    }

    @Test
    void shouldAnswerAWaitingProxyAsSoonAsTheCatalogChanges() {
        deploy("web");
        pass(32);
        assertThat(host.request("GET", "/v2/discovery?await=" + cursor(), "")).isEqualTo(SchedulerHost.NO_ANSWER);
        host.advance(Duration.ofMillis(200));
        assertThat(host.takeLateResponses()).hasSize(1);

        host.request("GET", "/v2/discovery?await=" + cursor(), "");
        submit("other", "other", SCALE);

        assertThat(host.takeLateResponses()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'port':80,'scale':{'min':0,'max':2,'cpus':'70%'} | Only requests can wake
            'port':80,'scale':{'max':2,'concurrency':2,'mem':'70%'} | Does not apply with 'concurrency'
            'port':80,'scale':{'max':2,'concurrency':2,'idle':'1m'} | only with 'min: 0'
            'port':80,'scale':{'max':2,'cpus':'70%','queue':5} | only with 'concurrency'
            'port':80,'scale':{'min':0,'max':2,'ignore':['healthz']} | paths without a query
            'scale':{'min':0,'max':2} | needs a TCP port
            'port':53,'protocol':'udp,tcp','scale':{'min':0,'max':2} | UDP is not counted
            """)
    void shouldRejectSettingsThatCannotWork(String fields, String message) {
        assertThat(run("'image':'a'," + fields, 422).toString()).contains(message);
    }

    @Test
    void shouldStoreTheDefaultsOfAShortDefinition() {
        run("'image':'a','port':80,'health':'/','scale':{'min':0,'max':1}", 201);

        assertThat(catalog("web").get("scale").toString().replace('"', '\''))
                .isEqualTo(
                        "{'concurrency':100,'queue':1000,'waitSeconds':120,'sleeps':true,'retryAfterSeconds':0,'ignore':['/metrics']}");
    }
}
