package io.moorage.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The masters and the agents {@code a} and {@code b}, with 4 CPUs each, are in the region {@code eu}. */
class MachinesTest {
    private final EngineHost engine = new EngineHost();

    MachinesTest() {
        engine.host.inRegion("eu");
    }

    @Test
    void shouldKeepLaterWorkersAndReplacementsInTheRegionOfTheFirstTask() {
        var us = engine.host.addAgent("us", 7.1, new FaultDomain("us", "a"));
        engine.start(
                "'remoteRegions': true, 'components': {'head': {'cpus': 6}, 'side': {'command': 'x', 'cpus': 0.001, 'files': null}}");
        engine.host.addAgent("asia", 8, new FaultDomain("ap", "a"));
        engine.host.restart();
        engine.exit(engine.task("worker-0"), 1);
        engine.host.advance(Duration.ofMinutes(1));
        engine.scale(3, "");
        engine.converge();

        assertThat(agents()).containsExactly(us, us, us, us);
        assertThat(engine.host.sharing().demands()).singleElement().asString().contains("region equals 'us'");
        assertThat(engine.host.get(EngineHost.PATH + "/c").toString()).contains("worker-2");
    }

    @ParameterizedTest
    @CsvSource({"remoteRegions, 1", "spanRegions, 2"})
    void shouldGrowIntoASecondRegionOnlyWithSpanRegions(String flag, int regions) {
        var us = engine.host.addAgent("us", 13, new FaultDomain("us", "a"));
        var definition =
                "{'moorage': 1, 'kind': 'engine', 'id': 'c', '%s': true, 'template': {'components': {'worker': "
                        + "{'command': 'x', 'cpus': 6, 'scalable': true, 'instances': 2}}}}";
        var response = engine.host.request("PUT", EngineHost.PATH, definition.replace("%s", flag));
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        engine.converge();
        engine.host.addAgent("asia", 13, new FaultDomain("ap", "a"));
        engine.host.restart();

        engine.scale(3, "");
        engine.converge();

        assertThat(agents().stream().distinct()).contains(us).hasSize(regions);
    }

    @Test
    void shouldUseAnInterruptibleMachineOnlyForComponentsThatOptIn() {
        var spot = engine.host.addAgent(
                "spot",
                32,
                10_000,
                Map.of(
                        MachineAttributes.MACHINE,
                        new Value.Text("m"),
                        MachineAttributes.INTERRUPTIBLE,
                        new Value.Text("true")));
        engine.host.addAgent("far", 32, new FaultDomain("us", "a"));
        engine.start("'components': {'worker': {'cpus': 6, 'count': 0}}");
        engine.start("'components': {'worker': {'cpus': 6}}");
        assertThat(engine.names()).containsExactly("head-0");
        var head = engine.task("head-0");

        engine.start("'components': {'worker': {'cpus': 6, 'interruptible': true}}");

        assertThat(agents()).containsExactly(head.info().agentId(), spot, spot);
        assertThat(engine.task("head-0")).isSameAs(head);
    }

    @Test
    void shouldRejectRemoteRegionsForOnlySomeComponents() {
        var response = engine.submit("'components': {'worker': {'remoteRegions': true}}");

        assertThat(response.status()).isEqualTo(422);
        assertThat(response.body().toUtf8()).contains("Set it once for the cluster");
    }

    private List<AgentId> agents() {
        return engine.host.live().stream().map(task -> task.info().agentId()).toList();
    }
}
