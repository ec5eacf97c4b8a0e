package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RoundLimitTest {
    @Test
    void shouldLaunchInSmallerRoundsAfterOffersWereTakenBack() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        for (int agent = 0; agent < 300; agent++) {
            host.addAgent("a" + agent, 1);
        }
        host.request("POST", "/v2/apps", "{'id':'many','cmd':'run','cpus':0.01,'mem':1,'ports':[],'instances':300}");
        host.voidNextOffers();
        host.offer();
        host.advance(Duration.ofSeconds(10)); // Reviving offers is rate-limited.

        host.offer();
        assertThat(host.live()).hasSize(100);
        host.offer();
        assertThat(host.live()).hasSize(250);
    }

    @Test
    void shouldDeployALargeAppInShortRounds() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 100);
        host.request("POST", "/v2/apps", "{'id':'many','cmd':'run','cpus':0.01,'mem':1,'ports':[],'instances':160}");
        host.offer();
        assertThat(host.live()).hasSize(100);
        host.offer();
        assertThat(host.live()).hasSize(160);

        host.live().forEach(task -> host.update(task.info().taskId(), TaskState.TASK_RUNNING));
        host.advance(Duration.ofMillis(1));

        assertThat(host.get("/v2/deployments")).isEmpty();
    }
}
