package io.moorage.cli.workload.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.cli.workload.importers.OlderKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeSyntaxTest {
    private static final String WEB = "moorage: 1\nkind: service\nid: web\n";

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.10",
                "010",
                "083",
                "1e3",
                "0x1F",
                "no",
                "True",
                "12:30",
                "1.0",
                "+1",
                "123456789012345678901234567890"
            })
    void shouldKeepTheSpellingOfText(String text) {
        var json = parse(WEB + "image: %1$s\ncommand: [%1$s]\nenv: {A: %1$s}\n".formatted(text))
                .getFirst()
                .json();

        assertThat(List.of(json.get("image"), json.at("/command/0"), json.at("/env/A")))
                .containsOnly(TextNode.valueOf(text));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldNeverRespellAValueOfATextField(int seed) {
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 300; i++) {
            var text = random.nextInt(10)
                    + random.ints(random.nextInt(6), 0, 9)
                            .mapToObj(at -> "0019.e-x_".substring(at, at + 1))
                            .collect(Collectors.joining());
            assertThat(parse(WEB + "env: {A: " + text + "}")
                            .getFirst()
                            .json()
                            .at("/env/A")
                            .textValue())
                    .as("seed %d", seed)
                    .isEqualTo(text);
        }
    }

    @Test
    void shouldTypeNumbersAndFlagsButNotLeadingZeros() {
        var json = parse(WEB + "cpus: 0.50\ngpus: 010\ninterruptible: yes\nmem: 256\nresources:\n  a: ${var.N:-2}\n")
                .getFirst()
                .json();

        assertThat(json.without(List.of("kind", "id")).toString())
                .isEqualTo(
                        "{\"moorage\":1,\"cpus\":0.5,\"gpus\":\"010\",\"interruptible\":true,\"mem\":256,\"resources\":{\"a\":2}}");
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldReadOlderDocumentsOfTheSameFileAsBefore() {
        var definitions = parse(WEB + "CMD: x\n---\nid: old\ncmd: echo ${var.A}\n");

        assertThat(definitions)
                .extracting(definition -> OlderKind.of(definition).isEmpty())
                .containsExactly(true, false);
        assertThat(warnings).singleElement().asString().contains("as text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"id: a\nmem: 256MiB", "id: a\nport: 80", "id: a\nkind: job"})
    void shouldHintAtAMissingMarker(String text) {
        parse(text);

        assertThat(warnings)
                .anyMatch(warning ->
                        warning.startsWith("a.yaml, line 2") && warning.endsWith("Add the line 'moorage: 1'."));
    }

    @Test
    void shouldRejectWhatNoMasterCouldRead() {
        Map.of(
                        "moorage: 1\nid: a",
                        "needs a 'kind'",
                        "moorage: 1\nkind: job",
                        "needs an 'id'",
                        "moorage: 1\nkind: cron",
                        "'job' with a 'schedule'",
                        WEB + WEB,
                        "already set on line 1",
                        WEB + "image: ${var.X}",
                        "has no value",
                        "id: g\napps: [{moorage: 1}]",
                        "a group cannot contain")
                .forEach((text, cause) -> assertThatThrownBy(() -> parse(text)).hasMessageContaining(cause));
    }

    private List<Definition> parse(String text) {
        return DefinitionFile.parse("a.yaml", text, warnings::add);
    }
}
