package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deployments of services that follow their requests, and their competition for room. */
@Tag("slow")
class SleepingDeploymentTest extends RequestScenario {

    @Test
    void shouldProveANewVersionOfASleepingServiceOnce() {
        deploy("web");
        pass(32);

        submit("web", "next", SCALE);
        pass(14);
        assertThat(running()).hasSize(1).isEqualTo(running("next"));
        assertThat(host.get("/v2/deployments")).isEmpty();
        assertThat(state("web").at("/decisions/0/reason").asText()).startsWith("Woken by a deployment");

        pass(32);
        assertThat(host.live()).isEmpty();
    }

    @Test
    void shouldRollBackABrokenVersionWhileRequestsWait() {
        deploy("web");
        pass(32);
        submit("web", "broken", SCALE);
        load("web", 0, 1);

        for (int i = 0; i < 10 && running("web").isEmpty(); i++) {
            host.offer();
            running("broken").forEach(task -> host.update(task, TaskState.TASK_FAILED));
            assertThat(catalog("web").at("/scale/retryAfterSeconds").asInt()).isZero();
            host.advance(Duration.ofSeconds(1));
        }
        pass(2);

        assertThat(running()).hasSize(1).isEqualTo(running("web"));
    }

    @Test
    void shouldPutAFirstVersionThatKeepsCrashingToSleep() {
        submit("web", "web", SCALE + ",'update':{'timeout':'20s'}");

        for (int i = 0; i < 60; i++) {
            poll();
            host.offer();
            running("web").forEach(task -> host.update(task, TaskState.TASK_FAILED));
            host.advance(Duration.ofSeconds(1));
        }
        pass(70);

        assertThat(host.live()).isEmpty();
        assertThat(progress().get("state").asText()).isEqualTo("failed");
    }

    @Test
    void shouldKeepACanaryUnpromotedThroughSleepAndAFailover() {
        var canary = SCALE + ",'update':{'canaries':1}";
        submit("web", "web", canary);
        pass(40);
        submit("web", "next", canary);
        pass(20);
        assertThat(running("web")).hasSize(1);
        assertThat(running("next")).hasSize(1);

        pass(36);
        assertThat(host.live()).isEmpty();
        host.restart();
        pass(3);
        assertThat(host.live()).isEmpty();
        assertThat(progress().get("state").asText()).isEqualTo("awaiting-promotion");

        load("web", 0, 1);
        host.offer();
        assertThat(running()).isNotEmpty().isEqualTo(running("web"));
        assertThat(progress().get("state").asText()).isEqualTo("awaiting-promotion");
        pass(20);
        assertThat(running("web")).hasSize(1);
        assertThat(running("next")).hasSize(1);
        load("web", 0, 0);
        pass(35);
        control("promote", 200);
        pass(14);
        assertThat(host.get("/v2/deployments")).isEmpty();
        assertThat(running()).hasSize(1).isEqualTo(running("next"));
    }

    @Test
    void shouldUpdateAServiceThatFillsTheClusterAndWantsMore() {
        var large = SCALE.replace("'max':3", "'max':8");
        submit("web", "web", large);
        pass(3);
        load("web", 12, 100);
        pass(3);

        submit("web", "next", large);

        for (int i = 0; i < 60; i++) {
            pass(1);
            assertThat(keys("web").size()).isGreaterThanOrEqualTo(2);
        }
        assertThat(running("next")).hasSize(3);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldNotStopServingForAVersionThatFitsNowhere() {
        deploy("web");
        load("web", 12, 0);
        pass(3);

        host.request("PUT", KIND, definition("web", model("next", SCALE).replace("'cpus':20", "'cpus':200")));
        pass(60);

        assertThat(running("web")).hasSize(3);
    }

    @Test
    void shouldPutTheLongestIdleServiceToSleepForOneThatWakes() {
        deploy("d");
        pass(32);
        deploy("a");
        deploy("b");
        deploy("c");
        load("a", 1, 0);
        pass(1);
        load("a", 0, 0);
        pass(2);

        load("d", 0, 1);
        pass(4);

        assertThat(running("d")).hasSize(1);
        assertThat(host.live()).hasSize(3);
        assertThat(state("b").at("/decisions/0/reason").asText()).contains("'/d' needed room");
    }

    @Test
    void shouldServeWakingServicesInOrderAndNeverStopABusyOne() {
        deploy("y");
        deploy("z");
        pass(32);
        for (var id : new String[] {"a", "b", "c"}) {
            deploy(id);
            load(id, 1, 0);
        }
        load("z", 0, 1);
        pass(2);
        load("y", 0, 1);
        load("a", 4, 4);
        pass(10);
        assertThat(running()).containsExactlyInAnyOrder(only("a"), only("b"), only("c"));

        load("b", 0, 0);
        pass(5);

        assertThat(running("z")).hasSize(1);
        assertThat(state("y").get("status").asText()).isEqualTo("Waiting for room to start.");
    }

    @Test
    void shouldTakeOneInstanceOfABusyServiceForAnotherThatHasNone() {
        deploy("small");
        pass(32);
        deploy("big");
        load("big", 12, 50);
        pass(3);

        load("small", 0, 1);
        pass(5);

        assertThat(running("small")).hasSize(1);
        assertThat(running("big")).hasSize(2);
    }

    @Test
    void shouldLeaveOtherTeamsServicesAwake() {
        for (var id : new String[] {"a", "b", "c"}) {
            submit(id, id, SCALE + ",'role':'blue'");
        }
        pass(3);

        submit("d", "d", SCALE + ",'role':'red'");
        pass(10);

        assertThat(running("d")).isEmpty();
        assertThat(running()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"org/prod, org/dev, 3", "org, org/dev, 3", "org/prod, org, 2"})
    void shouldTakeInstancesOnlyFromItsOwnRoleAndThoseBelow(String busyRole, String waitingRole, int kept) {
        submit("busy", "busy", SCALE + ",'role':'%s'".formatted(busyRole));
        pass(3);
        load("busy", 12, 50);
        pass(3);

        submit("new", "new", SCALE + ",'role':'%s'".formatted(waitingRole));
        pass(10);

        assertThat(running("busy")).hasSize(kept);
        assertThat(running("new")).hasSize(3 - kept);
    }

    @Test
    void shouldGiveTheRoomBackIfItShowsAnotherObstacle() {
        deploy("busy");
        load("busy", 12, 0);
        pass(3);

        submit("new", "new", SCALE + ",'hostPort':9");
        pass(15);

        assertThat(running("busy")).hasSize(3);
    }

    @Test
    void shouldNotShrinkABusyServiceForAHostPortThatNoAgentOffers() {
        deploy("busy");
        load("busy", 8, 0);
        pass(3);

        submit("new", "new", SCALE + ",'hostPort':9");
        pass(10);

        assertThat(running("new")).isEmpty();
        assertThat(running("busy")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"9, web", "31001, next"})
    void shouldStopTheOldVersionOnlyForAHostPortThatItHolds(int newPort, String serving) {
        submit("web", "web", SCALE + ",'hostPort':31001");
        load("web", 1, 0);
        pass(15);

        submit("web", "next", SCALE + ",'hostPort':" + newPort);
        pass(10);

        assertThat(running()).hasSize(1).isEqualTo(running(serving));
    }

    @Test
    void shouldNotFreeCpusForAServiceThatLacksAGpu() {
        deploy("a");

        submit("gpu", "gpu", SCALE + ",'gpus':1");
        pass(10);

        assertThat(asleep("a")).isFalse();
    }

    @Test
    void shouldDeployTenServicesTogetherInRoomForThree() {
        var files = IntStream.range(0, 10)
                .mapToObj(i -> definition("m" + i, model("m" + i, SCALE.replace("30s", "1h"))))
                .toList();
        files.forEach(file -> send("PUT", KIND, file, 201));

        pass(30);

        assertThat(host.get("/v2/deployments")).isEmpty();
        assertThat(host.tasks()).hasSize(10);
    }
}
