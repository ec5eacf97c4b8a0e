package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs a {@link Soak}. The README lists the options. */
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
@Tag("pebble")
@Tag("restic")
@Tag("uv")
@Tag("full")
@Tag("soak")
class SoakTest {
    private Soak soak;

    @AfterEach
    void stop() throws Exception {
        soak.stop();
    }

    @Test
    void shouldLoseNothingRepeatNothingAndLevelOff(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        var length = Duration.ofMinutes(Integer.getInteger("moorage.soak.minutes", 60));
        var faults = faults();
        var sparing = faults.stream().filter(SoakFault::sparesWatchedProcesses).toList();
        soak = new Soak(directory);
        soak.start();

        if (sparing.isEmpty()) {
            soak.injectFaults(faults, length);
        } else {
            soak.injectFaults(faults, length.multipliedBy(2).dividedBy(5));
            assertThat(soak.findGrowth(sparing, length.multipliedBy(3).dividedBy(5)))
                    .as("measures that keep growing")
                    .isEmpty();
        }
        soak.verifyAtEnd();
    }

    private static List<SoakFault> faults() {
        var only = System.getProperty("moorage.soak.only");
        return only == null
                ? List.of(SoakFault.values())
                : Stream.of(only.split(",", -1)).map(SoakFault::valueOf).toList();
    }
}
