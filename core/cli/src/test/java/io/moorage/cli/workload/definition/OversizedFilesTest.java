package io.moorage.cli.workload.definition;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.cli.workload.importers.DefinitionFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Reaching these limits takes too long for the quick tier. */
@Tag("system")
class OversizedFilesTest {
    static Stream<Arguments> oversized() {
        var longValue = "x".repeat(9 << 20);
        return Stream.of(
                Arguments.of(
                        Named.of("aliases", "x-a: &a " + "x".repeat(50_000) + "\nargs: [" + "*a,".repeat(1000) + "]"),
                        "aliases expand to more than 33554432 characters"),
                Arguments.of(Named.of("deep YAML", "a: " + "[".repeat(3_000_000)), "more than 64 levels"),
                Arguments.of(Named.of("deep JSON", "[".repeat(3_000_000)), "more than 64 levels"),
                Arguments.of(
                        Named.of("long YAML", "id: a\ncmd: " + longValue), "Line 2: a value is longer than 8388608"),
                Arguments.of(Named.of("long JSON", "{cmd: '" + longValue + "'}"), "a value is longer than 8388608"),
                Arguments.of(Named.of("group", "apps: []\nid: " + "g".repeat(5000)), "ID is longer than 4096"));
    }

    @ParameterizedTest
    @MethodSource("oversized")
    void shouldNameTheLimitThatAFileExceeds(String text, String limit) {
        assertThatThrownBy(() -> DefinitionFile.parse("f", text, warning -> {})).hasMessageContaining(limit);
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldLimitTheNumberOfValues() {
        assertThatThrownBy(() -> DefinitionFile.parse("f", "a: [" + "a,".repeat(4_000_000) + "]", warning -> {}))
                .hasMessageContaining("more than 4000000");
        assertThatThrownBy(() -> DefinitionFile.parse("f", "[" + "null,".repeat(15_000_000) + "]", warning -> {}))
                .hasMessageContaining("more than 15000000");
    }
}
