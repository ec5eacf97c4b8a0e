package io.moorage.testkit.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.QosController;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The contract tests that every QoS controller must pass. While a controller is active, the agent leaves it to the
 * controller to keep memory from running out.
 */
@Stable
public abstract class QosControllerContract extends ExtensionContract<QosController> {
    private static final int MEM_MIB = (int) RandomSamples.CAPACITY.units(Resources.MEM);

    /** Creates the contract. */
    protected QosControllerContract() {}

    @Test
    void shouldEvictOnlyRevocableContainersAndGiveACause() {
        for (int seed = 0; seed < RandomSamples.SEEDS; seed++) {
            var controller = start();
            var samples = new RandomSamples(seed);
            for (int i = 0; i < RandomSamples.SAMPLES; i++) {
                var sample = samples.next();
                var requested = sample.requested();
                var reclaimed = seed % 2 == 0
                        ? Resources.NONE
                        : Resources.of(requested.units(Resources.CPUS) / 2, requested.units(Resources.MEM) / 2, 0);

                var evictions = controller.evictions(sample, reclaimed);

                assertThat(evictions.stream().map(Eviction::containerId))
                        .as("Seed %d, sample %d: only revocable containers of the sample may be evicted", seed, i)
                        .isSubsetOf(sample.revocable().stream()
                                .map(ContainerSample::containerId)
                                .toList());
                assertThat(evictions.stream().map(Eviction::cause))
                        .as("An eviction needs a cause")
                        .allMatch(cause -> cause != null && !cause.isBlank());
            }
        }
    }

    @Test
    void shouldLeaveTasksOnFreeResourcesAlone() {
        assertThat(evictions(300, container(false, 1024, 512), container(true, 1024, 512)))
                .as("Nothing may be evicted from an agent that is mostly free")
                .isEmpty();
    }

    @Test
    void shouldEvictWhenMemoryRunsOut() {
        assertThat(evictions(3, container(false, MEM_MIB, MEM_MIB / 2), container(true, MEM_MIB / 2, MEM_MIB / 2)))
                .as("A revocable container must be evicted within three samples when no memory is left")
                .isNotEmpty();
    }

    private List<Eviction> evictions(int seconds, ContainerSample regular, ContainerSample revocable) {
        var controller = start();
        var available = OptionalLong.of(MEM_MIB * RandomSamples.MIB - regular.memBytes() - revocable.memBytes());
        return IntStream.rangeClosed(1, seconds)
                .mapToObj(second -> new HostSample(
                        Duration.ofSeconds(second),
                        Duration.ofSeconds(1),
                        RandomSamples.CAPACITY,
                        available,
                        List.of(regular, revocable)))
                .flatMap(sample -> controller.evictions(sample, Resources.NONE).stream())
                .toList();
    }

    private static ContainerSample container(boolean revocable, int requestedMib, int usedMib) {
        return new ContainerSample(
                new ContainerId(revocable ? "revocable" : "regular"),
                revocable,
                Resources.of(1, requestedMib, 0),
                Duration.ofHours(1),
                0.5,
                usedMib * RandomSamples.MIB,
                0,
                0,
                false);
    }
}
