package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The phase of a drain in which service instances move. */
@Tag("simulation")
class DrainWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");

    private final SimCluster cluster = new SimCluster(1, 2)
            .host(SERVICE, new ServiceSchedulerFactory())
            .withAgentOperator()
            .boot();

    private SimAgent start(String fields, int seconds) {
        cluster.run(Duration.ofSeconds(3));
        var app = "{'id':'web','cmd':'run',%s}".formatted(fields).replace('\'', '"');
        assertThat(Http.send(cluster, SERVICE, "POST", "/v2/apps", app).status())
                .isEqualTo(201);
        cluster.run(Duration.ofSeconds(seconds));
        return cluster.agents().stream()
                .filter(agent -> !agent.host().running().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private void drain(SimAgent agent, int deadlineSeconds) {
        cluster.agentOperator().orElseThrow().move(agent.agentId().orElseThrow(), Duration.ofSeconds(deadlineSeconds));
    }

    private void awaitDrained(SimAgent agent, int seconds, int min, int max) {
        cluster.runUntil("the agent is drained", Duration.ofSeconds(seconds), () -> {
            assertThat((int) cluster.running("web")).isBetween(min, max);
            return cluster.master()
                    .released()
                    .flatMap(state -> agent.agentId().flatMap(state.decided()::agent))
                    .filter(known -> known.drain().isPresent() && !known.draining())
                    .isPresent();
        });
    }

    @Test
    void shouldKeepTheFullCapacityAcrossAMasterRestart() {
        var agent = start("'upgradeStrategy':{'minimumHealthCapacity':0,'minHealthySeconds':20}", 30);
        drain(agent, 300);
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.running("web")).isEqualTo(2);
        cluster.master().kill();
        cluster.heal();
        awaitDrained(agent, 60, 1, 2);
    }

    @Test
    void shouldNotWaitForAnInstanceThatCannotMove() {
        var agent = start("'constraints':[['hostname','IS','host0']]", 5);
        drain(agent, 300);
        awaitDrained(agent, 12, 0, 1);
    }

    @Test
    void shouldPlaceAReplacementWhileItsPredecessorStops() {
        var port = "'requirePorts':true,'portDefinitions':[{'port':31000}]";
        var agent = start(port + ",'upgradeStrategy':{'shutdownDelaySeconds':60}", 5);
        var blocker = "{'id':'blocker','cmd':'run',%s}".formatted(port).replace('\'', '"');
        assertThat(Http.send(cluster, SERVICE, "POST", "/v2/apps", blocker).status())
                .isEqualTo(201);
        cluster.run(Duration.ofSeconds(5));
        drain(agent, 300);
        cluster.run(Duration.ofSeconds(20));
        assertThat(cluster.running("web")).isEqualTo(1);

        Http.send(cluster, SERVICE, "DELETE", "/v2/apps/blocker", "");

        cluster.runUntil("the replacement runs", Duration.ofSeconds(20), () -> cluster.running("web") == 2);
        awaitDrained(agent, 60, 1, 2);
    }

    @Test
    void shouldStopAnInstanceOnEveryAgentLast() {
        var agent = start("'upgradeStrategy':{'minHealthySeconds':20}", 30);
        var logs = "{'id':'logs','cmd':'run','cpus':0.1,'everyAgent':true}".replace('\'', '"');
        assertThat(Http.send(cluster, SERVICE, "POST", "/v2/apps", logs).status())
                .isEqualTo(201);
        cluster.run(Duration.ofSeconds(5));
        assertThat(cluster.running("logs")).isEqualTo(2);

        drain(agent, 300);
        cluster.run(Duration.ofSeconds(10));
        cluster.master().kill();
        cluster.heal();
        cluster.runUntil("the instance has stopped", Duration.ofSeconds(90), () -> cluster.running("logs") == 1);

        assertThat(agent.host().running()).isEmpty();
        awaitDrained(agent, 10, 1, 1);
        cluster.run(Duration.ofSeconds(10));
        assertThat(cluster.running("logs")).isEqualTo(1);
    }

    @Test
    void shouldNeverRunTwoOfASingleton() {
        var agent = start("'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}", 5);
        drain(agent, 300);
        awaitDrained(agent, 7, 0, 1);
    }

    @Test
    void shouldStopWaitingAtTheEarliestDeadline() {
        var agent = start("'upgradeStrategy':{'minHealthySeconds':1000}", 5);
        drain(agent, 300);
        drain(agent, 30);
        drain(agent, 300);
        cluster.run(Duration.ofSeconds(25));
        assertThat(agent.host().running()).hasSize(1);
        awaitDrained(agent, 12, 1, 2);
    }

    @Test
    void shouldKillAtTheDeadlineIfThePluginIsDown() {
        var agent = start("'instances':1", 5);
        cluster.master().restartPlugin(SERVICE, Duration.ofMinutes(10));
        cluster.run(Duration.ofSeconds(1));
        drain(agent, 30);
        cluster.run(Duration.ofSeconds(25));
        assertThat(agent.host().running()).hasSize(1);
        cluster.run(Duration.ofSeconds(12));
        assertThat(agent.host().running()).isEmpty();
    }
}
