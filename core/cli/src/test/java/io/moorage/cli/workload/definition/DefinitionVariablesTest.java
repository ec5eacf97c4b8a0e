package io.moorage.cli.workload.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.Terminal;
import io.moorage.cli.workload.importers.DefinitionFile;
import io.moorage.workload.variables.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefinitionVariablesTest {
    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id: a${var.N}\ninstances: ${var.N}\nrequirePorts: ${var.B:-true}\nuser: ${var.N}\nargs:\n- ${var.E:-x}",
                "{id: 'a${var.N}', instances: '${var.N}', requirePorts: '${var.B:-true}', user: '${var.N}', args: ['${var.E:-x}']}"
            })
    void shouldGiveAValueTheTypeOfItsField(String text) {
        assertThat(parse(text, Map.of("N", "3", "E", "")).toString().replace('"', '\''))
                .isEqualTo("{'id':'a3','instances':3,'requirePorts':true,'user':'3','args':['x']}");
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldKeepVariablesAsTextInTheEnvironmentOfAnyKind() {
        var json = parse("kind: engine\nid: a\nw:\n  cpus: ${var.N}\n  env:\n    V: ${var.N}", Map.of("N", "1.10"));

        assertThat(json.get("w").toString()).isEqualTo("{\"cpus\":1.10,\"env\":{\"V\":\"1.10\"}}");
    }

    @Test
    void shouldInsertAnyValueUnchangedAndOnce() {
        var pieces = List.of("${var.V}", "$${var.V}", "${var.X}", "$1", "\\", "\"", "'", "\nmem: 1", "}", "#", "null");
        for (int seed = 0; seed < 200; seed++) {
            var value = new Random(seed)
                    .ints(seed % 5, 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());

            var json = parse("id: a\ncmd: &c <${var.V}>\nuser: ${var.V}\nargs: [*c]", Map.of("V", value));

            assertThat(json).as("seed %d", seed).hasSize(4);
            assertThat(json.get("user").textValue()).isEqualTo(value);
            assertThat(json.get("cmd").textValue()).isEqualTo("<" + value + ">");
            assertThat(json.at("/args/0")).isEqualTo(json.get("cmd"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"${HOME} $$ $${HOME}", "${var} ${var:-x} ${var.}", "${var.a.b} ${var.a", "{{ var.a }}"})
    void shouldLeaveOtherTextAlone(String text) {
        assertThat(parse("id: a # ${var.X}\ncmd: '%s'".formatted(text), Map.of())
                        .get("cmd")
                        .asText())
                .isEqualTo(text);
    }

    @Test
    void shouldUnescapeAReferenceUnlessVariablesAreDisabled() {
        var text = "id: a\ncmd: $${var.A} $${var.A:-b}";

        assertThat(parse(text, Map.of("A", "1")).get("cmd").asText()).isEqualTo("${var.A} ${var.A:-b}");
        assertThat(warnings).containsExactly("f does not use the variable 'A'.");
        assertThat(DefinitionFile.parse("f", text + " ${var.B}", Optional.empty(), warnings::add)
                        .getFirst()
                        .json()
                        .get("cmd")
                        .asText())
                .isEqualTo("$${var.A} $${var.A:-b} ${var.B}");
        assertThat(warnings.getLast()).endsWith("To fill variables, pass --var or --vars.");
    }

    @Test
    void shouldNotLetAValueBecomePartOfATemplate() {
        assertThatThrownBy(() -> parse("id: a\ncmd: x\nfiles:\n  f: ${var.V}", Map.of("V", "{{secret pw}}")))
                .hasMessageStartingWith("Line 4: variable 'V' contains '{{'");
    }

    @Test
    void shouldLimitTheInsertedText() {
        var values = Map.of("V", "x".repeat(Variables.INSERTED_MAX / 2));

        assertThatThrownBy(() -> parse("id: a\ncmd: " + "${var.V}".repeat(3), values))
                .hasMessageStartingWith("Line 2: variables insert more than");
    }

    @Test
    void shouldRejectAnUnknownVariableWithItsLineAndABadFlag(@TempDir Path home) throws IOException {
        var file = Files.writeString(home.resolve("a.yaml"), "id: a\ncmd: |\n  echo $${var.TAG}\n  echo ${var.TAG}\n")
                .toString();
        var terminal = new Terminal(home, Map.of());

        var unknown = terminal.run("run", file, "--var", "TAGS=a=b");

        assertThat(unknown.exitCode()).isEqualTo(2);
        assertThat(unknown.errors()).contains("Line 4: variable 'TAG' has no value (did you mean 'TAGS'?)");
        assertThat(terminal.run("run", file, "--var", "TAG").errors()).contains("Expected NAME=VALUE.");
        assertThat(terminal.run("run", file, "--vars").errors()).contains("Line 4: variable 'TAG' has no value");
        assertThat(terminal.run("run", "--help").output()).contains("the value of ${var.NAME} in");
    }

    @Test
    void shouldReplaceAnEmptyValueOnlyIfThereIsADefault() {
        var json = parse("id: a\ncmd: <${var.E:-x}|${var.E}|${var.E:-}|${var.V:-x}>", Map.of("E", "", "V", " "));

        assertThat(json.get("cmd").asText()).isEqualTo("<x||| >");
    }

    private JsonNode parse(String text, Map<String, String> values) {
        return DefinitionFile.parse("f", text, Optional.of(values), warnings::add)
                .getFirst()
                .json();
    }
}
