package io.moorage.plugin.cpuset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.settings.Settings;
import java.util.ArrayList;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CpuListTest {
    @Test
    void shouldReadAnyRangesAndItsOwnOutput() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var expected = new TreeSet<Integer>();
            var ranges = new ArrayList<String>();
            random.ints(1 + random.nextInt(5), 0, 8192).forEach(first -> {
                int last = first + random.nextInt(9);
                IntStream.rangeClosed(first, last).forEach(expected::add);
                ranges.add(first + "-" + last);
            });

            assertThat(CpuList.parse(String.join(", ", ranges)))
                    .as("seed %d", seed)
                    .isEqualTo(expected)
                    .isEqualTo(CpuList.parse(CpuList.format(expected)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "1,", "-1", "3-1", "0-99999999999", "0-9999", "9999"})
    void shouldRejectPoolThatIsMalformedOrDoesNotFitTheHost(String cores) {
        assertThatThrownBy(() -> Settings.configured(new ExclusiveCores(), Map.of("cores", cores)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Setting 'cores'");
    }
}
