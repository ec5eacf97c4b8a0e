package io.moorage.master.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.engine.EngineConfig;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StandbyWarmUpTest {
    @Test
    void shouldTakeASubscriptionAndAWriteThroughToTheirRelease() {
        // when
        var state = StandbyWarmUp.run(EngineConfig.DEFAULT, Instant.EPOCH)
                .getLast()
                .turn()
                .after();

        // then
        assertThat(state.live().frameworks().size()).isEqualTo(1);
        assertThat(state.decided().roles().keySet()).contains(new Role("warm-up"));
    }
}
