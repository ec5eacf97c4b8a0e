package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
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
        host.advance(Duration.ofMillis(160)); // A millisecond for each instance.

        assertThat(host.get("/v2/deployments")).isEmpty();
    }

    @Test
    void shouldLaunchABacklogInTurnsAndANewSmallAppFirstWithoutLaunchingTooMany() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 100);
        for (int app = 0; app < 6; app++) {
            create(host, "large" + app, 260);
        }
        host.offer();
        assertThat(launches(host)).containsOnlyKeys("large0", "large1", "large2", "large3");
        create(host, "small", 1);

        host.offer();
        assertThat(launches(host)).containsKeys("small", "large4", "large5");

        for (int round = 0; round < 20; round++) {
            host.offer();
        }
        assertThat(launches(host))
                .hasSize(7)
                .allSatisfy((app, count) -> assertThat(count).isEqualTo(app.equals("small") ? 1 : 260));
    }

    @Test
    void shouldScaleDownALargeAppAtOnceAlthoughItWasJustPlanned() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 100);
        create(host, "large", 500);
        host.offer();
        host.offer();

        host.request("PUT", "/v2/apps/large?force=true", "{'instances':150}");
        host.offer();

        assertThat(host.live())
                .hasSize(200)
                .filteredOn(task -> task.killWanted())
                .hasSize(50);
    }

    @Test
    void shouldLaunchANewAppInTheFirstRoundBesideABacklogThatFitsNowhere() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 2);
        for (int app = 0; app < 200; app++) {
            host.request("POST", "/v2/apps", "{'id':'big%d','cmd':'big','cpus':4,'instances':100}".formatted(app));
        }
        host.offer();

        create(host, "small", 1);
        host.advance(Duration.ofSeconds(10)); // Reviving offers is rate-limited.
        host.offer();

        assertThat(launches(host)).containsOnlyKeys("small");
    }

    @Test
    void shouldKillOnlyTheInstancesThatReportNoStartWithinFiveMinutes() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 100);
        create(host, "many", 50);
        host.offer();
        var silent = host.live().getFirst();

        host.advance(Duration.ofMinutes(5).minusSeconds(1));
        host.live().stream().skip(1).forEach(task -> host.update(task.info().taskId(), TaskState.TASK_RUNNING));
        assertThat(host.tasks()).noneMatch(task -> task.killWanted());
        host.advance(Duration.ofSeconds(2));

        assertThat(host.tasks()).filteredOn(task -> task.killWanted()).containsExactly(silent);
    }

    @Test
    void shouldWaitForTheStatusOfAStagingInstanceAfterALongOutage() {
        var host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        host.addAgent("a", 100);
        create(host, "web", 1);
        host.offer();
        host.advance(Duration.ofMinutes(5).minusSeconds(1));

        host.restart();
        host.advance(Duration.ofSeconds(59));
        assertThat(host.tasks()).noneMatch(task -> task.killWanted());

        host.advance(Duration.ofSeconds(2));
        assertThat(host.tasks()).anyMatch(task -> task.killWanted());
    }

    private static void create(SchedulerHost host, String id, int instances) {
        host.request(
                "POST",
                "/v2/apps",
                "{'id':'%s','cmd':'%s','cpus':0.01,'mem':1,'ports':[],'instances':%d}".formatted(id, id, instances));
    }

    private static Map<String, Long> launches(SchedulerHost host) {
        return host.live().stream()
                .collect(Collectors.groupingBy(task -> task.info().command().value(), Collectors.counting()));
    }
}
