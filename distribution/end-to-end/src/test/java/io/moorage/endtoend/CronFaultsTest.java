package io.moorage.endtoend;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Jepsen's Chronos test on three masters: every slot runs once and on time, through partitions. */
@Tag("root")
@Tag("full")
@Tag("faults")
class CronFaultsTest {
    @Test
    void shouldRunEverySlotOnceAndOnTime(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        DriverProcess.run(CronFaultDriver.class, home, List.of("LEADER", "STANDBY", "LEADER_FROM_STANDBYS"));
    }
}
