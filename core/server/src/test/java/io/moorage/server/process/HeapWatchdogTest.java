package io.moorage.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapWatchdogTest {
    @ParameterizedTest
    @CsvSource({"25, 9800, 0.99, true", "1, 9800, 0.99, false", "25, 3000, 0.99, false", "25, 9800, 0.5, false"})
    void shouldExitOnlyWhenAFullHeapIsCollectedConstantly(long collections, long millis, double used, boolean exits) {
        var before = new HeapWatchdog.Sample(50_000, 100, 20_000, 0.5);
        var after = new HeapWatchdog.Sample(60_000, 100 + collections, 20_000 + millis, used);

        assertThat(after.exhaustedSince(before)).isEqualTo(exits);
    }
}
