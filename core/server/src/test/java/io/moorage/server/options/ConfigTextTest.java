package io.moorage.server.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ConfigTextTest {
    @Test
    void shouldReplaceEverySpellingOfASettingInPlace() {
        var config = new ConfigText("# note\n--roles = a,\\\n  b\nhttp=h:1\nroles: c");

        config.set("roles", "d");

        assertThat(config.text()).isEqualTo("# note\nroles=d\nhttp=h:1\n");
    }

    @Test
    void shouldReadBackAnyValueAndKeepTheOtherSettings() {
        var alphabet = "ab u/\\#!=:\"'“”$%\n\r\té😀".codePoints().toArray();
        for (int seed = 0; seed < 1_000; seed++) {
            var random = new Random(seed);
            var value = random.ints(1 + random.nextInt(8), 0, alphabet.length)
                    .mapToObj(index -> Character.toString(alphabet[index]))
                    .collect(Collectors.joining())
                    .strip();
            var config = new ConfigText("key=old\nlast=1\n");

            config.set("key", value);

            assertThat(new ConfigText(config.text()).values())
                    .as("seed %d", seed)
                    .isEqualTo(value.isEmpty() ? Map.of("last", "1") : Map.of("key", value, "last", "1"));
        }
    }
}
