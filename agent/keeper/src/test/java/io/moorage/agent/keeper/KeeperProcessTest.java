package io.moorage.agent.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("system")
class KeeperProcessTest {
    @TempDir
    private Path dir;

    @Test
    void shouldKeepMachineCodeOutOfItsCacheOnEveryJdk() throws Exception {
        try (var keeper = new RunningKeeper(dir)) {
            // when
            var command = Files.readString(Path.of("/proc/" + keeper.process.pid(), "cmdline"));

            // then
            assertThat(command.split("\0", -1))
                    .containsSubsequence(
                            "-XX:+UnlockDiagnosticVMOptions",
                            "-XX:+IgnoreUnrecognizedVMOptions",
                            "-XX:-AOTAdapterCaching");
        }
    }
}
