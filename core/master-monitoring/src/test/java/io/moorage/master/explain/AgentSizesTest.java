package io.moorage.master.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.machine.MachineLabels;
import io.moorage.engine.scene.Scene;
import io.moorage.workload.offer.RoleClaim;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgentSizesTest {
    private static final Resources LICENSES = Resources.of(Map.of("licenses", Scalar.of(2)));

    private final AgentSizes sizes = new AgentSizes(
            List.of(
                    new AgentSizes.Size("harbour", Resources.of(8, 1024, 0)),
                    new AgentSizes.Size("quay", Resources.of(2, 4096, 0))),
            LICENSES,
            "has");

    @Test
    void shouldNeedOneAgentThatHasEverything() {
        assertThat(sizes.shortfall(Resources.of(8, 1024, 0).plus(LICENSES))).isEmpty();
        assertThat(sizes.shortfall(Resources.of(4, 1500, 0)).orElseThrow())
                .matches(
                        "One instance needs .* of memory, agent harbour has .*; it needs 4 cpus, agent quay has 2 cpus.");
    }

    @Test
    void shouldNameEveryResourceThatIsShort() {
        assertThat(sizes.shortfall(Resources.of(9, 8192, 0)).orElseThrow())
                .startsWith("One instance needs 9 cpus and 8 GiB of memory, agent harbour has 8 cpus and ");
    }

    @Test
    void shouldCompareAClusterResourceWithItsTotal() {
        assertThat(sizes.shortfall(LICENSES.plus(LICENSES)))
                .contains("One instance needs 4 licenses, and the whole cluster has 2 licenses.");
    }

    @Test
    void shouldNameOnlyAFewAgents() {
        var many = new AgentSizes(Collections.nCopies(5_000, sizes.agents().getFirst()), Resources.NONE, "has");

        assertThat(many.shortfall(Resources.of(9, 0, 0)).orElseThrow())
                .endsWith("and so on for 4995 more.")
                .hasSizeLessThan(400);
    }

    @Test
    void shouldNotJudgeWhileANodePoolMayRentALargerAgent() {
        var scene = new Scene();
        scene.agent("harbour").register();
        var claim = RoleClaim.accepting(Optional.empty(), List.of());
        assertThat(AgentSizes.of(scene.state(), claim, false)).isPresent();

        scene.framework("pools").labelled(MachineLabels.RENTS, "true").subscribe();

        assertThat(AgentSizes.of(scene.state(), claim, false)).isEmpty();
        assertThat(AgentSizes.of(scene.state(), claim, true)).isPresent();
    }
}
