package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceConnections;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts of connections on their way from the agents to the service plugin. */
@Tag("simulation")
class WakeWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final Duration SECOND = Duration.ofSeconds(1);

    private SimCluster cluster;
    private SimAgent caller;
    private List<ContainerConfig> connected = List.of();
    private int waiting;
    private List<Address> open = List.of();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Seeds.count(1, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldWakeWithoutALeaderAndKeepConnectionsThroughFailoversAndRestarts(int seed) {
        // given a sleeping service
        cluster = new SimCluster(seed, 3, 1 + 2 * (seed % 2))
                .host(SERVICE, new ServiceSchedulerFactory())
                .boot();
        submit("client", "'instances':1");
        submit(
                "web",
                "'port':8080,'health':'none','scale':{'min':0,'max':2,'concurrency':2,'idle':'20s','downAfter':'5s'}");
        cluster.run(Duration.ofMinutes(1));
        assertThat(tasks()).as("only the client").isOne();
        caller = cluster.agents().stream()
                .filter(agent -> !agent.runningTasks().isEmpty())
                .findFirst()
                .orElseThrow();
        report();

        // when connections start to wait during a failover, then it wakes
        cluster.master().kill();
        waiting = 4;
        cluster.run(SECOND);
        cluster.heal();
        cluster.runUntil("two instances are listed", Duration.ofMinutes(2), () -> listed().size() == 2);

        // when one connection to each stays, then one instance is withdrawn but not killed
        waiting = 0;
        open = listed();
        connected = cluster.agents().stream()
                .flatMap(agent -> agent.host().running().stream())
                .toList();
        cluster.runUntil("one instance is listed", Duration.ofMinutes(1), () -> listed().size() == 1);
        for (int round = 0; round < 6; round++) {
            if (cluster.world().chance(0.5)) {
                cluster.master().kill();
            } else {
                caller.kill();
            }
            watch(cluster.world().between(SECOND, Duration.ofSeconds(40)));
            cluster.heal();
            watch(Duration.ofSeconds(70));
        }

        open = List.of();
        cluster.runUntil("the service sleeps", Duration.ofMinutes(1), () -> tasks() == 1);
    }

    /** Repeats the count every second, as the forwarder does. */
    private void report() {
        int all = open.size() + waiting;
        var count = new ServiceConnections("/web", open.size(), waiting, all, 0, open);
        caller.countConnections(count);
        cluster.world().after(SECOND, this::report);
    }

    private void watch(Duration duration) {
        for (long second = 0; second < duration.toSeconds(); second++) {
            cluster.run(SECOND);
            if (!cluster.agents().stream()
                    .flatMap(agent -> agent.host().running().stream())
                    .toList()
                    .containsAll(connected)) {
                throw cluster.world().broken("A task with an open connection was killed.");
            }
        }
    }

    private int tasks() {
        return cluster.agents().stream()
                .mapToInt(agent -> agent.host().running().size())
                .sum();
    }

    private List<Address> listed() {
        return caller.services().orElse(List.of()).stream()
                .filter(service -> service.name().equals("/web"))
                .flatMap(service -> service.ports().getFirst().addresses().stream())
                .toList();
    }

    private void submit(String id, String fields) {
        var definition = "{'moorage':1,'kind':'service','id':'%s','command':'run','cpus':0.1,%s}".formatted(id, fields);
        Http.require(cluster, SERVICE, "PUT", "/moorage/v1/workloads/service", definition, 201);
    }
}
