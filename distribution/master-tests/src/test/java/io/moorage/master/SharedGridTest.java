package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.Hazelcast;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.protocol.api.PeerApi;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three masters in this process that share one Hazelcast grid. */
@Tag("faults")
@Tag("system")
class SharedGridTest {
    private static final Duration JOIN_MAX = Duration.ofSeconds(60);
    private static final String STATE = "/moorage/v1/state";
    private static final String SERVED_BY = "x-moor-standby";

    @Test
    void shouldReadFromStandbysAndFailOverWithTasksAndHistory(@TempDir Path data) throws Exception {
        var framework = new TaskLauncher("finished", "running");
        try (var masters = new SeveralMasters(data, address -> framework.plugins(), SharedGridTest::withGrid)) {
            // given a running and a finished task, and standbys that follow
            var first = masters.leader();
            var leader = masters.at(first);
            var agent = framework.runOn(leader);
            agent.update(new TaskId("finished"), TaskState.TASK_FINISHED);
            Await.eventually(
                    "the task is history",
                    () -> tasks(leader, "completed_tasks").equals(List.of("finished")));
            var standbys = masters.standbys().stream().map(masters::at).toList();
            standbys.forEach(SharedGridTest::awaitFollowing);
            assertThat(leader.json("/moorage/v1/grid").getInteger("members")).isEqualTo(3);
            // A write during a join can wait 3 s for its backup, and a standby that lags so long closes its streams.
            Await.eventually(
                    "the grid has every turn",
                    () -> leader.json("/moorage/v1/grid").getInteger("lagTurns") == 0);
            standbys.forEach(SharedGridTest::awaitFollowing);

            // when a client writes to the leader, then it reads and streams that write from a standby
            var events = stream(standbys.getFirst());
            for (int weight = 2; weight < 12; weight++) {
                setWeight(leader, weight);
                assertThat(standbys.get(weight % 2).get("/moorage/v1/weights").body())
                        .contains(weight + ".5");
            }
            try (events) {
                assertThat(events.anyMatch(line -> line.contains("RoleWeightSet")))
                        .isTrue();
            }
            standbys.forEach(SharedGridTest::awaitFollowing);

            // when the leader stops and the agent stays away
            masters.end(first);
            var next = masters.at(masters.leader());

            // then
            assertThat(tasks(next, "tasks")).containsExactly("running");
            assertThat(tasks(next, "completed_tasks")).containsExactly("finished");
            assertThat(next.agent("host-1").getBoolean("connected")).isFalse();
            try (var back = agent.redial(next.port())) {
                assertThat(back.agentId).isEqualTo(agent.agentId);
                assertThat(tasks(next, "tasks")).containsExactly("running");
            }
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldFormAGridWhenASingleMasterGrows(@TempDir Path data) throws Exception {
        var places = SeveralMasters.freePlaces(2);
        var configs = new ArrayList<MasterConfig>();
        for (var place : places) {
            configs.add(withGrid(RunningMaster.config(data.resolve("m" + place.port()), Map.of())
                    .listeningOn(HttpConfig.on(place.host(), place.port()))));
        }
        try (var first = RunningMaster.start(configs.get(0));
                var second = new RunningMaster(Master.start(configs.get(1).joining(places.subList(0, 1))))) {
            // given
            setWeight(first, 7);
            Await.eventually(
                    "the local grid runs",
                    () -> first.json("/moorage/v1/grid").getString("phase").equals("RUNNING"));
            assertThat(first.json("/moorage/v1/grid").getInteger("port")).isZero();

            // when
            Await.eventually(
                    "the master is added",
                    () -> Asker.nobody(first)
                                    .ask("PUT", "/moorage/v1/masters/" + places.get(1), "")
                                    .statusCode()
                            == 200);

            // then
            awaitFollowing(second);
            assertThat(first.json("/moorage/v1/grid").getInteger("members")).isEqualTo(2);
            assertThat(second.get("/moorage/v1/weights").body()).contains("7.5");
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldSurviveTheLossOfTheGridAndRejectReadsWhenCutOff(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, address -> Map.of(), SharedGridTest::withGrid)) {
            var leader = masters.leader();
            var standbys = masters.standbys();
            var standby = masters.at(standbys.getFirst());
            standbys.stream().map(masters::at).forEach(SharedGridTest::awaitFollowing);

            // when every member of the grid dies, then writes and reads continue, and the grid forms again
            for (var address : List.of(leader, standbys.getFirst(), standbys.getLast())) {
                Hazelcast.getHazelcastInstanceByName("moor-" + gridPort(data, address))
                        .getLifecycleService()
                        .terminate();
            }
            setWeight(standby, 7);
            assertThat(standby.get("/moorage/v1/weights").body()).contains("7.5");
            awaitFollowing(standby);
            assertThat(standby.get("/moorage/v1/weights").body()).contains("7.5");

            // when the standby is left alone, then its stream ends and its reads fail
            try (var events = stream(standby)) {
                masters.end(standbys.getLast());
                masters.end(leader);

                // The stopping leader may hand over to the standby, which then responds as leader until its lease ends.
                Await.until("the remaining master rejects reads", () -> {
                    var response = standby.get(STATE);
                    assertThat(response.headers().firstValue(SERVED_BY)).isEmpty();
                    return response.statusCode() == 503;
                });
                assertThat(CompletableFuture.supplyAsync(events::count)).succeedsWithin(Await.TIMEOUT);
            }
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldFormOverTlsAndAdmitOnlyMasters(@TempDir Path data) throws Exception {
        var file = data.resolve("cluster.secret");
        var secret = ClusterSecret.create(file);
        var identity = IdentityConfig.asking(Credentials.NONE, Acls.NONE).with(file);
        var authorities = new KnownAuthorities(
                Set.of(Certificates.fingerprint(Authority.of(secret).certificate())), InstantSource.system());
        try (var masters = new SeveralMasters(
                        data, address -> Map.of(), config -> withGrid(config).asking(identity));
                var client = HttpClient.newBuilder()
                        .sslContext(authorities.context())
                        .build()) {
            var standby = masters.standbys().getFirst();
            var owner = new Tokens(secret).ownersFrom(Instant.now());

            Await.eventually(
                    "the standby follows",
                    JOIN_MAX,
                    () -> get(client, standby + STATE, owner)
                            .headers()
                            .firstValue(SERVED_BY)
                            .isPresent());

            assertThat(get(client, standby + STATE, owner).statusCode()).isEqualTo(200);
            assertThat(get(client, standby + STATE, "invalid").statusCode()).isEqualTo(401);
            assertThat(get(client, standby + "/moorage/v1/lists/changes", owner).body())
                    .contains("A leader was elected");
            for (var path : List.of(PeerApi.CONNECT_GRID.path(), PeerApi.GET_PEER_POSITION.path())) {
                assertThat(get(client, standby + path, owner).body()).contains("Only masters");
            }
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), gridPort(data, standby))) {
                // An unguarded member answers its protocol header with the same header.
                socket.setSoTimeout(20_000);
                socket.getOutputStream().write("HZC".getBytes(StandardCharsets.US_ASCII));
                assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketException.class);
            }
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldCopyTasksAndHistoryToAnAddedMasterAndDropARemovedOne(@TempDir Path data) throws Exception {
        var addresses = SeveralMasters.freePlaces(2);
        var framework = new TaskLauncher("finished", "running");
        try (var first = RunningMaster.start(config(data, addresses.getFirst(), framework));
                var agent = framework.runOn(first)) {
            // given a single master with its own grid
            agent.update(new TaskId("finished"), TaskState.TASK_FINISHED);
            Await.eventually(
                    "the task is history", () -> tasks(first, "completed_tasks").size() == 1);
            awaitMembers(first, 1);
            var joining = config(data, addresses.getLast(), framework).joining(List.of(addresses.getFirst()));
            try (var second = new RunningMaster(Master.start(joining))) {
                // when
                changeMembers(first, "PUT", addresses.getLast());
                awaitFollowing(second);
                changeMembers(second, "DELETE", addresses.getFirst());

                // then
                awaitMembers(second, 1);
                assertThat(tasks(second, "tasks")).containsExactly("running");
                assertThat(tasks(second, "completed_tasks")).containsExactly("finished");
            }
        }
    }

    private static MasterConfig config(Path data, MasterAddress address, TaskLauncher framework) throws IOException {
        return withGrid(RunningMaster.config(data.resolve("m" + address.port()), framework.plugins()))
                .listeningOn(HttpConfig.on(address.host(), address.port()));
    }

    /** The API responds with 503 until the change is complete. */
    private static void changeMembers(RunningMaster master, String method, MasterAddress member) {
        var request = HttpRequest.newBuilder(master.uri("/moorage/v1/masters/" + member))
                .method(method, BodyPublishers.noBody());
        Await.eventually(method + " " + member, JOIN_MAX, () -> {
            var response = master.send(request);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return true;
        });
    }

    private static void awaitMembers(RunningMaster master, int count) {
        Await.eventually(
                "the grid's size is " + count,
                JOIN_MAX,
                () -> master.json("/moorage/v1/grid").getInteger("members") == count);
    }

    private static HttpResponse<String> get(HttpClient client, String target, String token) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create("https://" + target))
                        .header("authorization", "Bearer " + token)
                        .build(),
                BodyHandlers.ofString());
    }

    /** Also gives an absent agent the default time to return. */
    private static MasterConfig withGrid(MasterConfig config) {
        return config.withGridPort(MasterConfig.GRID_PORT).withLimits(MasterConfig.Limits.DEFAULT);
    }

    private static int gridPort(Path data, MasterAddress master) throws IOException {
        return new JsonObject(Files.readString(data.resolve("m" + master.port()).resolve("ports.json")))
                .getInteger("grid");
    }

    private static void awaitFollowing(RunningMaster standby) {
        Await.eventually(
                "the standby follows",
                JOIN_MAX,
                () -> standby.get(STATE).headers().firstValue(SERVED_BY).isPresent());
    }

    private static Stream<String> stream(RunningMaster standby) {
        return standby.send(HttpRequest.newBuilder(standby.uri("/moorage/v1/events")), BodyHandlers.ofLines())
                .body();
    }

    private static void setWeight(RunningMaster master, int weight) {
        var response = master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/weights/web"))
                .PUT(BodyPublishers.ofString("{\"weight\": " + weight + ".5}")));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static List<String> tasks(RunningMaster master, String field) {
        var response = master.get("/state");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body())
                .getJsonArray("frameworks").getJsonObject(0).getJsonArray(field).stream()
                        .map(task -> ((JsonObject) task).getString("id"))
                        .toList();
    }
}
