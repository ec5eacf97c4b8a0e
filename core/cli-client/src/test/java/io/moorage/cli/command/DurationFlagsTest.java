package io.moorage.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.text.Words;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationFlagsTest {
    @ParameterizedTest
    @CsvSource({"90s, PT90S", "7d, P7D", "999999999d, P999999999D", "1.5h, PT90M", "0.001s, PT0.001S", "1h30m, PT90M"})
    void shouldReadTheSameDurationsInEveryFlag(String text, Duration expected) {
        assertThat(Ttl.parse(text)).isEqualTo(expected);
        assertThat(Words.parsedDuration(text)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "-1h", "1w"})
    void shouldRejectOtherText(String text) {
        assertThatThrownBy(() -> Ttl.parse(text)).hasMessageContaining("Invalid duration");
    }
}
