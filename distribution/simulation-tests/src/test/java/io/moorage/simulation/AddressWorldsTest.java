package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.link.ServiceSample;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The addresses of a service on their way from the service plugin to the agents. */
@Tag("simulation")
class AddressWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final Duration STEP = Duration.ofMillis(20);

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Seeds.count(1, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldChangeNoAddressDuringFailovers(int seed) {
        var cluster = boot(seed);
        var before = cluster.agents().getFirst().services().orElseThrow();

        for (int round = 0; round < 3; round++) {
            cluster.master().kill();
            watch(
                    cluster,
                    Duration.ofSeconds(3),
                    services -> assertThat(services).isEqualTo(before));
            cluster.heal();
            watch(
                    cluster,
                    Duration.ofSeconds(10),
                    services -> assertThat(services).isEqualTo(before));
        }

        assertThat(cluster.agents()).allMatch(agent -> agent.services().isPresent());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverLoseTheServiceUnderFaultsAndEndWithItsInstances(int seed) {
        var cluster = boot(seed);
        var weather = new Weather(cluster);
        var tornDown = new AtomicBoolean();
        cluster.observe((epoch, turn) -> tornDown.compareAndSet(
                false,
                turn.after().decided().frameworks().values().stream()
                        .anyMatch(framework -> framework.tornDownAt().isPresent())));

        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(20));
        for (int round = 0; round < 8; round++) {
            put(cluster, "{\"instances\":%d}".formatted(1 + cluster.world().below(6)));
            watch(
                    cluster,
                    Duration.ofSeconds(15),
                    services -> assertThat(services.size() == 1 || tornDown.get())
                            .as("the service is listed, unless its framework was removed")
                            .isTrue());
        }
        weather.calm();
        cluster.run(Duration.ofSeconds(400));
        cluster.runUntil("the count is set", Duration.ofMinutes(2), () -> put(cluster, "{\"instances\":5}") == 200);
        cluster.converge(Duration.ofMinutes(20));

        cluster.runUntil("all agents list five instances", Duration.ofMinutes(20), () -> allList(cluster, 5));

        cluster.agents().forEach(agent -> agent.use(Set.of()));
        cluster.runUntil("all agents list a sample", Duration.ofMinutes(1), () -> allList(cluster, ServiceSample.SIZE));
    }

    private static SimCluster boot(int seed) {
        var cluster = new SimCluster(seed, 3, 1 + 2 * (seed % 2))
                .host(SERVICE, new ServiceSchedulerFactory())
                .boot();
        cluster.agents().forEach(agent -> agent.use(Set.of("/web")));
        var app = "{\"cmd\":\"run\",\"cpus\":0.5,\"mem\":64,\"instances\":6,\"ports\":[0]}";
        cluster.run(Duration.ofSeconds(10));
        assertThat(put(cluster, app)).isEqualTo(201);
        cluster.runUntil("all agents list six instances", Duration.ofSeconds(30), () -> allList(cluster, 6));
        return cluster;
    }

    private static void watch(SimCluster cluster, Duration duration, Consumer<List<ServiceAddresses>> check) {
        for (long step = duration.dividedBy(STEP); step > 0; step--) {
            cluster.run(STEP);
            cluster.agents().forEach(agent -> agent.services().ifPresent(check));
        }
    }

    private static boolean allList(SimCluster cluster, int instances) {
        var lists = cluster.agents().stream().map(SimAgent::services).distinct().toList();
        return lists.size() == 1
                && lists.getFirst()
                        .flatMap(services -> services.stream().findFirst())
                        .map(service -> service.ports().getFirst().addresses().size())
                        .equals(Optional.of(instances));
    }

    private static int put(SimCluster cluster, String body) {
        return Http.send(cluster, SERVICE, "PUT", "/v2/apps/web?force=true", body)
                .status();
    }
}
