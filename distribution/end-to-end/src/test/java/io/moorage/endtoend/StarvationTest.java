package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three masters with 0.16 cores each and pauses of up to 5 s keep their leader and their grid, and log no error. */
@Tag("root")
@Tag("gate")
@Tag("faults")
class StarvationTest {
    @Test
    void shouldBeSlowButStable(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        // The driver's network namespace has a /sys without cgroups.
        var cgroups =
                "/proc/%d/root/sys/fs/cgroup".formatted(ProcessHandle.current().pid());
        DriverProcess.run(Driver.class, home, List.of(cgroups, Boolean.getBoolean("moorage.test.full") ? "2" : "1"));
    }

    static final class Driver {
        private static final List<Integer> MASTERS = FaultNetwork.MASTERS;
        private static final double CORES = 0.16;

        private final FaultNetwork network;
        private final FaultCluster cluster;
        private final FaultClient client;
        private int writes;

        private Driver(Path home, String namespacePrefix) throws Exception {
            network = new FaultNetwork(namespacePrefix);
            cluster = new FaultCluster(home, network);
            client = cluster.start();
        }

        /** Takes a directory, the prefix of the namespaces, the mount point of the cgroups, and the rounds of long pauses. */
        public static void main(String[] arguments) throws Exception {
            DriverProcess.cleanUpOnExit();
            var driver = new Driver(Path.of(arguments[0]), arguments[1]);
            driver.starve(Path.of(arguments[2]), Integer.parseInt(arguments[3]));
            driver.partition();
            driver.loseTheQuorum();
            assertThat(driver.cluster.masterLines(" ERROR ")).isEmpty();
            assertThat(driver.cluster.masterLines("Stopped plugin")).isEmpty();
            System.exit(0);
        }

        @SuppressWarnings("try") // the quotas apply while they are open
        private void starve(Path cgroups, int rounds) throws Exception {
            client.awaitWholeGrid();
            int elections = cluster.masterLines("is now the leader").size();
            int splits = cluster.masterLines("left the grid").size();
            try (var first = new CpuQuota(cgroups, cluster.master(0).pid(), CORES);
                    var second = new CpuQuota(cgroups, cluster.master(1).pid(), CORES);
                    var third = new CpuQuota(cgroups, cluster.master(2).pid(), CORES)) {
                for (int round = 0; round <= rounds; round++) {
                    int leader = client.leader(MASTERS);
                    for (var paused : List.of(List.of(leader), FaultNetwork.others(leader), MASTERS)) {
                        pause(paused, Duration.ofSeconds(round == 0 ? 2 : 5));
                        write();
                    }
                }
            }
            Fault.MASTERS_STARVED.record();
            // Nothing predicts the first pause of a leader.
            assertThat(cluster.masterLines("is now the leader")).hasSizeLessThanOrEqualTo(elections + 1);
            assertThat(cluster.masterLines("left the grid")).hasSize(splits);
        }

        private void pause(List<Integer> masters, Duration duration) throws Exception {
            for (int master : masters) {
                cluster.master(master).signal("STOP");
            }
            Thread.sleep(duration); // the fault itself
            for (int master : masters) {
                cluster.master(master).signal("CONT");
            }
        }

        private void write() {
            var app = "{\"cmd\": \"true\", \"instances\": 0, \"labels\": {\"write\": \"%d\"}}".formatted(++writes);
            for (int master : MASTERS) {
                FaultCluster.await(
                        "master " + master + " accepts a write",
                        () -> client.send(master, "PUT", "/v2/apps/starved?force=true", app)
                                .ok());
            }
        }

        /** The extended timeouts delay the replacement of a silent leader, but do not prevent it. */
        private void partition() throws Exception {
            int isolated = client.leader(MASTERS);
            network.isolate(isolated);
            client.leader(FaultNetwork.others(isolated));
            network.heal();
            write();
        }

        /** The extended timeouts must not delay the election after a crash, and the last master still has metrics. */
        private void loseTheQuorum() throws Exception {
            int crashed = client.leader(MASTERS);
            cluster.master(crashed).killHard();
            int stopped = client.leader(FaultNetwork.others(crashed));
            assertThat(cluster.masterLines("Started an election"))
                    .anyMatch(line -> line.contains("closed its connection"));

            int last = FaultNetwork.others(crashed).stream()
                    .filter(master -> master != stopped)
                    .findFirst()
                    .orElseThrow();
            cluster.master(last).signal("STOP"); // so that it cannot take over
            cluster.master(stopped).stop();
            cluster.master(last).signal("CONT");
            FaultCluster.await(
                    "a standby without a copy serves metrics",
                    () -> client.send(last, "GET", "/metrics/prometheus", "")
                            .body()
                            .contains("\nmoorage_standby_current 0"));
        }
    }
}
