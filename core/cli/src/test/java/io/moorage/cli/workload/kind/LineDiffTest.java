package io.moorage.cli.workload.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineDiffTest {
    @Test
    void shouldTurnOneTextIntoTheOther() {
        for (long seed = 1; seed <= 300; seed++) {
            var random = new Random(seed);
            var before = random.ints(random.nextInt(12), 0, 4)
                    .mapToObj(Integer::toString)
                    .toList();
            var after = random.ints(random.nextInt(12), 0, 4)
                    .mapToObj(Integer::toString)
                    .toList();

            var lines = LineDiff.compare(before, after);

            assertThat(without("+", lines)).as("seed %d", seed).isEqualTo(before);
            assertThat(without("-", lines)).as("seed %d", seed).isEqualTo(after);
        }
    }

    @Test
    void shouldShowAChangeWithItsContextAndInvisibleChanges() {
        assertThat(LineDiff.of("1\n2\n3\n4\n5\n6\n7\n8\n", "1\n2\n3\n4\nfive\n6\n7\n8\n"))
                .containsExactly("...", "  3", "  4", "- 5", "+ five", "  6", "  7", "...");
        assertThat(LineDiff.of("a\nb\n", "a\r\nb")).containsExactly("- a", "+ a\\r", "  b", "- (final line break)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'files':{}}", "{'files':{'other':'x'}}"})
    void shouldShowANewOrRemovedFileLineByLine(String lacking) {
        for (var file : List.of("'a\\nb\\n'", "{'text':'a\\nb\\n','template':true}")) {
            var without = Json.read(lacking.replace('\'', '"'));
            var with = Json.read("{'files':{'conf':%s}}".formatted(file).replace('\'', '"'));

            assertThat(printed(without, with)).contains("+ files.conf", "\n      + a\n      + b");
            assertThat(printed(with, without)).contains("- files.conf", "\n      - a\n      - b");
        }
    }

    private static String printed(JsonNode before, JsonNode after) {
        return FieldDiff.ofComplete(before, after).stream()
                .map(FieldDiff.Entry::line)
                .collect(Collectors.joining("\n"));
    }

    private static List<String> without(String sign, List<String> lines) {
        return lines.stream()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(2))
                .toList();
    }
}
