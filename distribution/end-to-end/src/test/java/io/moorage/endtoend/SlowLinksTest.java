package io.moorage.endtoend;

import static io.moorage.endtoend.FaultNetwork.AGENT;
import static io.moorage.endtoend.FaultNetwork.MASTERS;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.endtoend.RegisterOperation.Kind;
import io.moorage.testing.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * With 100 ms of delay and 2% loss in each direction between all masters and the agent, the leader, the agent's connection
 * and the tasks stay. Reads and writes through every master are linearizable, also across partitions and
 * after the pause of a standby that holds abandoned writes.
 */
@Tag("root")
@Tag("wirefilter")
@Tag("porcupine")
@Tag("gate")
@Tag("faults")
class SlowLinksTest {
    @Test
    void shouldStayStableAndLinearizable(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        Porcupine.build(home); // the driver's namespace has no route to a module proxy
        // The links are slow for longer than a silent agent would be kept.
        long kept = FaultCluster.SHORT_AGENT_TIMEOUT.toSeconds();
        long seconds = Long.getLong(
                "moorage.faults.slowSeconds", Boolean.getBoolean("moorage.test.full") ? 2 * kept : kept + 5);
        DriverProcess.run(Driver.class, home, List.of(Long.toString(seconds)));
    }

    static final class Driver {
        private static final int DELAY_MILLIS = 100;
        private static final int LOSS_PERCENT = 2;

        private final FaultNetwork network;
        private final FaultCluster cluster;
        private final FaultClient client;
        private final RegisterLoad load;
        private final History taskHistory = new History();
        private final RecordedTasks tasks;

        private Driver(Path home, String namespacePrefix) throws Exception {
            network = new FaultNetwork(namespacePrefix);
            cluster = new FaultCluster(home, network);
            cluster.shortenAgentTimeout();
            client = cluster.start();
            load = new RegisterLoad(client);
            tasks = new RecordedTasks(home, client, taskHistory);
        }

        /** Takes a directory, the prefix of the namespaces, and the seconds before the first partition. */
        public static void main(String[] arguments) throws Exception {
            DriverProcess.cleanUpOnExit();
            var home = Path.of(arguments[0]);
            var driver = new Driver(home, arguments[1]);
            driver.slowDown(Duration.ofSeconds(Long.parseLong(arguments[2])));
            driver.partition();
            driver.pauseStandby();
            driver.check(new Porcupine(home));
            System.exit(0);
        }

        private void slowDown(Duration duration) throws Exception {
            tasks.runApp(client.leader(MASTERS));
            client.awaitWholeGrid();
            load.start();
            load.awaitService(MASTERS);
            int leader = client.leader(MASTERS);
            long term = client.term(leader);
            var connectionChanges = connectionChanges();
            log("Fast links");

            SlowLinks.start(DELAY_MILLIS, LOSS_PERCENT);
            var end = Instant.now().plus(duration);
            int copyReads = load.copyReads();
            var standbys = FaultNetwork.others(leader);
            assertSlow(leader, standbys.getFirst());
            assertSlow(leader, standbys.getLast());
            assertSlow(standbys.getFirst(), standbys.getLast());
            assertSlow(AGENT, leader);
            Fault.LINKS_SLOW.record();
            tasks.runApp(standbys.getFirst());
            while (Instant.now().isBefore(end)) {
                load.awaitService(MASTERS);
            }

            log("Slow links");
            assertThat(client.term(leader)).as("the term").isEqualTo(term);
            assertThat(connectionChanges()).isEqualTo(connectionChanges);
            assertThat(load.copyReads()).as("reads from a standby's copy").isGreaterThan(copyReads);
        }

        private List<String> connectionChanges() {
            return cluster.masterLines("is now the leader|left the grid|Agent .* (disconnected|unreachable)");
        }

        private void assertSlow(int from, int to) throws Exception {
            var link = SlowLinks.measure(network, from, to);
            System.out.printf("From host %d to %d: %s%n", from, to, link);
            assertThat(link.roundTripMillisMin()).isBetween(2 * DELAY_MILLIS - 5.0, 2 * DELAY_MILLIS + 20.0);
            // A round trip loses 4%. Chance leaves this range less than once in 100,000 measurements.
            assertThat(link.lossPercent()).isBetween(0.6, 9.0);
        }

        private void partition() throws Exception {
            isolateAndHeal(client.leader(MASTERS));
            log("Isolated leader");

            int leader = client.leader(MASTERS);
            long term = client.term(leader);
            isolateAndHeal(FaultNetwork.others(leader).getFirst());
            log("Isolated standby");
            assertThat(client.term(leader)).as("the term").isEqualTo(term);
        }

        private void pauseStandby() throws Exception {
            int standby = FaultNetwork.others(client.leader(MASTERS)).getFirst();
            try (var first = client.connect(standby);
                    var second = client.connect(standby)) {
                cluster.master(standby).signal("STOP");
                load.abandonWrite(first, standby, RegisterLoad.Register.WEIGHT);
                load.abandonWrite(second, standby, RegisterLoad.Register.LABEL);
                load.awaitService(FaultNetwork.others(standby));
                cluster.master(standby).signal("CONT");
                load.awaitService(MASTERS);
            }
            log("Paused standby");
        }

        private void isolateAndHeal(int master) throws Exception {
            network.isolate(master);
            var majority = FaultNetwork.others(master);
            load.awaitService(majority);
            tasks.runApp(client.leader(majority));
            assertThat(client.send(master, "GET", "/moorage/v1/weights", "").status())
                    .as("a read of the isolated master")
                    .isEqualTo(503);
            network.heal();
            load.awaitService(MASTERS);
        }

        private void check(Porcupine porcupine) throws Exception {
            load.stop();
            tasks.finish();
            assertThat(HistoryChecker.check(taskHistory.events())).isEmpty();
            assertThat(cluster.masterLines(" ERROR ")).isEmpty();
            var history = new ArrayList<>(load.history());
            assertThat(history).anyMatch(operation -> operation.kind() == Kind.UNKNOWN_WRITE);
            assertThat(porcupine.isLinearizable("history", history))
                    .as("the history is linearizable; see history.html")
                    .isTrue();

            // The unknown writes of a real history must not excuse everything.
            var old = history.stream()
                    .filter(operation -> operation.kind() == Kind.WRITE)
                    .findFirst()
                    .orElseThrow();
            history.add(new RegisterOperation(old.register(), Kind.READ, 0, load.now(), load.now(), old.value()));
            assertThat(porcupine.isLinearizable("falsified", history))
                    .as("the history is linearizable with a stale read added")
                    .isFalse();
        }

        private void log(String phase) {
            System.out.printf(
                    "%s %s; so far %s, %d reads from a copy, failures %s%n",
                    Instant.now(),
                    phase,
                    load.history().stream().collect(groupingBy(RegisterOperation::kind, counting())),
                    load.copyReads(),
                    load.failures().stream().collect(groupingBy(FaultClient.Response::body, counting())));
        }
    }
}
