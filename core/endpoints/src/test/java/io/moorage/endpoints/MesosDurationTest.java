package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MesosDurationTest {
    @ParameterizedTest
    @CsvSource({
        "75secs, PT1M15S, 75secs",
        "10mins, PT10M, 10mins",
        "1.5hrs, PT1H30M, 90mins",
        "2weeks, PT336H, 2weeks",
        "14days, PT336H, 2weeks",
        "1500ms, PT1.5S, 1500ms",
        "0ns, PT0S, 0ns"
    })
    void shouldReadAndWriteTimesAsMesosDoes(String text, Duration time, String written) {
        assertThat(MesosDuration.parse(text)).isEqualTo(time);
        assertThat(MesosDuration.format(time)).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "75", "secs", "-1secs", "1 sec", "5minutes", "999999999999weeks"})
    void shouldSayWhatIsNoTime(String text) {
        assertThatThrownBy(() -> MesosDuration.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageFindingMatch("is not a valid duration|is too long");
    }
}
