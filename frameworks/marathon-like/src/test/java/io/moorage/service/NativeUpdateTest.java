package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeUpdateTest extends FormatScenario {
    private static final String NEXT = WEB.replace("shop:1", "shop:2");

    @Test
    void shouldWarmUpAndProveNewInstancesBeforeOldOnesStop() {
        start(WEB);
        var old = backends();

        run(NEXT, 200);
        pass(4);
        assertThat(running("shop:2")).hasSize(3);
        assertThat(backends()).isEqualTo(old);
        host.restart();
        pass(8);
        assertThat(backends()).hasSize(6);
        pass(10);

        assertThat(backends()).hasSize(3).doesNotContainAnyElementsOf(old);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldRollBackAnUpdateThatCrashesWithoutSendingItARequest(int instances) {
        var count = "'instances':" + instances;
        start(WEB.replace("'instances':3", count));
        var old = running();
        var serving = backends();

        run(NEXT.replace("'instances':3", count), 200);
        for (int i = 0; i < 10; i++) {
            pass(3);
            assertThat(backends()).isEqualTo(serving);
            running("shop:2").forEach(task -> host.update(task, TaskState.TASK_FAILED));
        }

        assertThat(running()).isEqualTo(old);
        assertThat(stored().get("image").asText()).isEqualTo("shop:1");
        assertThat(host.get("/v2/history/web").toString()).contains("failed 3 times");
    }

    @Test
    void shouldRollBackAnUpdateThatNeverListens() {
        start(WEB);
        var old = running();

        run(NEXT, 200);
        host.offer();
        running("shop:2").forEach(task -> host.update(task, TaskState.TASK_RUNNING));
        host.advance(Duration.ofMinutes(4));
        assertThat(backends()).hasSize(3);
        host.advance(Duration.ofSeconds(61));

        assertThat(running()).isEqualTo(old);
        assertThat(stored().get("image").asText()).isEqualTo("shop:1");
    }

    @Test
    void shouldNotCountALostAgentAsACrash() {
        start(WEB);

        run(NEXT, 200);
        pass(2);
        running("shop:2").forEach(task -> host.update(task, TaskState.TASK_GONE_BY_OPERATOR));
        pass(30);

        assertThat(running("shop:2")).hasSize(3).isEqualTo(running());
    }

    @Test
    void shouldCountFailuresAgainAfterAResume() {
        start(WEB);
        run(NEXT + ",'update':{'rollback':false}", 200);
        pass(2);
        running("shop:2").forEach(task -> host.update(task, TaskState.TASK_FAILED));
        pass(1);
        assertThat(progress().toString()).contains("failed 3 times");

        control("resume", 200);
        pass(30);

        assertThat(running("shop:2")).hasSize(3).isEqualTo(running());
    }

    @Test
    void shouldNotWarmUpWhileNoOlderInstanceServes() {
        start(WEB);
        run(NEXT, 200);
        pass(2);

        running("shop:1").forEach(task -> host.update(task, TaskState.TASK_FAILED));

        assertThat(backends()).hasSize(3);
    }

    @Test
    void shouldUpdateAServiceWithAVolumeInPlace() {
        start("'image':'db:1','port':5432,'volumes':{'/var/lib/db':'1GiB'}");

        run("'image':'db:2','port':5432,'volumes':{'/var/lib/db':'1GiB'}", 200);
        for (int i = 0; i < 20; i++) {
            pass(1);
            assertThat(host.live()).hasSizeLessThan(2);
        }

        assertThat(running("db:2")).hasSize(1);
        assertThat(host.get("/v2/deployments")).isEmpty();
    }
}
