package io.moorage.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ClusterId;
import io.moorage.testing.Ports;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisTimeoutsTest {
    @Test
    void shouldChangeTheTimeoutsThatRatisUses(@TempDir Path dir) throws Exception {
        var config = RegistryConfig.alone(dir, "m1", "127.0.0.1", Ports.free());
        var group = new RaftGroupOnDisk(config, new ClusterId(UUID.randomUUID().toString()));
        var timeouts = new ElectionTimeouts(() -> 0);
        try (var server = group.newServer(
                new BaseStateMachine(), RaftSettings.of(config), new Lease(1), new MissedEntries(() -> 0))) {
            var division = server.getDivision(group.id());
            RatisTimeouts.install(division, timeouts);
            var stepDownAfter = division.getClass().getDeclaredMethod("getMaxTimeoutMs");
            stepDownAfter.setAccessible(true);
            assertThat(stepDownAfter.invoke(division)).isEqualTo(2_500);

            timeouts.silenceEnded(5_000);

            assertThat(stepDownAfter.invoke(division)).isEqualTo(12_500);
            assertThat(division.properties().minRpcTimeoutMs())
                    .as("without a leader")
                    .isEqualTo(3_500);
        }
    }
}
