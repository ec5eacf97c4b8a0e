package io.moorage.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagUnitsTest {
    @ParameterizedTest
    @CsvSource({"90, 90", "90s, 90", "1h30m, 5400", "1ms, 1", "0, 0"})
    void shouldReadADurationOrSeconds(String text, int seconds) {
        assertThat(new FlagUnits.Seconds().convert(text)).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"512, 512", "512MiB, 512", "1.5GiB, 1536", "2Gi, 2048", "1GB, 954"})
    void shouldReadASizeOrMebibytes(String text, int mib) {
        assertThat(new FlagUnits.WholeMib().convert(text)).isEqualTo(mib);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "NaN", "1w", "99999999999", "99999999999d", "9999TiB"})
    void shouldRejectOtherTextAndOverflows(String text) {
        assertThatThrownBy(() -> new FlagUnits.Seconds().convert(text)).hasMessageContaining("'" + text + "' is ");
        assertThatThrownBy(() -> new FlagUnits.WholeMib().convert(text)).hasMessageContaining("'" + text + "' is ");
    }

    @Test
    void shouldTakeAUnitOnlyForMemoryAndDisk() {
        assertThat(FlagUnits.amount("mem", "4GiB")).contains(4096.0);
        assertThat(FlagUnits.amount("disk", "500")).contains(500.0);
        assertThat(FlagUnits.amount("cpus", "0.5")).contains(0.5);
        assertThat(FlagUnits.amount("cpus", "500m")).isEmpty();
    }
}
