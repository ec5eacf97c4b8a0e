package io.moorage.api.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDefaultsTest {
    @ParameterizedTest
    @CsvSource({
        "'',      '',  0.3,     false, V0_3",
        "'',      0.2, 0.2+0.4, true,  V0_2",
        "'',      0.3, 0.3+0.4, true,  V0_3",
        "'',      0.4, 0.4,     true,  V0_4",
        "0.3,     0.3, 0.3,     false, V0_3",
        "0.3+0.4, 0.3, 0.3+0.4, true,  V0_3",
        "0.5,     0.4, 0.5,     true,  V0_4",
        "0.12,    0.4, 0.12,    true,  V0_4"
    })
    void shouldReadWhatAMasterOfAnyReleaseAnnounces(
            String text, String earlier, String expected, boolean behaviorOf04, ReleaseDefaults for04) {
        var defaults = ClusterDefaults.of(text, earlier);

        assertThat(defaults.text()).isEqualTo(expected);
        assertThat(defaults.hasBehaviorOf04()).isEqualTo(behaviorOf04);
        assertThat(defaults.releaseDefaults()).isEqualTo(for04);
        assertThat(ClusterDefaults.of(defaults.addTo(Map.of()))).isEqualTo(defaults);
    }
}
