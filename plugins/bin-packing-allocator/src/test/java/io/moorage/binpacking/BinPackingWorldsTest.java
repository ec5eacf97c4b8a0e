package io.moorage.binpacking;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.simulation.RandomWorld;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the simulated world: plans that come late are held against what became of the cluster meanwhile. */
@Tag("full")
@Tag("simulation")
class BinPackingWorldsTest {
    @ParameterizedTest
    @ValueSource(longs = {2})
    void shouldKeepEveryInvariantThroughFaults(long seed) {
        // when
        var world = RandomWorld.live(seed, new BinPackingAllocator());

        // then
        assertThat(world.reached())
                .containsKeys("plan offered", "plan failed", "fault plan lost", "explained by not-decided-yet");
    }
}
