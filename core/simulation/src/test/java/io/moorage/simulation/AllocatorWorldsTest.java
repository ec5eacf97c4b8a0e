package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.engine.TestTier;
import io.moorage.engine.allocation.SnapshotDrf;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans that are made away from the loop come late, are lost and fail; what they say is held against a cluster that has moved on. */
@Tag("simulation")
@Tag("slow")
class AllocatorWorldsTest {
    private static final Set<String> WANTED =
            Set.of("plan offered", "plan failed", "fault plan lost", "plan dropped REFUSED");

    private static final int WORLDS_MAX = 20;

    @Test
    void shouldKeepEveryInvariantWhereAnAllocatorDecidesElsewhere() {
        // when
        var reached = new HashSet<String>();
        TestTier.runSeeds(
                List.of(9L),
                WORLDS_MAX,
                () -> reached.containsAll(WANTED),
                seed -> reached.addAll(
                        RandomWorld.live(seed, new SnapshotDrf()).reached().keySet()));

        // then
        assertThat(reached).containsAll(WANTED);
    }
}
