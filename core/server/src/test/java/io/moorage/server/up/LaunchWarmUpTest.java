package io.moorage.server.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.link.ToAgent;
import org.junit.jupiter.api.Test;

class LaunchWarmUpTest {
    @Test
    void shouldPassATaskThroughTheCodecOfTheLink() {
        assertThat(LaunchWarmUp.copyLaunch().message())
                .isInstanceOfSatisfying(
                        ToAgent.Launch.class,
                        launch -> assertThat(launch.tasks()).hasSize(1));
    }
}
