package io.moorage.agent.daemon.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentPluginStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportThrottleTest {
    private static List<AgentPluginStatus> plugin(String sha256, String reason) {
        return List.of(new AgentPluginStatus("gpu", "1", sha256, "", true, reason));
    }

    @Test
    void shouldDelayFlappingHealthButNotAnUpgrade() {
        var throttle = new ReportThrottle();

        assertThat(throttle.isDue(List.of(), Duration.ZERO)).isFalse();
        assertThat(throttle.isDue(plugin("a", ""), Duration.ZERO)).isTrue();
        assertThat(throttle.isDue(plugin("a", "90 degrees"), Duration.ZERO)).isTrue();
        assertThat(throttle.isDue(plugin("a", "91 degrees"), ReportThrottle.STATE_INTERVAL))
                .isFalse();
        assertThat(throttle.isDue(plugin("a", "92 degrees"), ReportThrottle.REASON_INTERVAL))
                .isTrue();
        assertThat(throttle.isDue(plugin("a", ""), Duration.ZERO)).isFalse();
        assertThat(throttle.isDue(plugin("a", ""), ReportThrottle.STATE_INTERVAL))
                .isTrue();
        assertThat(throttle.isDue(plugin("b", ""), Duration.ZERO)).isTrue();
    }
}
