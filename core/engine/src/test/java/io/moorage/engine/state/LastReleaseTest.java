package io.moorage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.ClusterDefaults;
import org.junit.jupiter.api.Test;

class LastReleaseTest {
    @Test
    void shouldKeepTheDefaultsOf04InAClusterThatRanNoBundledFramework() {
        assertThat(LastRelease.of(Decided.EMPTY, true).text()).isEqualTo("0.4");
        assertThat(LastRelease.of(Decided.EMPTY, false)).isEqualTo(ClusterDefaults.LATEST);
    }
}
