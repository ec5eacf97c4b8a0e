package io.moorage.workload.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldDiffTest {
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

            var lines = new LineDiff().compare(before, after);

            assertThat(without("+", lines)).as("seed %d", seed).isEqualTo(before);
            assertThat(without("-", lines)).as("seed %d", seed).isEqualTo(after);
        }
    }

    @Test
    void shouldShowAChangeWithItsContextAndInvisibleChanges() {
        assertThat(new LineDiff().of("1\n2\n3\n4\n5\n6\n7\n8\n", "1\n2\n3\n4\nfive\n6\n7\n8\n"))
                .containsExactly("...", "  3", "  4", "- 5", "+ five", "  6", "  7", "...");
        assertThat(new LineDiff().of("a\nb\n", "a\r\nb"))
                .containsExactly("- a", "+ a\\r", "  b", "- (final line break)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'files':{}}", "{'files':{'other':'x'}}"})
    void shouldShowANewOrRemovedFileLineByLine(String lacking) {
        for (var file : List.of("'a\\nb\\n'", "{'text':'a\\nb\\n','template':true}")) {
            var without = json(lacking);
            var with = json("{'files':{'conf':%s}}".formatted(file));

            assertThat(printed(without, with)).contains("+ files.conf", "\n    + a\n    + b");
            assertThat(printed(with, without)).contains("- files.conf", "\n    - a\n    - b");
        }
    }

    @Test
    void shouldCountAnOmittedFieldAsRemovedUnlessAnUpdateKeepsIt() {
        var before = json("{'id':'/a','mem':64,'user':'x','env':{'A':'1'},'args':['a','b'],'note':null}");
        var after = json("{'id':'a','mem':64.0,'env':{'B':'2'},'args':['c']}");

        assertThat(lines(FieldDiff.ofUpdate(before, after)))
                .containsExactly("+ env.B: \"2\"", "- env.A: \"1\"", "~ args[0]: \"a\" -> \"c\"", "- args[1]: \"b\"");
        assertThat(FieldDiff.ofComplete(before, after).fields())
                .containsExactly("id", "env.B", "env.A", "args", "user");
    }

    @Test
    void shouldNameAChangeWhoseValuesAreHidden() {
        var diff = FieldDiff.ofComplete(json("{'a':[1],'env':{'A':'?'}}"), json("{'a':[2],'env':{'A':'?'}}"));

        assertThat(lines(diff.withHidden(List.of("a", "env.A"))))
                .containsExactly("~ a[0]: 1 -> 2", "~ env.A: (hidden from a read-only token)");
    }

    @Test
    void shouldLimitEntriesLinesPathsAndDepth() {
        var many = JsonText.object();
        IntStream.range(0, FieldDiff.ENTRIES_MAX + 3).forEach(i -> many.put("k".repeat(600) + i, "a\n".repeat(9)));
        var diff = FieldDiff.ofComplete(JsonText.object(), many);

        assertThat(diff.omitted()).isEqualTo(3);
        assertThat(diff.entries().getFirst().path()).hasSize(FieldDiff.PATH_LENGTH_MAX + "...".length());
        assertThat(lines(diff)).hasSize(DiffText.LINES_MAX + 1).endsWith("Further changes are not shown.");
        var deep = "{'a':".repeat(FieldDiff.DEPTH_MAX + 1) + "%d" + "}".repeat(FieldDiff.DEPTH_MAX + 1);
        assertThat(printed(json(deep.replace("%d", "1")), json(deep.replace("%d", "2"))))
                .endsWith(".a: {\"a\":1} -> {\"a\":2}");
    }

    @Test
    void shouldShareTheWorkOfAligningBetweenTheTextsOfAComparison() {
        var texts = new LineDiff();
        var middle = "same\n".repeat(1_500);

        assertThat(texts.of("a\n" + middle + "a\n", "b\n" + middle + "b\n")).hasSizeLessThan(10);
        assertThat(texts.of("a\n" + middle + "a\n", "b\n" + middle + "b\n")).hasSize(2 * 1_502);
        assertThat(texts.of("a\n", "\n".repeat(LineDiff.LINES_MAX + 1))).containsExactly("(1 lines -> 20001 lines)");
    }

    private static JsonNode json(String text) {
        return ((Parsed.Document) JsonText.parse(text.replace('\'', '"'))).node();
    }

    private static List<String> lines(FieldDiff diff) {
        return DiffText.of(diff, entry -> Optional.empty());
    }

    private static String printed(JsonNode before, JsonNode after) {
        return String.join("\n", lines(FieldDiff.ofComplete(before, after)));
    }

    private static List<String> without(String sign, List<String> lines) {
        return lines.stream()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.substring(2))
                .toList();
    }
}
