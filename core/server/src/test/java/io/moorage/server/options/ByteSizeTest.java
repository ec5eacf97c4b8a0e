package io.moorage.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ByteSizeTest {
    @Test
    void shouldScaleAnyAmountByItsUnit() {
        var shifts = Map.of("B", 0, "k", 10, "MB", 20, " MiB", 20, "gb", 30, "Gi", 30, "TB", 40);
        new Random(1)
                .longs(200, 1, 1_000_000)
                .forEach(amount -> shifts.forEach((unit, shift) ->
                        assertThat(new ByteSize().convert(amount + unit)).isEqualTo(amount << shift)));
        assertThat(new ByteSize().convert("1.5KB")).isEqualTo(1536);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "100", "0MB", "-1MB", "MB", "1XB", "99999999999TB"})
    void shouldRejectOtherText(String text) {
        assertThatThrownBy(() -> new ByteSize().convert(text)).hasMessageContaining("100MiB");
    }
}
