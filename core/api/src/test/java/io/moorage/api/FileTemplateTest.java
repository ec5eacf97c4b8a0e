package io.moorage.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTemplateTest {
    private static String render(String text) {
        return FileTemplate.parse(text)
                .render(Map.of("A", "1", "B", "{{A}}"), Map.of("pw", Blob.utf8("{{secret pw}}$1\\")))
                .toUtf8();
    }

    @Test
    void shouldInsertValuesWithoutEvaluatingThem() {
        assertThat(render("{{A}} {{ B }} {{secret pw}}")).isEqualTo("1 {{A}} {{secret pw}}$1\\");
    }

    @Test
    void shouldUseADefaultOnlyForAMissingVariable() {
        assertThat(render("{{A:-x}},{{C:-a b}},{{C:-}}")).isEqualTo("1,a b,");
    }

    @Test
    void shouldKeepOtherBraces() {
        assertThat(render("\\{{A}} {{{A}}} ${A} {\"a\":{\"b\":1}}\r\n"))
                .isEqualTo("{{A}} {1} ${A} {\"a\":{\"b\":1}}\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{A", "{{A\n}}", "{{}}", "{{ $labels.job }}", "{{secret a b}}"})
    void shouldNameTheLineOfAnError(String text) {
        assertThatThrownBy(() -> FileTemplate.parse("{{A}}\r\n\\{{\n" + text))
                .hasMessageStartingWith("Line 3 of the template: ");
    }

    @Test
    void shouldRejectAMissingVariableAndAHugeResult() {
        assertThatThrownBy(() -> render("\n{{C}}")).hasMessage("line 2 uses the variable 'C', which is not set");
        assertThatThrownBy(() ->
                        FileTemplate.parse("{{A}}".repeat(33)).render(Map.of("A", "x".repeat(32 * 1024)), Map.of()))
                .hasMessage("it would exceed 1048576 bytes");
    }

    @Test
    void shouldParseOrRejectAnyTextAndRestoreItsEscapedForm() {
        var pieces = List.of("{", "{{", "}}", "\\", "\n", "A", " ", "secret ", ":-", "é");
        var random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            var text = random.ints(random.nextInt(10), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());

            assertThat(render(text.replace("{{", "\\{{"))).isEqualTo(text);
            try {
                assertThat(FileTemplate.parse(text).parts()).isNotEmpty();
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).hasMessageStartingWith("Line ");
            }
        }
    }
}
