package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that {@link ManualExamplesTest} can fail. */
class GuideFormatTest {
    @ParameterizedTest
    @CsvSource({
        "web.4d5515ac on 31007 after 900 ms, web.00c1e2f3   on 31950 after 2.5 s, true",
        "a;...;d, a;b;c;d, true",
        "...;a;..., a, true",
        "a ..., a b c, true",
        "a ..., a b;c, false",
        "a;d, a;b;d, false",
        "a, a;b, false",
        "a;...;b, b;a, false",
        "...;healthy, unhealthy, false",
        "2 of 2 running, 1 of 2 running, false",
        "port 8080, port 8000, false"
    })
    void shouldIgnoreOnlyOmittedLinesAndVaryingValues(String shown, String output, boolean matches) {
        assertThat(Guide.matches(List.of(shown.split(";", -1)), output.replace(';', '\n')))
                .isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({"moor 0, Done, 0", "moor 1; moor 0, Done, 1", "moor 1, moor: Failed, 0", "moor 0, moor: Failed, 1"})
    void shouldExpectAFailureExactlyWhereAnErrorIsShown(String commands, String shown, int code, @TempDir Path home)
            throws Exception {
        var guide = new Guide(List.of(
                new Tutorial.Type("moor() { return $1; }\n", List.of()),
                new Tutorial.Type(commands + "\n", List.of(shown))));

        var run = UnpackedArchive.execute(Map.of("HOME", home.toString()), home, "bash", "-c", guide.script());

        assertThat(run.exitCode()).isEqualTo(code);
    }
}
