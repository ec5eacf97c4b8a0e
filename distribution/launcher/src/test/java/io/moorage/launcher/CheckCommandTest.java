package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When {@code ./moor check} passes. */
@Tag("slow")
class CheckCommandTest {
    private MoorFolder moor;

    @BeforeEach
    void createCheckout(@TempDir Path folder) throws IOException {
        moor = MoorFolder.checkout(folder).write(".ci/lint-exempt.txt", "core/cli/src/main/java/a/Old.java\n");
        moor.jdk("98.0.1");
    }

    /** Like the compiler, this Maven reports the warning only if the class is missing. */
    @ParameterizedTest
    @CsvSource({"Old, 0", "New, 1"})
    void shouldFailOnAWarningInEveryRunUnlessItsFileIsExempt(String name, int exitCode) throws Exception {
        moor.maven("""
                mkdir -p core/cli/target/check/classes/a && cd core/cli
                [ -f target/check/classes/a/NAME.class ] || echo "[WARNING] $PWD/src/main/java/a/NAME.java:[1,2] [UnusedVariable] x"
                touch target/check/classes/a/NAME.class""".replace("NAME", name));

        for (int run = 1; run <= 2; run++) {
            assertThat(moor.run(Map.of(), "check").exitCode()).as("run %d", run).isEqualTo(exitCode);
        }
    }

    @Test
    void shouldFailOnAUseOfADeprecatedType() throws Exception {
        moor.maven(
                "echo \"[WARNING] $PWD/core/cli/src/main/java/a/New.java:[1,2] io.moorage.api.Old in io.moorage.api has been deprecated\"");

        assertThat(moor.run(Map.of(), "check").exitCode()).isEqualTo(1);
    }

    @Test
    void shouldAnalyseInItsOwnDirectoryAndFailWithMaven() throws Exception {
        var run = moor.maven("exit 1").run(Map.of(), "check");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(moor.callsOfMaven())
                .singleElement()
                .asString()
                .contains("-Dmoorage.buildDirectory=target/check ", "-Dtest=io.moorage.architecture.")
                .doesNotContain("skipAnalysis");
    }

    @ParameterizedTest
    @CsvSource({"none, 0", "ruff check, 1", "ruff format, 1", "mypy --strict, 1"})
    void shouldFailOnAFindingInThePythonClient(String failing, int exitCode) throws Exception {
        moor.write("distribution/python/check-requirements.txt", "ruff==1\n")
                .tool("finder", "[ \"${0##*/} $1\" != '%s' ] || { echo a finding; exit 1; }".formatted(failing))
                .tool("python3", """
                        [ "$2" = venv ] || exit 0
                        mkdir -p "$4/bin"
                        for tool in pip ruff mypy; do cp "$(command -v finder)" "$4/bin/$tool"; done""");

        var run = moor.run(Map.of(), "check");

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
        assertThat(run.errors().contains("a finding")).isEqualTo(exitCode == 1);
    }

    @Test
    void shouldRejectAnArgument() throws Exception {
        var run = moor.run(Map.of(), "check", "core/cli");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("Unexpected argument 'core/cli'");
        assertThat(moor.callsOfMaven()).isEmpty();
    }
}
