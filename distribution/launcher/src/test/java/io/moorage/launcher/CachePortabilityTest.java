package io.moorage.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

        // then the two client caches and the start cache each take one JVM to record and one to write
        assertThat(Files.readAllLines(calls)).hasSize(6).allMatch(call -> call.contains(NO_MACHINE_CODE));
    }

    @ParameterizedTest
    @CsvSource({"24.0.2, false", "25.0.3, true", "26.0.1, true", "27.0.1, false"})
    void shouldNotRunMachineCodeFromACacheOnJdksThatDoNotCheckTheCpu(String version, boolean needsFlag)
            throws Exception {
        // given
        var moor = MoorFolder.archive(folder);
        moor.bundledRuntime(version);
        moor.run(NOTHING, "cache");

        for (var command : List.of("up", "master", "agent", "bench", "ps", "rm")) {
            // when
            var flags = moor.run(NOTHING, command).output();

            // then a misspelled flag in MOOR_JAVA_OPTS is still an error
            assertThat(flags)
                    .containsPattern("-XX:(AOTCache|SharedArchiveFile)=.*/(start|client|short)-")
                    .doesNotContain("IgnoreUnrecognizedVMOptions");
            assertThat(flags.contains(NO_MACHINE_CODE)).as(command).isEqualTo(needsFlag);
        }
    }
}
