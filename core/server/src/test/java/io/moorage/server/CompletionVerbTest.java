package io.moorage.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the completion script in a real bash. */
class CompletionVerbTest {
    /** Calls the registered function as bash does for a tab at the end of the line. */
    private static final String PRESS_TAB = """
            source "$1"
            COMP_LINE=$2
            read -ra COMP_WORDS <<<"$COMP_LINE"
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            registered=$(complete -p moor)
            registered=${registered#*-F }
            "${registered%% *}" 2>/dev/null
            printf '%s\\n' "${COMPREPLY[@]}"
            """;

    @TempDir
    private static Path home;

    @BeforeAll
    static void writeScripts() throws IOException {
        var terminal = new Terminal(home, Map.of());
        Files.writeString(
                home.resolve("release"), terminal.run("completion", "bash").output());
        Files.writeString(
                home.resolve("checkout"),
                terminal.run("completion", "--checkout", "bash").output());
        Files.writeString(home.resolve("web.yaml"), "");
    }

    @ParameterizedTest
    @CsvSource({
        "moor desc, describe",
        "moor mark-gone --ma, --master",
        "moor ps -o j, json",
        "moor init cr, cron",
        "moor run we, web.yaml",
        "moor batch ru, run",
        "moor batch run --cp, --cpus",
        "moor help rollb, rollback",
        "moor classpath sp, spark",
        // An argument may be the name of another command.
        "moor cluster init --cl, --cluster-secret",
        "moor logs master --ta, --tail"
    })
    void shouldComplete(String line, String expected) throws Exception {
        assertThat(complete("release", line)).containsExactly(expected);
    }

    @Test
    void shouldCompleteCheckoutCommandsOnlyInACheckout() throws Exception {
        assertThat(complete("checkout", "moor test --fu")).containsExactly("--full");
        assertThat(complete("checkout", "moor form")).containsExactly("format");
        assertThat(complete("checkout", "moor chec")).containsExactly("check");
        assertThat(complete("release", "moor form")).isEmpty();
    }

    @Test
    void shouldBeAutoloadableInZshAndLeaveItsAliasesAlone() {
        assertThat(new Terminal(home, Map.of()).run("completion", "zsh").output())
                .startsWith("#compdef moor\n")
                .contains("bashcompinit")
                .doesNotContain("setopt COMPLETE_ALIASES", "alias compopt");
    }

    @Test
    void shouldRejectAnotherShell() {
        // when
        var result = new Terminal(home, Map.of()).run("completion", "fish");

        // then
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.errors()).contains("bash", "zsh", "fish");
    }

    private static List<String> complete(String script, String line) throws Exception {
        var bash = new ProcessBuilder("bash", "-c", PRESS_TAB, "bash", "./" + script, line)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(bash.getInputStream().readAllBytes(), UTF_8);
        assertThat(bash.waitFor()).as(output).isZero();
        return output.strip().lines().toList();
    }
}
