package io.moorage.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeepersTest {
    private static final int KILLED = 137;

    @TempDir
    private Path home;

    @Test
    void shouldKillAKeeper() throws Exception {
        var keeper = start(Files.createDirectories(home.resolve("agent/keeper")));
        Files.writeString(home.resolve("agent/keeper/keeper.pid"), keeper.pid() + "\n");

        Keepers.endBelow(home);

        assertThat(closeInputAndWait(keeper)).isEqualTo(KILLED);
    }

    @Test
    void shouldNotKillAProcessThatReusesTheIdOfADeadKeeper() throws Exception {
        var other = start(home);
        Files.createDirectories(home.resolve("agent/keeper"));
        Files.writeString(home.resolve("agent/keeper/keeper.pid"), other.pid() + "\n");

        Keepers.endBelow(home);

        assertThat(closeInputAndWait(other)).isZero();
    }

    private static Process start(Path directory) throws IOException {
        return new ProcessBuilder("cat").directory(directory.toFile()).start();
    }

    private static int closeInputAndWait(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        return process.waitFor();
    }
}
