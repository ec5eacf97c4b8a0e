package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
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

/** A team's PostgreSQL on a named volume keeps its commits through moves with crashes, and through destroyed hosts. */
@Tag("gate")
@Tag("faults")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("postgres")
@Tag("restic")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class VolumeSurvivalTest {
    private static final int ROUNDS =
            Integer.getInteger("moorage.test.volumeRounds", Boolean.getBoolean("moorage.test.full") ? 20 : 1);
    private static final long SEED = Long.getLong("moorage.test.volumeSeed", 1);
    private static final String VOLUME = "/moorage/v1/named-volumes/orders";

    private static MultiHostCluster cluster;
    private static ClusterApi api;
    private static PgbenchLoad load;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start("--agent-ping-timeout 5 --max-agent-ping-timeouts 5 --archive " + directory.resolve("store"), "");
        api = new ClusterApi(cluster);
        Files.writeString(cluster.team().home().resolve("db.yaml"), PgbenchLoad.SERVICE);
        cluster.team().output("moor run db.yaml");
        load = new PgbenchLoad(api, cluster.team(), "shop/db");
    }

    @AfterAll
    static void stop() throws Exception {
        if (load != null) {
            load.stop();
        }
        cluster.stop();
    }

    @Test
    @Order(1)
    void shouldKeepEveryCommitThroughMovesWithCrashes() throws Exception {
        var random = new Random(SEED);
        for (int round = 1; round <= ROUNDS; round++) {
            load.start();
            var before = ready();
            var source = holder(before);
            var target = cluster.agents().get(1 - cluster.agents().indexOf(source));
            // The first three rounds have each victim and each moment once.
            var victim = List.of(source, target, api.leader()).get(round <= 3 ? round - 1 : random.nextInt(3));
            int moment = round <= 3 ? round % 3 : random.nextInt(3);

            startMove();
            api.await(
                    VOLUME,
                    "the moment of the crash",
                    volume -> moment == 0
                            || !volume.has("move")
                            || (moment == 1 && volume.at("/move/lastPass").asBoolean()));
            cluster.restart(victim);
            Fault.VOLUME_MOVE_INTERRUPTED.record();

            boolean committed = holder(ready()).equals(target);
            if (!committed) {
                load.verify(Instant.MAX);
                load.start();
                startMove();
            }
            var after = ready();
            assertThat(after.path("generation").asInt())
                    .as("%s", after)
                    .isEqualTo(before.path("generation").asInt() + 1);
            load.verify(Instant.MAX);
            System.out.printf(
                    "Move %d: killed %s %s; %s; %d commits.%n",
                    round,
                    victim.name(),
                    List.of("while copying ahead", "in the last pass", "after the commit")
                            .get(moment),
                    committed ? "committed" : "resumed and repeated",
                    load.commits());
        }
        cluster.assertCleanLogs();
    }

    @Test
    @Order(2)
    void shouldKeepTheCommitsUpToTheSnapshotThroughDestroyedHosts() throws Exception {
        for (int round = 1; round <= ROUNDS; round++) {
            load.start();
            var volume = ready();
            var snapshotAt = Instant.now();
            cluster.team().output("moor volume snapshot orders");

            var host = holder(volume);
            cluster.destroy(host);
            Fault.HOST_DESTROYED.record();
            api.await(
                    VOLUME,
                    "unreachable",
                    found -> found.path("status").asText().equals("unreachable"));
            var markGone =
                    "moor mark-gone --yes %s".formatted(volume.path("agentId").asText());
            var told = round % 2 == 0
                    ? cluster.operator().output(markGone)
                    : cluster.team().output("moor volume recover orders --yes");

            assertThat(told).containsPattern("orders.* snapshot .* (old|ago)");
            load.verify(snapshotAt);
            if (round % 2 != 0) {
                cluster.operator().output(markGone);
            }
            cluster.replace(host);
            System.out.printf("Loss %d: destroyed %s; %d commits.%n", round, host.name(), load.commits());
        }
        cluster.assertCleanLogs();
    }

    /** A restarted agent or master rejects a move until it has rejoined. */
    private static void startMove() {
        Outages.AWAIT_LONG.until(
                "a move starts",
                () -> api.send(api.leader(), "POST", VOLUME + "/move", "{}"),
                response -> response.ok());
    }

    /** Waits until the volume is at rest, and every master and agent takes part again. */
    private static JsonNode ready() {
        for (var master : cluster.masters()) {
            Outages.AWAIT_LONG.until(
                    master.name() + " is ready",
                    () -> api.send(master, "GET", "/moorage/v1/ready", "").ok());
        }
        api.await(
                "/master/slaves",
                "two active agents",
                state -> state.path("slaves")
                                .valueStream()
                                .filter(agent -> agent.path("active").asBoolean())
                                .count()
                        == 2);
        return api.await(
                VOLUME, "ready", volume -> volume.path("status").asText().equals("ready") && !volume.has("move"));
    }

    private static TestHost holder(JsonNode volume) {
        return cluster.agents().stream()
                .filter(agent -> agent.name().equals(volume.path("hostname").asText()))
                .findFirst()
                .orElseThrow();
    }
}
