package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three masters stay consistent through kills, pauses, partitions and lost disks. The README lists the options. */
@Tag("root")
@Tag("full")
@Tag("faults")
class MasterFaultsTest {
    @Test
    void shouldStayConsistent(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        var faults = faults();
        var log = home.resolve("driver.log");
        try (var hosts = new CabledHosts(FaultNetwork.HOSTS.toArray(String[]::new))) {
            var command = new ArrayList<>(hosts.on(FaultNetwork.ROUTER));
            command.addAll(FaultCluster.JAVA);
            command.addAll(List.of(
                    "-cp",
                    System.getProperty("java.class.path"),
                    FaultDriver.class.getName(),
                    home.toString(),
                    hosts.namespacePrefix()));
            command.addAll(faults);
            var driver = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(driver::destroy));
            try {
                boolean ended = driver.waitFor(10 + 3L * faults.size(), TimeUnit.MINUTES);

                assertThat(ended && driver.exitValue() == 0)
                        .withFailMessage("The logs and history are in %s%n%s", home, Files.readString(log))
                        .isTrue();
                System.out.print(Files.readString(log));
            } finally {
                driver.destroy();
                driver.waitFor();
                Keepers.endBelow(home);
            }
        }
    }

    private static List<String> faults() {
        int rounds = Integer.parseInt(System.getProperty("moorage.faults.rounds", "5"));
        assertThat(rounds).as("moorage.faults.rounds").isPositive();
        var all = Stream.of(FaultDriver.Fault.values()).map(Enum::name).toList();
        var selected = List.of(
                System.getProperty("moorage.faults.only", String.join(",", all)).split(",", -1));
        assertThat(selected).as("moorage.faults.only").isSubsetOf(all);
        return Stream.generate(() -> selected)
                .limit(rounds)
                .flatMap(List::stream)
                .toList();
    }
}
