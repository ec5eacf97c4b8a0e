package io.moorage.master.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.volume.NamedVolume;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoredNamedVolumesTest {
    @Test
    void shouldListAVolumeWhoseAgentHasNotReturned() {
        var volume = NamedVolume.create("a".repeat(32), new Role("red"), "db", Instant.EPOCH, 8, VolumeSettings.DEFAULT)
                .edit()
                .holder(Optional.of(new AgentId("c-A0")))
                .generation(4)
                .unconfirmed(true)
                .build();
        var state = ClusterAppliers.apply(ClusterState.EMPTY, new DurableChange.VolumeSet(volume));

        assertThat(RestoredNamedVolumes.of(state))
                .singleElement()
                .asString()
                .contains("generation 4 waits for its agent", "no snapshot", "not yet compared with the store");
    }
}
