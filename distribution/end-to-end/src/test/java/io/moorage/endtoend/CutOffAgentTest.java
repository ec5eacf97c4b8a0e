package io.moorage.endtoend;

import static io.moorage.endtoend.FaultNetwork.AGENTS;
import static io.moorage.endtoend.FaultNetwork.MASTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Agents lose their leader, in a cluster of three masters and two agents with TLS on five hosts. After {@link UnreachableLeader}, a
 * service's only instance outlasts a pause of its agent and an outage of the masters, and never runs twice when its agent is cut off.
 */
@Tag("root")
@Tag("gate")
@Tag("faults")
class CutOffAgentTest {
    @Test
    void shouldKeepTasksUnlessOnlyTheirAgentIsCutOff(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
            throws Exception {
        DriverProcess.run(Driver.class, home, List.of());
    }

    static final class Driver {
        private final Path home;
        private final FaultNetwork network;
        private final FaultCluster cluster;
        private final FaultClient client;

        private Driver(Path home, String namespacePrefix) throws Exception {
            this.home = home;
            network = new FaultNetwork(namespacePrefix);
            cluster = new FaultCluster(home, network);
            cluster.shortenAgentTimeout();
            client = cluster.start();
            cluster.startAgent(AGENTS.getLast());
        }

        /** Takes a directory and the prefix of the namespaces. */
        public static void main(String[] arguments) throws Exception {
            DriverProcess.cleanUpOnExit();
            var driver = new Driver(Path.of(arguments[0]), arguments[1]);
            new UnreachableLeader(driver.network, driver.cluster, driver.client).run();
            int agent = driver.startInstance();
            driver.pause(agent);
            driver.killMasters();
            driver.cutOff(agent);
            System.exit(0);
        }

        /** Returns the host of the instance. */
        private int startInstance() throws IOException {
            Files.writeString(home.resolve("worker.yaml"), """
                    moorage: 1
                    kind: service
                    id: worker
                    user: root
                    command: |
                      cd %s
                      echo $MOORAGE_HOST_IP >>starts
                      exec 9>lock
                      flock -n 9 || touch twice
                      while sleep 1; do echo >>seconds; done
                    """.formatted(home));
            cluster.awaitMoor("run ~/worker.yaml");
            letItWork(5);
            var address = lines("starts").getFirst();
            return AGENTS.stream()
                    .filter(host -> CabledHosts.address(host).equals(address))
                    .findFirst()
                    .orElseThrow();
        }

        private void pause(int agent) throws Exception {
            cluster.agent(agent).signal("STOP");
            Fault.AGENT_PAUSED.record();
            letItWork(10);
            cluster.agent(agent).signal("CONT");

            awaitBothAgents();
            letItWork(5);
            assertThat(lines("starts")).hasSize(1);
        }

        private void killMasters() throws IOException {
            MASTERS.forEach(master -> cluster.master(master).killHard());
            letItWork(FaultCluster.SHORT_AGENT_TIMEOUT.toSeconds() + 7);
            for (int master : MASTERS) {
                cluster.restart(master);
            }

            awaitBothAgents();
            letItWork(5);
            assertThat(lines("starts")).hasSize(1);
        }

        private void cutOff(int agent) throws Exception {
            network.drop(List.of(agent), MASTERS);
            network.drop(MASTERS, List.of(agent));
            Fault.AGENT_PARTITIONED.record();

            Outages.AWAIT_LONG.until(
                    "the replacement starts", () -> lines("starts").size() == 2);
            letItWork(2);
            assertThat(home.resolve("twice")).doesNotExist();
            assertThat(cluster.agent(agent).output())
                    .contains("cut off from the leader, and other agents have a leader");

            network.heal();

            awaitBothAgents();
            letItWork(3);
            assertThat(lines("starts")).hasSize(2).doesNotHaveDuplicates();
        }

        private void awaitBothAgents() {
            FaultCluster.await(
                    "both agents are connected",
                    () -> client.get(client.leader(MASTERS), "/moorage/v1/agents")
                            .filter(agents ->
                                    agents.findValuesAsText("connected").equals(List.of("true", "true")))
                            .isPresent());
        }

        private void letItWork(long seconds) throws IOException {
            long until = lines("seconds").size() + seconds;
            Outages.AWAIT_LONG.until(
                    "the instance works for %d s".formatted(seconds),
                    () -> lines("seconds").size() >= until);
        }

        private List<String> lines(String file) throws IOException {
            return Files.exists(home.resolve(file)) ? Files.readAllLines(home.resolve(file)) : List.of();
        }
    }
}
