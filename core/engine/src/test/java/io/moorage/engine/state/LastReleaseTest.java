package io.moorage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.ClusterDefaults;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LastReleaseTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void shouldKeepTheDefaultsOfItsDataInAClusterThatRanNoBundledFramework(int minor) {
        var ofData = new ClusterDefaults(minor, false);

        assertThat(LastRelease.of(Decided.EMPTY, ofData)).isEqualTo(ofData);
    }
}
