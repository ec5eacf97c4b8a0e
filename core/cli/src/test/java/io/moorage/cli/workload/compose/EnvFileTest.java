package io.moorage.cli.workload.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.moorage.codec.text.InvalidTextException;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvFileTest {
    private static final Interpolation OUTER = new Interpolation(
            name -> Optional.ofNullable(Map.of("SET", "s", "EMPTY", "").get(name)), name -> {});

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            export A = b c # note                  | b c
            A: b#c                                 | b#c
            A="b # \\"c\\" \\$SET" # note          | b # "c" $SET
            A='$SET \\t'                           | $SET \\t
            A=$SET.${FIRST}$$SET $1                | s.1$SET $1
            A=${EMPTY:-a}${EMPTY-b}${NONE-${SET}}  | as
            A=${EMPTY:+a}${EMPTY+b}${EMPTY?c}      | b
            """)
    void shouldRead(String line, String value) {
        assertThat(EnvFile.parse("# note\nFIRST=1\n\n" + line, false, OUTER)).containsEntry("A", value);
    }

    @Test
    void shouldNameTheLineOfAnErrorButNoValue() {
        assertThatThrownBy(() -> EnvFile.parse("A='1\n2'\nB=\"sesame\n", false, OUTER))
                .hasMessageStartingWith("Line 3:")
                .hasMessageNotContaining("sesame");
    }

    @Test
    void shouldReadBackAnyEscapedValueAndNeverCrash() {
        var alphabet = "A1 \n\\\"'${}:-?#=";
        for (int seed = 0; seed < 2000; seed++) {
            var text = new Random(seed)
                    .ints(seed % 16, 0, alphabet.length())
                    .mapToObj(i -> alphabet.substring(i, i + 1))
                    .collect(Collectors.joining());

            assertThat(EnvFile.parse("A=\"" + text.replaceAll("[\\\\\"$]", "\\\\$0") + "\"", false, OUTER))
                    .as("seed %d", seed)
                    .isEqualTo(Map.of("A", text));
            assertThat(Optional.ofNullable(catchThrowable(() -> EnvFile.parse("A=" + text, false, OUTER))).stream())
                    .as("seed %d", seed)
                    .allMatch(InvalidTextException.class::isInstance);
        }
    }
}
