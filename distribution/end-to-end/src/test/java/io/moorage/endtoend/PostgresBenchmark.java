package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares a team's database with the same programs configured by hand, through one client. It asserts no speed. */
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("patroni")
@Tag("restic")
@Timeout(900)
class PostgresBenchmark {
    private static final Path SCRIPTS = Path.of("src/test/resources/postgres-benchmark");
    private static final int SWITCHOVERS = 3;

    private MultiHostCluster cluster;

    /** A database. Its roles are those of the primary, the synchronous standby and the other standby. */
    private record Side(String name, List<String> roles, Callable<JsonNode> members, Consumer<TestHost> switchover) {}

    @Test
    void shouldResumeWritesInBothDatabases(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory, 4);
        var withoutAgents = List.of(
                cluster.masters().get(1),
                cluster.masters().get(2),
                cluster.spareHosts().getLast());
        try {
            // given
            cluster.addPolicy("protect_services", "{}");
            cluster.startWithOneMaster("--archive " + directory.resolve("store"));
            var sides = List.of(startByHand(withoutAgents, directory.resolve("by-hand")), startMoorage());
            sides.forEach(this::awaitPrimary);
            startClient(withoutAgents);
            sides.forEach(this::awaitCommit);

            // when, then
            sides.forEach(this::measureSwitchovers);
            measureRates();
            for (var side : sides) {
                var primary = awaitPrimary(side);
                awaitCommit(side);
                double began = now();
                cluster.isolate(primary);
                cluster.signalAll(primary, "KILL");
                print(
                        side.name(),
                        "seconds without writes after the loss of a host",
                        List.of(longestPause(side, began)));
            }
        } finally {
            cluster.stop();
            for (var host : withoutAgents) {
                Await.eventually(
                        "the cgroup is removed",
                        () -> Files.deleteIfExists(cgroup(host)) || !Files.exists(cgroup(host)));
            }
        }
    }

    private void measureSwitchovers(Side side) {
        var pauses = new ArrayList<Double>();
        for (int round = 0; round < SWITCHOVERS; round++) {
            var primary = awaitPrimary(side);
            double began = now();
            side.switchover().accept(primary);
            assertThat(awaitPrimary(side)).isNotEqualTo(primary);
            pauses.add(longestPause(side, began));
        }
        print(side.name(), "seconds without writes in a switchover or drain", pauses);
    }

    private void measureRates() throws IOException {
        var request = Files.createFile(cluster.shared().resolve("pgbench"));
        Outages.AWAIT_LONG.until("the client has run pgbench", () -> !Files.exists(request));
        double byHand = print("by-hand", "transactions per second", read("by-hand.rates"));
        for (var name : List.of("moorage", "moorage-by-address")) {
            System.out.printf("Ratio: %.2f%n", print(name, "transactions per second", read(name + ".rates")) / byHand);
        }
    }

    /** A fourth host takes the member of a drained one, and a fifth runs the client. */
    private Side startMoorage() throws IOException {
        for (var spare : cluster.spareHosts().subList(0, 3)) {
            cluster.join(spare, "--resources 'cpus:4;mem:4096;disk:8192'");
        }
        cluster.operator().await("moor agents", "node1", "node2", "spare1", "spare2", "spare3");
        Files.writeString(cluster.team().home().resolve("db.yaml"), """
                {moorage: 1, kind: postgres, id: shop/db, size: 4GiB, constraints: [[hostname, UNLIKE, spare3]]}""");
        cluster.team().output("moor run db.yaml --timeout 200");
        var api = new ClusterApi(cluster);
        return new Side(
                "moorage",
                List.of("primary", "sync", "replica"),
                () -> Json.read(api.send(
                                        cluster.masters().getFirst(),
                                        "GET",
                                        "/moorage/v1/workloads/postgres/shop/db",
                                        "")
                                .body())
                        .at("/status/members"),
                host -> cluster.operator()
                        .output("moor drain %1$s --timeout 200; moor reactivate %1$s".formatted(host.name())));
    }

    private static Side startByHand(List<TestHost> hosts, Path directory) {
        var first = hosts.getFirst().with("TOP", directory.toString());
        first.output("install -d -o postgres $TOP; cp %s $TOP"
                .formatted(SCRIPTS.resolve("by-hand.sh").toAbsolutePath()));
        for (var host : hosts) {
            host.with("GROUP", cgroup(host).toString())
                    .output("mkdir -p $GROUP; echo $$ >$GROUP/cgroup.procs; "
                            + "HOME=%1$s setpriv --reuid postgres --regid postgres --init-groups bash %1$s/by-hand.sh %1$s %2$s %3$s"
                                    .formatted(directory, host.address(), addresses(hosts, " ")));
        }
        var members = "curl -sS --cacert $TOP/cert.pem --cert $TOP/cert.pem --key $TOP/key.pem https://%s:8008/cluster"
                .formatted(first.address());
        return new Side(
                "by-hand",
                List.of("leader", "sync_standby", "replica"),
                () -> Json.read(first.output(members)).path("members"),
                host -> first.output(
                        "patronictl -c $TOP/%s/patroni.yaml switchover --force".formatted(host.address())));
    }

    /** As under systemd, each member has a cgroup. Otherwise each connection would get the CPU share of a whole host of Moorage's. */
    private static Path cgroup(TestHost host) {
        var version1 = Path.of("/sys/fs/cgroup/cpu");
        return (Files.exists(version1) ? version1 : Path.of("/sys/fs/cgroup"))
                .resolve(host.namespace().getFileName());
    }

    private void startClient(List<TestHost> byHand) throws IOException {
        var team = cluster.team();
        Files.copy(SCRIPTS.resolve("client.py"), cluster.shared().resolve("client.py"));
        Files.writeString(team.home().resolve("client.yaml"), """
                moorage: 1
                kind: service
                id: shop/client
                command: exec /usr/bin/python3 out/client.py
                cpus: 1
                constraints: [[hostname, IS, spare3]]
                env:
                  DATABASE_URL: {secret: postgres/shop/db/url}
                  BY_HAND_URL: postgresql://app:app@%s/app?target_session_attrs=read-write&connect_timeout=2&sslmode=require
                volumes: {out: {host: %s}}
                """.formatted(addresses(byHand, ","), cluster.shared()));
        team.output("chmod 777 %s; moor run client.yaml".formatted(cluster.shared()));
    }

    /** Waits until both standbys follow a primary, and returns the primary's host. */
    private TestHost awaitPrimary(Side side) {
        var members = Outages.AWAIT_LONG.until(
                side.name() + " has all members",
                side.members(),
                all -> all.valueStream()
                        .filter(member -> member.path("state").asText("running").matches("running|streaming"))
                        .map(member -> member.path("role").asText())
                        .toList()
                        .containsAll(side.roles()));
        var primary = members.valueStream()
                .filter(member ->
                        member.path("role").asText().equals(side.roles().getFirst()))
                .map(member -> member.path("host").asText())
                .toList();
        return Stream.of(cluster.masters(), cluster.agents(), cluster.spareHosts())
                .flatMap(List::stream)
                .filter(host -> primary.contains(host.name()) || primary.contains(host.address()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the times of all commits, once one is more than a second later than now. */
    private List<Double> awaitCommit(Side side) {
        double after = now() + 1;
        return Outages.AWAIT_LONG.until(
                "a commit in " + side.name(),
                () -> read(side.name() + ".commits"),
                all -> !all.isEmpty() && all.getLast() > after);
    }

    private double longestPause(Side side, double since) {
        var times = awaitCommit(side);
        return IntStream.range(1, times.size())
                .filter(i -> times.get(i) > since)
                .mapToDouble(i -> Math.rint((times.get(i) - times.get(i - 1)) * 10) / 10)
                .max()
                .orElseThrow();
    }

    private List<Double> read(String name) throws IOException {
        var file = cluster.shared().resolve(name);
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(Double::valueOf).toList()
                : List.of();
    }

    /** Returns the median. */
    private static double print(String name, String figure, List<Double> values) {
        double median = values.stream().sorted().toList().get(values.size() / 2);
        System.out.printf("%s, %s: %s, the median of %s%n", name, figure, median, values);
        return median;
    }

    private static String addresses(List<TestHost> hosts, String separator) {
        return hosts.stream().map(TestHost::address).collect(Collectors.joining(separator));
    }

    private static double now() {
        return System.currentTimeMillis() / 1000.0;
    }
}
