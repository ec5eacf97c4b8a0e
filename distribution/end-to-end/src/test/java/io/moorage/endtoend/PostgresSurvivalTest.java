package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Poller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team's database of three members keeps every acknowledged commit, and has one primary, whatever happens to a host. */
@Tag("gate")
@Tag("faults")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("patroni")
@Tag("restic")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 90, unit = TimeUnit.MINUTES)
class PostgresSurvivalTest {
    private static final int ROUNDS = Integer.getInteger(
            "moorage.test.postgresRounds", Boolean.getBoolean("moorage.test.full") ? 30 : HostFault.values().length);
    private static final String AGENT = "--resources 'cpus:4;mem:4096;disk:8192'";
    private static final String DATABASE = """
            moorage: 1
            kind: postgres
            id: shop/db
            instances: 3
            size: 1GiB
            mem: 512MiB
            lostAfter: 45s
            constraints: [[hostname, UNLIKE, spare3]]
            """;

    /** Each request costs a TLS handshake, and the hosts share two cores. */
    private static final Poller AWAIT = Outages.AWAIT_LONG.pausingUpTo(Duration.ofSeconds(1));

    private static MultiHostCluster cluster;
    private static ClusterApi api;
    private static TestHost client;
    private static CommitRecorder recorder;

    private enum HostFault {
        DESTROYED,
        KILLED,
        PAUSED,
        PARTITIONED,
        DRAINED,
        MASTER_KILLED
    }

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory, 3);
        cluster.addPolicy("protect_services", "{}");
        cluster.startWithOneMaster(
                "--agent-ping-timeout 5 --max-agent-ping-timeouts 5 --archive " + directory.resolve("store"));
        cluster.addMasters();
        for (var spare : cluster.spareHosts()) {
            cluster.join(spare, AGENT);
        }
        cluster.operator().await("moor agents", "node1", "node2", "spare1", "spare2", "spare3");
        api = new ClusterApi(cluster);
        client = cluster.spareHosts().getLast();
        Files.writeString(cluster.team().home().resolve("db.yaml"), DATABASE);
        cluster.team().output("moor run db.yaml --timeout 200");
        recorder = new CommitRecorder(cluster, client);
        recorder.awaitCommit(Instant.now());
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Order(1)
    void shouldRotateThePasswordWithoutAFailedConnection() {
        var team = cluster.team();
        var before = team.output(
                "moor describe service:shop/writer -o json | grep -o 'shop_writer.instance[^\"]*' | head -n 1");

        team.output("moor postgres rotate db");
        team.await("moor describe service:shop/writer -o json | grep -c '%s' || true".formatted(before.strip()), "0\n");
        team.output("moor postgres rotate db --finish");
        recorder.awaitCommit(Instant.now());

        assertThat(team.output("moor logs shop/writer; moor logs " + before.strip()))
                .doesNotContain("Error");
        assertThat(
                        team.output(
                                "moor postgres psql db -- -Atc \"select rolname from pg_roles where rolname ~ 'app_' and rolcanlogin\""))
                .isEqualTo("app_0\n");
    }

    @Test
    @Order(3)
    void shouldLoseNoCommitAndNeverHaveTwoPrimaries() throws Exception {
        var random = new Random(Long.getLong("moorage.test.postgresSeed", 1));
        var faults = HostFault.values();
        var report = awaitReady();
        for (int round = 0; round < ROUNDS; round++) {
            var fault = faults[round % faults.length];
            // Each fault hits the primary first, and later any member.
            var role = round < faults.length
                    ? "primary"
                    : List.of("primary", "primary", "sync", "replica").get(random.nextInt(4));
            var host = hostOf(role, report);
            var began = Instant.now();

            inject(fault, host, began);

            report = awaitReady();
            var pause = recorder.awaitCommit(began);
            System.out.printf(
                    "Round %d: %s, %s on %s. Writes paused for %.1f s; %d commits are there after %d s.%n",
                    round + 1,
                    fault,
                    role,
                    host.name(),
                    pause.toMillis() / 1000.0,
                    recorder.verify(),
                    Duration.between(began, Instant.now()).toSeconds());
        }
    }

    @Test
    @Order(2)
    void shouldFailOverWhileNoMasterRuns() throws Exception {
        var host = hostOf("primary", awaitReady());
        cluster.masters().forEach(master -> cluster.server(master).killHard());
        var began = Instant.now();
        recorder.awaitCommit(began);

        cluster.signalAll(host, "KILL");

        System.out.printf(
                "Without masters, writes paused for %.1f s.%n",
                recorder.awaitCommit(began).toMillis() / 1000.0);
        cluster.restart(
                Stream.concat(cluster.masters().stream(), Stream.of(host)).toArray(TestHost[]::new));
        assertThat(hostOf("primary", awaitReady())).isNotEqualTo(host);
        recorder.verify();
    }

    /** Each fault lasts until writes have resumed without the host. */
    private static void inject(HostFault fault, TestHost host, Instant began) throws Exception {
        switch (fault) {
            case KILLED -> {
                cluster.signalAll(host, "KILL");
                recorder.awaitCommit(began);
                cluster.restart(host);
            }
            case PAUSED -> {
                cluster.signalAll(host, "STOP");
                recorder.awaitCommit(began);
                cluster.signalAll(host, "CONT");
            }
            case PARTITIONED -> {
                cluster.isolateExceptFrom(host, client);
                recorder.awaitCommit(began);
                cluster.heal();
            }
            case DRAINED ->
                cluster.operator()
                        .output("moor drain %1$s --timeout 200; moor reactivate %1$s".formatted(agentOn(host)));
            case MASTER_KILLED -> {
                // The new leader must finish a switchover, or leave it.
                var leader = api.leader();
                cluster.team().output("moor postgres switchover db --detach");
                cluster.restart(leader);
            }
            case DESTROYED -> {
                cluster.signalAll(host, "KILL");
                host.output("mv .moor destroyed; rm -rf destroyed");
                AWAIT.until(
                        "the member is rebuilt elsewhere",
                        PostgresSurvivalTest::report,
                        report -> isReady(report) && members(report).noneMatch(member -> isOn(member, host)));
                cluster.replace(host);
            }
        }
    }

    /** A replaced host has the name of its predecessors. */
    private static String agentOn(TestHost host) {
        var report = report();
        var member = members(report).filter(one -> isOn(one, host)).findFirst().orElseThrow();
        return report.path("tasks")
                .valueStream()
                .filter(task -> task.path("id").equals(member.path("task")))
                .findFirst()
                .orElseThrow()
                .path("agentId")
                .asText();
    }

    private static JsonNode report() {
        return api.read("/moorage/v1/workloads/postgres/shop/db");
    }

    private static Stream<JsonNode> members(JsonNode report) {
        return report.at("/status/members").valueStream();
    }

    private static boolean isOn(JsonNode member, TestHost host) {
        return List.of(host.name(), host.address()).contains(member.path("host").asText());
    }

    private static boolean isReady(JsonNode report) {
        return report.path("state").asText().equals("READY")
                && members(report)
                        .map(member -> member.path("role").asText())
                        .sorted()
                        .toList()
                        .equals(List.of("primary", "replica", "sync"));
    }

    /** The report can lag behind a fault, so the primary itself must confirm it. */
    private static JsonNode awaitReady() {
        AWAIT.until("the database is ready", PostgresSurvivalTest::report, PostgresSurvivalTest::isReady);
        cluster.team()
                .await(
                        "moor postgres psql db -- -Atq -U postgres -c \"select 'streaming ' || count(*) from pg_stat_replication where state = 'streaming' and reply_time > now() - interval '11s'\"",
                        "streaming 2");
        return AWAIT.until("the database is ready", PostgresSurvivalTest::report, PostgresSurvivalTest::isReady);
    }

    private static TestHost hostOf(String role, JsonNode report) {
        var member = members(report)
                .filter(one -> one.path("role").asText().equals(role))
                .findFirst()
                .orElseThrow();
        var hosts = new ArrayList<>(cluster.agents());
        hosts.addAll(cluster.spareHosts());
        return hosts.stream().filter(host -> isOn(member, host)).findFirst().orElseThrow();
    }
}
