package io.moorage.engines;

import static io.moorage.engines.EngineHost.PATH;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LifecycleTest {
    private final EngineHost engine = new EngineHost();
    private final SchedulerHost host = engine.host;

    @Test
    void shouldNeedNoOffersOrStateWhileIdle() {
        assertThat(host.suppressed()).isTrue();
        engine.start("");
        assertThat(host.suppressed()).isTrue();

        host.request("DELETE", PATH + "/c", "");
        engine.converge();

        assertThat(host.live()).isEmpty();
        assertThat(host.committed()).isEmpty();
    }

    @Test
    void shouldStartWorkersWithTheAddressOfAReadyHead() {
        engine.submit("");
        host.settle(3);
        engine.report(engine.task("head-0"), 153);
        host.settle(3);
        assertThat(engine.env("worker-0")).containsEntry("ENGINE_WAITS", "true");
        assertThat(engine.field("/message")).isEqualTo("Installing toy on 10.0.0.1: 30 MiB");

        engine.converge();

        var address = "10.0.0.1:" + engine.env("head-0").get("PORT_RPC");
        assertThat(engine.field("/state")).isEqualTo("READY");
        assertThat(engine.field("/endpoints/0/address")).isEqualTo(address);
        assertThat(engine.field("/hints/0/command"))
                .endsWith(engine.task("head-0").info().taskId().value());
        assertThat(engine.env("worker-1")).containsValue("head=" + address).containsEntry("CPUS", "1");
    }

    @Test
    void shouldRestartOnlyTheComponentsThatChanged() {
        engine.start("");
        var before = host.live();
        host.restart();
        engine.start("");
        assertThat(host.live()).isEqualTo(before);

        engine.start("'components': {'worker': {'env': {'A': 'b'}}}");

        assertThat(host.live()).hasSize(3).filteredOn(before::contains).containsExactly(engine.task("head-0"));
    }

    @Test
    void shouldRestartWorkersOnlyIfTheHeadsAddressChanges() {
        engine.start("'volume': 10");
        var worker = engine.task("worker-0");
        engine.exit(engine.task("head-0"), 1);
        engine.converge();
        assertThat(worker.live()).isTrue();

        engine.start("'volume': 10, 'components': {'head': {'ports': {'admin': 1}}}");

        assertThat(engine.env("worker-0"))
                .containsEntry("HEAD_PORT_ADMIN", engine.env("head-0").get("PORT_ADMIN"));
    }

    @Test
    void shouldLeaveTimeToDecommissionUnlessForced() {
        engine.start("'stopSeconds': 500");
        host.takeCalls();

        engine.scale(1, "");
        host.restart();
        assertThat(engine.field("/message")).isEqualTo("Decommissioning worker-1");
        assertThat(engine.field("/state")).isEqualTo("STARTING");
        engine.scale(1, "?force=true");

        assertThat(host.takeCalls())
                .filteredOn(SchedulerCall.Kill.class::isInstance)
                .map(call ->
                        ((SchedulerCall.Kill) call).gracePeriod().orElseThrow().toSeconds())
                .containsExactly(500L, 10L);
    }

    @Test
    void shouldAddWorkersOnDemandAndLetThemLeave() {
        engine.start("'components': {'worker': {'count': 1, 'max': 3}}");

        engine.report(engine.task("head-0"), 10 + 50);
        engine.converge();
        assertThat(engine.names()).containsExactly("head-0", "worker-0", "worker-1", "worker-2");
        assertThat(engine.env("worker-0")).containsEntry("ELASTIC", "false");
        assertThat(engine.env("worker-1")).containsEntry("ELASTIC", "true");
        engine.exit(engine.task("worker-1"), 0);
        engine.converge();

        assertThat(engine.names()).containsExactly("head-0", "worker-0", "worker-2");
        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @ParameterizedTest
    @CsvSource({"70, 1, toy needs Java 17", "80, 1, Toy is missing.", "1, 3, head-0 failed"})
    void shouldStopLaunchingWhatHasNeverBeenReady(int code, int attempts, String message) {
        engine.submit("");

        failRepeatedly(code);

        assertThat(host.tasks())
                .filteredOn(task -> task.info().name().equals("c.head-0"))
                .hasSize(attempts);
        assertThat(engine.field("/state")).isEqualTo("FAILED");
        assertThat(engine.field("/message")).contains(message);
        engine.start("");
        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldKeepRestartingWhatHasBeenReady() {
        engine.start("");

        failRepeatedly(1);
        host.settle(60);
        engine.converge();

        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAvoidAnAgentWithASetupErrorUntilTheNextScale(boolean siblingReadyFirst) {
        // given one worker on each agent, of which one lacks Java
        engine.start("'components': {'worker': {'count': 0, 'cpus': 3}}");
        engine.scale(2, "");
        host.settle(3);
        var bad = engine.task("worker-1").info().agentId();
        if (siblingReadyFirst) {
            engine.converge();
        }

        // when
        for (int round = 0; round < 4; round++) {
            workersOn(bad).forEach(task -> engine.exit(task, 70));
            engine.report(engine.task("worker-0"), 0);
            host.restart();
            host.settle(20);
        }

        // then
        assertThat(host.tasks()).hasSize(3);
        assertThat(engine.field("/message")).contains("toy needs Java 17");
        assertThat(engine.field("/waiting/0/sentences/0")).isNotEmpty();
        host.addAgent("c", 4);
        engine.converge();
        assertThat(engine.field("/state")).isEqualTo("READY");
        assertThat(engine.field("/message")).contains("toy needs Java 17", "agent '%s'".formatted(bad.value()));
        engine.scale(3, "");
        engine.converge();
        assertThat(workersOn(bad)).hasSize(1);
        assertThat(engine.field("/message")).isEmpty();
    }

    @Test
    void shouldExplainAnInstanceWhoseVolumeIsOnAnAvoidedAgent() {
        engine.start("'volume': 10");

        engine.exit(engine.task("head-0"), 80);
        host.settle(20);

        assertThat(engine.names()).doesNotContain("head-0");
        assertThat(engine.field("/waiting/0/sentences/0")).contains("had a setup error");
        assertThat(engine.field("/message")).contains("Toy is missing.");
    }

    @Test
    void shouldNotAvoidAnAgentAfterAReadinessTimeout() {
        engine.start("'volume': 10");

        engine.exit(engine.task("head-0"), 73);
        engine.converge();

        assertThat(engine.field("/state")).isEqualTo("READY");
    }

    @Test
    void shouldFailOnceTooManyAgentsHadSetupErrors() {
        engine.start("");
        IntStream.range(0, 70).forEach(number -> host.addAgent("bad" + number, 1));

        for (int round = 0; round < 70; round++) {
            host.live("c.worker-1").forEach(task -> engine.exit(task, 70));
            host.advance(Duration.ofMinutes(1));
            host.settle(1);
        }

        assertThat(host.tasks()).hasSize(2 + 64);
        assertThat(engine.field("/state")).isEqualTo("FAILED");
        assertThat(engine.field("/message")).contains("toy needs Java 17", "64 agents");
    }

    private List<SimTask> workersOn(AgentId agent) {
        return host.tasksOn(agent).stream()
                .filter(task -> task.info().name().startsWith("c.worker"))
                .toList();
    }

    private void failRepeatedly(int code) {
        for (int round = 0; round < 6; round++) {
            host.settle(20);
            host.live("c.head-0").forEach(task -> engine.exit(task, code));
            host.restart();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "10, 1"})
    void shouldReplaceAnUnreachableTaskUnlessItHasAVolume(int volume, int heads) {
        engine.start("'volume': " + volume);
        var agent = engine.task("head-0").info().agentId();

        host.agentDown(agent);
        engine.converge();
        assertThat(host.live("c.head-0")).hasSize(heads);
        host.agentUp(agent);
        engine.converge();

        assertThat(engine.names()).containsExactly("head-0", "worker-0", "worker-1");
    }

    @Test
    void shouldExplainAnInstanceThatDoesNotFit() {
        engine.start("'components': {'worker': {'constraints': [['hostname', 'UNIQUE']]}}");

        engine.scale(3, "");
        engine.converge();

        assertThat(engine.names()).hasSize(3);
        assertThat(engine.field("/waiting/0/sentences/0")).contains("worker-2", "UNIQUE");
    }

    @Test
    void shouldLaunchALargeClusterInBoundedBatches() {
        engine.start("'cpus': 0.01, 'mem': 1, 'files': {'large': '%s'}, 'components': {'worker': {'count': 80}}"
                .formatted("x".repeat(32_000)));

        assertThat(engine.field("/ready")).isEqualTo("81");
    }

    @Test
    void shouldConfineTenants() {
        host.actAs(Requester.of(List.of(new Role("red")), LaunchPolicy.NONE));
        assertThat(engine.submit("'components': {'worker': {'user': 'root'}}").status())
                .isEqualTo(403);
        engine.start("");
        var task = engine.task("head-0").info();
        assertThat(task.command().user()).contains(RoleUser.of(new Role("red")));

        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));

        assertThat(host.get(PATH).path("workloads")).isEmpty();
        assertThat(host.request("DELETE", PATH + "/c", "").status()).isEqualTo(404);
        assertThat(engine.submit("").status()).isEqualTo(409);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldConvergeAfterRandomFaults(int seed) {
        var random = new Random(seed);
        var fields = "'volume': " + seed % 2;
        for (int step = 0; step < 150; step++) {
            switch (random.nextInt(9)) {
                case 0, 1 ->
                    engine.submit(fields
                            + ", 'mem': %d, 'components': {'worker': {'count': %d}}"
                                    .formatted(64 + random.nextInt(2), random.nextInt(5)));
                case 2 -> host.request("DELETE", PATH + "/c?lose=data&purge=" + random.nextBoolean(), "");
                case 3 ->
                    host.live().stream().filter(task -> random.nextBoolean()).forEach(task -> engine.exit(task, 1));
                case 4 -> host.loseNextBatch();
                case 5 -> host.voidNextOffers();
                case 6 -> engine.converge();
                default -> host.settle(1);
            }
            assertThat(engine.names()).doesNotHaveDuplicates();
        }
        host.restart();
        engine.converge();
        engine.start(fields);

        assertThat(host.live()).hasSize(3);
        assertThat(engine.field("/state")).isEqualTo("READY");
    }
}
