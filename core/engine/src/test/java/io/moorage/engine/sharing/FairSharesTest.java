package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Scene;
import java.util.HashMap;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class FairSharesTest {
    private final Pool pool = new Pool(3, EngineConfig.DEFAULT);
    private final Map<String, Demand> demands = new HashMap<>();

    private void wants(String role, double cpus, double mem, int count) {
        demands.put(role, Demand.of(role, new Role(role), Shape.of(Resources.of(cpus, mem, 0), count), Scene.BEGIN));
    }

    private void assertFair(String role, double share) {
        var shares = FairShares.of(
                pool.scene().state(), AllocationConfig.DEFAULT, Map.of(new FrameworkId("f"), demands), Scene.BEGIN);
        assertThat(shares.fair(new Role(role))).as(role).isCloseTo(share, Offset.offset(1e-6));
    }

    @Test
    void shouldGiveWhatOneRoleDoesNotWantToTheOthersByWeight() {
        pool.weight("heavy", 4);
        wants("modest", 1, 1, 2);
        wants("heavy", 1, 1, 100);
        wants("light", 1, 1, 100);

        assertFair("modest", 2 / 12.0);
        assertFair("heavy", 8 / 12.0);
        assertFair("light", 2 / 12.0);
    }

    @Test
    void shouldEqualizeDominantShares() {
        wants("cpu", 2, 128, 100);
        wants("mem", 0.5, 512, 100);

        assertFair("cpu", 0.8);
        assertFair("mem", 0.8);
    }

    @Test
    void shouldApplyGuaranteesAndLimitsInTheTree() {
        pool.guarantee("idle", 2);
        pool.limit("eng/a", 1);
        wants("eng/a", 1, 1, 100);
        wants("eng/b", 1, 1, 100);
        wants("ops", 1, 1, 100);
        wants("too-large", 5, 1, 100);

        assertFair("eng", 5 / 12.0);
        assertFair("eng/a", 1 / 12.0);
        assertFair("eng/b", 4 / 12.0);
        assertFair("too-large", 0);
    }
}
