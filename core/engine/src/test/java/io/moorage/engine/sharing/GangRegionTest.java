package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkCapability;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.sharing.status.Remedy;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GangRegionTest {
    private final Scene scene =
            new Scene(new DrfAllocator(), new AllocationConfig(true, Optional.of(new FaultDomain("eu", "a"))));
    private final Pool pool = new Pool(scene, 1);

    @Test
    void shouldPlaceAGangOnlyWithinOneRegion() {
        var team = pool.batch("batch");
        team.framework()
                .capableOf(FrameworkCapability.PARTITION_AWARE, FrameworkCapability.REGION_AWARE)
                .update();
        addRemote("us1");
        var gang = team.submit("gang", 1, 6).together();
        pool.run(2);
        assertThat(gang.remedy().map(Remedy::kind)).contains(Remedy.Kind.TOO_LARGE);

        addRemote("us2");
        pool.run(2);

        assertThat(gang.tasks()).hasSize(6);
        assertThat(pool.agents().getFirst().held()).isEmpty();
    }

    private void addRemote(String name) {
        pool.agents().add(new FakeAgent(scene, name).in("us/a").register());
    }
}
