package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service and a database survive the resets, the wrong clock and the lost disk of a host with its own kernel. */
@Tag("full")
@Tag("vm")
@Tag("root")
@Tag("postgres")
@Tag("seaweedfs")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class GuestHostTest {
    private static final String VOLUME = "/moorage/v1/named-volumes/orders";
    private static final String WEB = """
            moorage: 1
            kind: service
            id: shop/web
            command: echo $MOORAGE_HOST_IP >index.html; exec busybox httpd -f -p $PORT
            port: 80
            health: /
            routes: [shop.test]
            everyAgent: true
            mem: 32MiB
            """;

    private static GuestCluster cluster;
    private static ClusterApi api;
    private static PgbenchLoad database;
    private static MoorProcess requests;
    private static String guestAgent;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        System.out.println("A failure keeps the logs in " + directory);
        cluster = new GuestCluster(directory);
        api = cluster.api;
        cluster.start();
        guestAgent = cluster.awaitWhole();
        var team = cluster.team();
        team.output("moor volume create orders --size 1GiB --on " + GuestCluster.GUEST);
        team.with("WEB", WEB).with("DB", PgbenchLoad.SERVICE).output("moor run - <<<$WEB; moor run - <<<$DB");
        database = new PgbenchLoad(api, team, "shop/db");
        var request = "curl -sS -m 30 -H host:shop.test " + cluster.edge.address();
        team.await(request, cluster.guestMaster.address());
        requests = team.start("requests", "bash -c 'while sleep 0.2; do %s; done'".formatted(request));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @AfterEach
    void checkTheOtherHosts() {
        cluster.services.assertCleanLogs();
    }

    @Order(1)
    @ParameterizedTest(name = "the guest leads: {0}")
    @ValueSource(booleans = {false, true})
    void shouldKeepEveryCommitAndServeThroughAReset(boolean leads) throws Exception {
        if (leads) {
            cluster.electGuest();
        }
        var survivor = tasksOf("shop/web", "node1");
        database.start();
        int first = responses().size();

        cluster.guest.powerOff();
        checkServiceWithoutTheGuest();
        cluster.guest.powerOn();

        assertThat(cluster.awaitWhole()).isEqualTo(guestAgent);
        database.verify(Instant.MAX);
        checkRequestsSince(first);
        assertThat(tasksOf("shop/web", "node1")).isEqualTo(survivor);
        assertThat(api.read(VOLUME).path("hostname").asText()).isEqualTo(GuestCluster.GUEST);
    }

    /** Nine minutes are within the tolerance of new certificates and of S3's signatures. The other values are not. */
    @Order(2)
    @ParameterizedTest(name = "{0} minutes, the guest leads: {1}")
    @CsvSource({"2880, false", "-2880, false", "9, true", "-9, true", "180, true", "-180, true"})
    void shouldRestartNoTaskWhileTheGuestsClockIsWrong(int minutes, boolean leads) throws Exception {
        if (leads) {
            cluster.electGuest();
        }
        assertThat(api.leader().equals(cluster.guestMaster)).isEqualTo(leads);
        var tasks = tasks();
        database.start();
        int first = responses().size();

        setGuestClock(Instant.now().plus(Duration.ofMinutes(minutes)));
        try {
            runJobOnTheGuest();
            checkRequestsSince(first);
        } finally {
            setGuestClock(Instant.now());
        }

        runJobOnTheGuest();
        assertThat(cluster.awaitWhole()).isEqualTo(guestAgent);
        cluster.team().output("moor volume snapshot orders");
        database.verify(Instant.MAX);
        checkRequestsSince(first);
        assertThat(tasks()).isEqualTo(tasks);
    }

    @Test
    @Order(3)
    void shouldRecoverFromALostDiskAndTakeTheEmptyHostBack() throws Exception {
        database.start();
        var snapshotAt = Instant.now();
        cluster.team().output("moor volume snapshot orders");
        int first = responses().size();

        // when
        cluster.guest.stop();
        checkServiceWithoutTheGuest();
        api.await(
                VOLUME, "unreachable", volume -> volume.path("status").asText().equals("unreachable"));
        cluster.master1.output("moor mark-gone " + guestAgent);

        // then
        database.verify(snapshotAt);
        assertThat(api.read(VOLUME).path("hostname").asText()).isEqualTo("node1");

        // when
        cluster.joinNewGuest();
        assertThat(cluster.awaitWhole()).isNotEqualTo(guestAgent);
        database.start();
        cluster.team().output("moor volume move orders --to " + GuestCluster.GUEST);
        cluster.electGuest();

        // then
        database.verify(Instant.MAX);
        assertThat(tasksOf("shop/db", GuestCluster.GUEST)).hasSize(1);
        checkRequestsSince(first);
    }

    private static void setGuestClock(Instant time) throws Exception {
        cluster.guest.run("date --set @" + time.getEpochSecond());
    }

    private static void runJobOnTheGuest() {
        var id = "job" + System.nanoTime();
        api.submit(
                id,
                "\"cmd\": \"true\", \"constraints\": [[\"hostname\", \"IS\", \"%s\"]]".formatted(GuestCluster.GUEST));
        api.awaitSuccess(id);
    }

    /** The remaining masters accept changes, and the remaining instance responds. */
    private static void checkServiceWithoutTheGuest() {
        var id = "job" + System.nanoTime();
        int first = responses().size();
        api.submit(id, "\"cmd\": \"true\", \"constraints\": [[\"hostname\", \"IS\", \"node1\"]]");
        api.awaitSuccess(id);
        Outages.AWAIT_LONG.until("20 further responses", () -> responses().size() > first + 20);
    }

    /** Waits until both instances respond, and fails if a request has failed. */
    private static void checkRequestsSince(int first) {
        int now = responses().size();
        Outages.AWAIT_LONG.until(
                "both instances respond",
                () -> responses().stream()
                                .skip(now)
                                .filter(GuestHostTest::isAddress)
                                .distinct()
                                .count()
                        == 2);
        var responses = responses();
        assertThat(responses.subList(first, responses.size())).allMatch(GuestHostTest::isAddress);
        System.out.printf("%d requests, %d commits%n", responses.size(), database.commits());
    }

    private static boolean isAddress(String response) {
        return response.matches("[0-9.]+");
    }

    private static List<String> responses() {
        return requests.output().lines().toList();
    }

    private static List<List<String>> tasks() {
        return List.of(
                tasksOf("shop/web", "node1"),
                tasksOf("shop/web", GuestCluster.GUEST),
                tasksOf("shop/db", GuestCluster.GUEST));
    }

    private static List<String> tasksOf(String service, String host) {
        var ids = api.read("/v2/apps/" + service)
                .at("/app/tasks")
                .valueStream()
                .filter(task -> task.path("host").asText().equals(host))
                .map(task -> task.path("id").asText())
                .toList();
        assertThat(ids).as("tasks of %s on %s", service, host).isNotEmpty();
        return ids;
    }
}
