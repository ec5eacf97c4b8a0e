package io.moorage.agent.runtime.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a real shell, with plain files in place of the cgroups' files. */
class ShellEntryTest {
    @TempDir
    Path directory;

    @Test
    void shouldJoinEveryCgroupBeforeTheCommand() throws Exception {
        var files = List.of(directory.resolve("a"), directory.resolve("it's $(b)"));

        assertThat(run(ShellEntry.argv("cat *"), files)).isEqualTo("0\n0\nexit 0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"echo $0 $# $?; env | sort", "# comment\nno-such-program", "\nexit 7", "cat <<E\n$1\nE", " "})
    void shouldBehaveLikeAPlainShell(String command) throws Exception {
        assertThat(run(ShellEntry.argv(command), List.of(directory.resolve("a"))))
                .isEqualTo(run(List.of("/bin/sh", "-c", command), List.of()));
    }

    @Test
    void shouldNotRunTheCommandOutsideItsCgroups() throws Exception {
        var files = List.of(directory.resolve("absent/tasks"), directory.resolve("a"));

        assertThat(run(ShellEntry.argv("echo RAN"), files))
                .contains("failed to join")
                .doesNotContain("RAN")
                .endsWith("exit 126");
    }

    @Test
    void shouldKeepAPrefixThatDoesMore() {
        assertThat(ShellEntry.replacing(List.of())).isEmpty();
        assertThat(ShellEntry.replacing(EntryScript.prefix(List.of(directory), Map.of("a.b", "c"))))
                .isEmpty();
    }

    @Test
    void shouldBeFinishedOnlyInAllCgroups() {
        var script = script(List.of(Path.of("/cpu/m/container-1/tasks"), Path.of("/pids/m/container-1/tasks")));

        assertThat(ShellEntry.finished(script, List.of("1:cpu:/m/container-1", "2:pids:/")))
                .isFalse();
        assertThat(ShellEntry.finished(script, List.of("1:cpu:/m/container-1", "2:pids:/m/container-1")))
                .isTrue();
    }

    private static String script(List<Path> files) {
        return ShellEntry.replacing(EntryScript.prefix(files, Map.of())).orElseThrow();
    }

    private String run(List<String> argv, List<Path> files) throws Exception {
        var builder = new ProcessBuilder(argv).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        if (!files.isEmpty()) {
            builder.environment().put(ShellEntry.VARIABLE, script(files));
        }
        var process = builder.start();
        return new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor();
    }
}
