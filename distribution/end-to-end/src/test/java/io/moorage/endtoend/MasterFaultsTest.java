package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Fault;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three masters stay consistent through kills, pauses, partitions and lost disks. The README lists the options. */
@Tag("root")
@Tag("system")
@Tag("faults")
class MasterFaultsTest {
    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // DriverProcess has a limit that depends on the number of faults.
    void shouldStayConsistent(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        DriverProcess.run(
                FaultDriver.class,
                home,
                Boolean.getBoolean("moorage.test.full")
                        ? rounds()
                        : FaultDriver.COMMON.stream().map(Fault::name).toList());
    }

    private static List<String> rounds() {
        int rounds = Integer.parseInt(System.getProperty("moorage.faults.rounds", "5"));
        assertThat(rounds).as("moorage.faults.rounds").isPositive();
        var all = Stream.concat(FaultDriver.COMMON.stream(), FaultDriver.RARE.stream())
                .map(Fault::name)
                .toList();
        var selected = List.of(
                System.getProperty("moorage.faults.only", String.join(",", all)).split(",", -1));
        assertThat(selected).as("moorage.faults.only").isSubsetOf(all);
        return Stream.generate(() -> selected)
                .limit(rounds)
                .flatMap(List::stream)
                .toList();
    }
}
