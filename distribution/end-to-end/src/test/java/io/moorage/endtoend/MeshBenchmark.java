package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the mesh with WireGuard that is configured by hand between the same hosts. No delay hides their cost. It asserts no speed. */
@Tag("root")
@Tag("wireguard")
@Timeout(600)
class MeshBenchmark {
    private static final int ROUNDS = 25;

    @Test
    void shouldCarryTrafficOnEveryPath(@TempDir Path directory) throws Exception {
        var sites = new ThreeSites(directory);
        var cluster = new MeshCluster(sites);
        try {
            // given
            sites.connect();
            cluster.start();
            connectByHand(sites);
            for (var host : List.of(sites.office, sites.cloudB)) {
                host.start("iperf", "iperf3 --server --forceflush");
                host.await("cat iperf.log", "listening");
            }

            // when
            var office = cluster.address(sites.office);
            var byHand = new ArrayList<Double>();
            var direct = new ArrayList<Double>();
            var relayed = new ArrayList<Double>();
            for (int round = 0; round < ROUNDS; round++) {
                for (boolean inMesh : List.of(round % 2 == 0, round % 2 != 0)) {
                    (inMesh ? direct : byHand).add(megabits(sites.cloudA, inMesh ? office : "10.99.0.1"));
                }
            }
            for (int round = 0; round < 3; round++) {
                relayed.add(megabits(sites.cloudA, cluster.address(sites.cloudB)));
            }

            // then
            System.out.printf("Mbit/s by hand %s, direct %s, relayed %s%n", byHand, direct, relayed);
            System.out.printf(
                    "Medians: by hand %.0f, direct %.0f, relayed %.0f%n",
                    median(byHand), median(direct), median(relayed));
            assertThat(List.of(byHand, direct, relayed)).allMatch(speeds -> median(speeds) > 0);
        } finally {
            cluster.stop();
            sites.remove();
        }
    }

    /** Linux shares the CPUs by session, so wireguard-go gets its own, as it does in the mesh. */
    private static void connectByHand(ThreeSites sites) throws IOException {
        var script = """
                name=byhand%d-$1
                ip link add $name type wireguard 2>/dev/null || setsid --wait wireguard-go $name
                wg set $name listen-port 51820 private-key key peer "$(wg pubkey <../$2/key)" allowed-ips 10.99.0.0/24 $3
                ip address add 10.99.0.$1/24 dev $name
                ip link set $name mtu 1420 up""".formatted(ProcessHandle.current().pid());
        sites.forward(sites.office, "udp dport 51820");
        sites.office.output("umask 077; wg genkey >key; wg genkey >../cloud-a/key; set -- 1 cloud-a ''\n" + script);
        sites.cloudA.output("set -- 2 office 'endpoint %s:51820'\n".formatted(ThreeSites.OFFICE_ADDRESS) + script);
    }

    /** The server reopens its port after each client. */
    private static double megabits(TestHost client, String server) {
        var result = Json.read(client.output("sleep 0.5; iperf3 --json --time 2 --client " + server));
        return Math.rint(result.requiredAt("/end/sum_received/bits_per_second").asDouble() / 1e6);
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
