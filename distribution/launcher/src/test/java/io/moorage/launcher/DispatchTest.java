package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code moor} finds and selects its scripts. */
class DispatchTest {
    private static final Map<String, String> NOTHING = Map.of();

    @TempDir
    private Path folder;

    @Test
    void shouldFindItsScriptsThroughTheLinksOfTheDebianPackage() throws Exception {
        // given
        var moor = MoorFolder.archive(folder.resolve("with spaces"));
        moor.bundledRuntime("25.0.3");
        Files.createSymbolicLink(folder.resolve("current"), moor.root());
        var link = Files.createDirectory(folder.resolve("bin")).resolve("moor");
        Files.createSymbolicLink(link, Path.of("../current/moor"));

        // when
        var run = moor.run(link, NOTHING, "master");

        // then
        assertThat(run.errors()).isEmpty();
        assertThat(run.output()).endsWith(moor.root().toRealPath() + "/moor.jar\nmaster\n");
    }

    @ParameterizedTest
    @CsvSource({
        "ps,     LC_ALL,  C,           C.UTF-8 C",
        "agent,  LANG,    '',          C.UTF-8",
        "master, LC_TIME, xx_XX.UTF-8, C.UTF-8",
        "ps,     LANG,    C.UTF-8,     ''"
    })
    void shouldGiveJavaAUtf8LocaleOnlyIfItWouldHaveAscii(String command, String name, String value, String expected)
            throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.write("runtime/bin/java", "#!/bin/sh\necho $LC_ALL $MOOR_CALLER_LC_ALL\n");
        var environment = new HashMap<>(Map.of("LC_ALL", "", "LC_CTYPE", "", "LANG", "C.UTF-8"));
        environment.put(name, value);

        // when
        var run = moor.run(environment, command);

        // then
        assertThat(run.output().strip()).isEqualTo(expected);
    }

    @Test
    void shouldExplainThatACopyOfTheLauncherLacksItsScripts() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        var copy = folder.resolve("moor");
        Files.copy(moor.root().resolve("moor"), copy, StandardCopyOption.COPY_ATTRIBUTES);

        // when
        var run = moor.run(copy, NOTHING, "ps");

        // then
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("Cannot find the launcher's scripts.", "symbolic link");
    }

    @Test
    void shouldRunAClientCommandWithoutTheScriptsOfOtherCommands() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache", "client");
        for (var name : List.of("cache-create", "help", "java-install", "plugins", "server", "system")) {
            moor.delete("libexec/" + name + ".sh");
        }

        // when
        var run = moor.run(NOTHING, "ps");

        // then
        assertThat(run.errors()).isEmpty();
        assertThat(run.output()).endsWith("io.moorage.cli.ShortPath\nps\n");
    }

    @Test
    void shouldPassCheckToItsScript() throws Exception {
        // given
        var moor = MoorFolder.checkout(folder).write("distribution/launcher/scripts/check.sh", """
                check_usage() { echo usage; }
                run_checks() { printf '%s\\n' "$@"; return 3; }
                """);

        // when
        var run = moor.run(NOTHING, "check", "a b", "c");

        // then
        assertThat(run.output()).isEqualTo("a b\nc\n");
        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(moor.run(NOTHING, "help", "check").output()).isEqualTo("usage\n");
        assertThat(moor.run(NOTHING, "check", "--help").output()).isEqualTo("usage\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"build", "check", "dist", "format", "test", "help test", "check --help"})
    void shouldRejectCheckoutCommandsInAnArchive(String line) throws Exception {
        // when
        var run = MoorFolder.archive(folder).run(NOTHING, line.split(" "));

        // then
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.errors()).contains("works in a source checkout only");
    }
}
