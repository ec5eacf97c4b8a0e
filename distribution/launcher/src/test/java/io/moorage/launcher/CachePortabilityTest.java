package io.moorage.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cache must hold no machine code, because it may be used on another CPU. */
class CachePortabilityTest {
    private static final Map<String, String> NOTHING = Map.of();
    private static final String NO_MACHINE_CODE = "-XX:-AOTAdapterCaching";

    @TempDir
    private Path folder;

    @Test
    void shouldCreateEveryCacheWithoutMachineCode() throws Exception {
        // given a Java that logs each call
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        var java = moor.root().resolve("runtime/bin/java");
        Files.writeString(java, Files.readString(java).replace("echo java", "echo \"$*\" >>\"$CALLS\"; echo java"));
        var calls = folder.resolve("calls");

        // when
        moor.run(Map.of("CALLS", calls.toString()), "cache");

        // then the client and the start cache each take one JVM to record and one to write
        assertThat(Files.readAllLines(calls)).hasSize(4).allMatch(call -> call.contains(NO_MACHINE_CODE));
    }

    @Test
    void shouldNotRunMachineCodeFromACacheAndSpareOlderJdksTheFlag() throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        var jdk24 = Map.of("MOOR_JAVA_HOME", moor.jdk("24.0.2").toString());
        var jdk25 = Map.of("MOOR_JAVA_HOME", moor.jdk("25.0.3").toString());
        moor.run(jdk24, "cache");
        moor.run(jdk25, "cache");

        // then
        for (var command : List.of("up", "master", "agent", "bench", "ps")) {
            assertThat(moor.run(jdk25, command).output()).contains("-XX:AOTCache=", NO_MACHINE_CODE);
            assertThat(moor.run(jdk24, command).output()).doesNotContain("AOT");
        }
    }

    @Test
    void shouldLetARealJvmIgnoreTheFlagButNotAMisspelledOneOfTheUser() throws Exception {
        // given the launcher's flags, as a JDK without that flag would see them
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime("25.0.3");
        moor.run(NOTHING, "cache");
        var run = moor.run(Map.of("MOOR_JAVA_OPTS", "-XX:+MisspelledFlag"), "master");
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        run.output()
                .lines()
                .filter(flag -> flag.matches("-XX:.(Unlock|Ignore|AOTAdapter|Misspelled).*"))
                .forEach(flag -> command.add(flag.replace(NO_MACHINE_CODE, "-XX:-RemovedFlag")));
        command.add("-version");

        // when
        var jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

        // then
        assertThat(command).contains("-XX:-RemovedFlag");
        assertThat(output).contains("Unrecognized VM option 'MisspelledFlag'").doesNotContain("RemovedFlag");
        assertThat(jvm.waitFor()).isEqualTo(1);
    }
}
