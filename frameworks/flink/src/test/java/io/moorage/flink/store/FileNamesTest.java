package io.moorage.flink.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FileNamesTest {
    @Test
    void shouldGiveEveryPathAValidNameOfItsOwnThatKeepsPrefixes() {
        var alphabet = "/_sx0a.-$\\ \u00e9\u4e16";
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            var path = random.ints(1 + random.nextInt(12), 0, alphabet.length())
                    .mapToObj(index -> alphabet.substring(index, index + 1))
                    .collect(Collectors.joining());
            var name = FileNames.encode(path);

            assertThat(name).as("seed %d", seed).matches("\\w[\\w.-]*");
            assertThat(FileNames.decode(name)).as("seed %d", seed).isEqualTo(path);
            assertThat(FileNames.encode(path + "/child")).startsWith(FileNames.encode(path + "/"));
        }
    }
}
