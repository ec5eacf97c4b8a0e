package io.moorage.workload.variables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.JsonText;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
    @Test
    void shouldFillACopyWithTheTypesOfItsFields() {
        var written = service().put("instances", "${var.N}").put("user", "${var.N}");

        assertThat(Variables.fill(written, Map.of("N", "3")))
                .isEqualTo(service().put("instances", 3).put("user", "3"));
        assertThat(written.get("instances").asText()).isEqualTo("${var.N}");
    }

    @Test
    void shouldRejectAVariableWithoutAValue() {
        assertThatThrownBy(() -> Variables.fill(service().put("image", "a:${var.TAG}"), Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("variable 'TAG' has no value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${var.N}", "$${var.N}", "a ${var.X:-${var.N}} ${var.", "3"})
    void shouldFillAnEscapedDefinitionToTheOriginal(String text) {
        var original = service().put("instances", text);
        original.putArray("args").add(text);

        assertThat(Variables.fill((ObjectNode) Variables.escape(original), Map.of("N", "3")))
                .isEqualTo(original);
    }

    private static ObjectNode service() {
        return JsonText.object().put("moorage", 1).put("kind", "service").put("id", "web");
    }
}
