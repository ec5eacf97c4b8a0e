package io.moorage.endtoend;

import io.moorage.testing.Fault;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Injects each fault once that the short form of {@link MasterFaultsTest} leaves out, with the same checks. */
@Tag("root")
@Tag("gate")
class RareMasterFaultsTest {
    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // DriverProcess has a limit that depends on the number of faults.
    void shouldStayConsistent(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        DriverProcess.run(
                FaultDriver.class,
                home,
                FaultDriver.RARE.stream().map(Fault::name).toList());
    }
}
