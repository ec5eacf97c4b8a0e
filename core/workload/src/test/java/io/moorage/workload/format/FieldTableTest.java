package io.moorage.workload.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FieldTableTest {
    private static final List<String> VALUES = List.of(
            "1",
            "0",
            "80",
            "1.10",
            "-1",
            "1e99",
            "true",
            "null",
            "''",
            "'a'",
            "'/a'",
            "'auto'",
            "'none'",
            "'never'",
            "'own'",
            "'init'",
            "'5m'",
            "'1GiB'",
            "'50%'",
            "[]",
            "{}",
            "['a']",
            "[['a','IS',1]]",
            "{'a':null}",
            "{'a':'b'}",
            "{'secret':'s'}");

    /** Rule: no input throws, and shortening a complete definition changes nothing in its meaning. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldCompleteWhatItShortensToTheSameDefinition(int seed) {
        var random = new Random(seed);
        for (var table : BundledFields.all()) {
            var paths = table.rows().stream().map(FieldTable.Row::path).skip(5).toList();
            var definition = table.begin("a");
            int errorsMax = problems(table, definition).size();
            for (int step = 0; step < 400; step++) {
                var changed = definition.deepCopy();
                set(
                        changed,
                        paths.get(random.nextInt(paths.size())),
                        parse(VALUES.get(random.nextInt(VALUES.size()))),
                        random);
                int errors = problems(table, changed).size();
                if (errors <= errorsMax) {
                    errorsMax = errors;
                    definition = changed;
                }
                if (errors == 0) {
                    var complete = table.read(changed).json();
                    assertThat(table.read(complete).json()).as("%s", changed).isEqualTo(complete);
                    assertThat(table.read(table.shorten(complete)).json())
                            .as("%s", changed)
                            .isEqualTo(complete);
                }
            }
        }
    }

    @Test
    void shouldReportEveryErrorAtOnceAndRejectALaterVersion() {
        var table = BundledFields.service();
        var definition = table.begin("a").put("mem", 1).put("stopTimeout", 1).put("x", 1);

        assertThat(problems(table, definition))
                .extracting(Problems.Problem::path)
                .containsExactly("/mem", "/stopTimeout", "/x");
        assertThat(problems(table, definition.put("moorage", 2)))
                .singleElement()
                .asString()
                .contains("only version 1");
    }

    @Test
    void shouldRejectANumberThatMayHaveLostDigitsAsText() {
        var definition = BundledFields.service().begin("a").<ObjectNode>set("env", parse("{'VERSION':1.10}"));

        assertThat(problems(BundledFields.service(), definition))
                .singleElement()
                .asString()
                .contains("/env/VERSION", "quotes");
    }

    @Test
    void shouldReadOneNetworkNameAsAList() {
        var definition = BundledFields.service().begin("a").put("network", "backend");

        assertThat(BundledFields.service().read(definition).texts("network")).containsExactly("backend");
    }

    private static List<Problems.Problem> problems(FieldTable table, JsonNode definition) {
        var problems = new Problems(Dialect.NATIVE);
        table.read(definition, problems);
        return problems.all();
    }

    private static void set(ObjectNode root, String path, JsonNode value, Random random) {
        var names = path.split("\\.", -1);
        var parent = root;
        for (int i = 0; i < names.length; i++) {
            var name = names[i].matches("[A-Z]+") ? "k" + random.nextInt(2) : names[i];
            if (i == names.length - 1) {
                parent.set(name, value);
            } else {
                parent = parent.get(name) instanceof ObjectNode child ? child : parent.putObject(name);
            }
        }
    }

    private static JsonNode parse(String text) {
        return ((Parsed.Document) JsonText.parse(text.replace('\'', '"'))).node();
    }

    @Test
    void shouldJoinTheSchemasOfSeveralKindsOnce() {
        var one = new FieldTable("one", List.of(Field.text("a", "A text.")));
        var two = new FieldTable("two", List.of(Field.flag("b", "A flag.")));

        assertThat(JsonSchema.join(List.of(JsonSchema.of(List.of(one)), JsonSchema.of(List.of(two, one)))))
                .isEqualTo(JsonSchema.of(List.of(one, two)));
    }
}
