package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.Resources;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.link.Capabilities;
import io.moorage.master.identity.Acls;
import io.moorage.master.identity.Credentials;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.master.peers.MasterAddress;
import io.moorage.master.server.HttpConfig;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.Certificates;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.KnownAuthorities;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients see of three masters, whichever they ask, and of the end of the one that leads. */
@Tag("slow")
class SeveralMastersTest {
    private final Map<MasterAddress, TestFramework> keepers = new HashMap<>();

    private Map<String, TestFramework> keeper(MasterAddress place) {
        var keeper = new TestFramework("keeper")
                .answering(delivery -> delivery.event() instanceof SchedulerEvent.Subscribed
                        ? Batch.of(new SchedulerCall.Put("key", Blob.utf8("value")))
                        : Batch.NOTHING);
        keepers.put(place, keeper);
        return Map.of("keeper", keeper);
    }

    @Test
    void shouldHandOverWhenTheLeaderLosesMostAgents(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, place -> Map.of(), UnaryOperator.identity())) {
            // given
            var leader = masters.leader();
            var agents = Stream.of("host-1", "host-2")
                    .map(name -> FakeAgent.registered(leader.port(), name, Resources.of(1, 128, 10)))
                    .toList();

            // when
            agents.forEach(FakeAgent::close);

            // then
            Await.until(
                    "another master has led",
                    () -> masters.standbysOf(leader)
                            .anyMatch(other -> other.master.ready().isDone()));
        }
    }

    @Test
    void shouldAnswerWhicheverMasterIsAsked(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, place -> Map.of(), UnaryOperator.identity())) {
            // given
            var leader = masters.leader();
            var standby = masters.at(masters.standbys().getFirst());
            Await.eventually(
                    "the standby knows the leader",
                    () -> standby.get("/moorage/v1/ready").body().contains("\"leader\":\"%s\"".formatted(leader)));
            var agent = FakeAgent.registered(leader.port(), "host-1", Resources.of(1, 128, 10));

            // when
            var quota = standby.send(HttpRequest.newBuilder(standby.uri("/moorage/v1/weights/web"))
                    .header("origin", "http://127.0.0.1:" + standby.port())
                    .PUT(BodyPublishers.ofString("{\"weight\": 2.5}")));

            // then: what is native is asked of the leader
            assertThat(quota.statusCode()).as(quota.body()).isEqualTo(200);
            assertThat(standby.get("/moorage/v1/weights").body()).contains("2.5");
            assertThat(standby.agent("host-1").getBoolean("connected")).isTrue();
            assertThat(standby.get("/moorage/v1/agents/nobody").statusCode()).isEqualTo(404);
            assertThat(standby.get("/moorage/v1/explain/workloads/service/web").body())
                    .contains("No workload of kind");
            // what is Mesos' is sent there
            for (var path :
                    List.of("/state?x=1", "/master/roles", "/api/v1/scheduler", "/api/v1", "/moorage/v1/agent")) {
                var sent = standby.get(path);
                assertThat(sent.statusCode()).as(path).isEqualTo(307);
                assertThat(sent.headers().firstValue("location")).contains("//" + leader + path);
            }
            assertThat(standby.get("/master/redirect").headers().firstValue("location"))
                    .contains("//" + leader);
            // and what tells of the process it answers itself
            assertThat(standby.get("/health").statusCode()).isEqualTo(200);
            assertThat(standby.get("/metrics/prometheus").body()).contains("moorage_leads 0");
            assertThat(standby.json("/moorage/v1/masters").getJsonArray("masters"))
                    .extracting(master -> ((JsonObject) master).getString("state"))
                    .containsExactlyInAnyOrder("LEADS", "STANDS_BY", "STANDS_BY");
            Await.eventually(
                    "the leader knows the capabilities of every master",
                    () -> standby.json("/moorage/v1/masters").getJsonArray("masters").stream()
                            .allMatch(master -> ((JsonObject) master)
                                    .getJsonArray("capabilities")
                                    .contains(Capabilities.WITNESSES)));
            assertThat(standby.get("/metrics/snapshot").body()).contains("\"master/elected\":0");
            agent.close();
        }
    }

    @Test
    void shouldLetTheLeaderJudgeWhoAsksOverTls(@TempDir Path data) throws Exception {
        var file = data.resolve("cluster.secret");
        var secret = ClusterSecret.create(file);
        try (var masters = new SeveralMasters(
                data,
                place -> Map.of(),
                config -> config.asking(
                        IdentityConfig.asking(Credentials.NONE, Acls.NONE).with(file)))) {
            // given
            var leader = masters.leader();
            var standby =
                    "https://%s/moorage/v1/weights".formatted(masters.standbys().getFirst());
            var authority = Certificates.fingerprint(Authority.of(secret).certificate());
            var client = HttpClient.newBuilder()
                    .sslContext(new KnownAuthorities(Set.of(authority), InstantSource.system()).context())
                    .build();
            var owner = "Bearer " + new Tokens(secret).ownersFrom(Instant.now());

            // when, then
            Await.eventually(
                    "the standby asks the leader",
                    () -> client.send(
                                            HttpRequest.newBuilder(URI.create(standby))
                                                    .header("authorization", owner)
                                                    .build(),
                                            BodyHandlers.ofString())
                                    .statusCode()
                            == 200);
            assertThat(client.send(HttpRequest.newBuilder(URI.create(standby)).build(), BodyHandlers.ofString())
                            .statusCode())
                    .as("of %s", leader)
                    .isEqualTo(401);
        }
    }

    @Test
    void shouldSendPluginsOfOtherProcessesToTheLeader(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, place -> Map.of(), UnaryOperator.identity())) {
            // given
            var leader = masters.leader();
            var standby = masters.at(masters.standbys().getFirst());

            // when, then
            Await.eventually(
                    "it is told where the leader is",
                    () -> standby.get(HostProtocol.PATH)
                            .headers()
                            .firstValue("location")
                            .equals(Optional.of("//" + leader + HostProtocol.PATH)));
        }
    }

    @Test
    void shouldPassStreamsOn(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, place -> Map.of(), UnaryOperator.identity())) {
            // given
            var leader = masters.leader();
            var standby = masters.at(masters.standbys().getFirst());
            Await.eventually(
                    "the standby knows the leader",
                    () -> standby.get("/moorage/v1/state").statusCode() == 200);

            // when
            var stream = standby.send(
                    HttpRequest.newBuilder(standby.uri("/moorage/v1/events")), BodyHandlers.ofInputStream());
            var agent = FakeAgent.registered(leader.port(), "host-1", Resources.of(1, 128, 10));

            // then
            try (var lines = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
                assertThat(lines.lines().anyMatch(line -> line.contains("host-1")))
                        .isTrue();
            }
            agent.close();
        }
    }

    @Test
    void shouldGoOnWithAllThatWasDecidedWhenTheLeaderEnds(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, this::keeper, UnaryOperator.identity())) {
            // given
            var first = masters.leader();
            var frameworkId =
                    keepers.get(first).await(SchedulerEvent.Subscribed.class).frameworkId();
            var agent = FakeAgent.registered(first.port(), "host-1", Resources.of(1, 128, 10));
            var epoch = agent.epoch.orElseThrow();
            Await.eventually(
                    "a turn after the put is released",
                    () -> masters.at(first).agent("host-1").getBoolean("connected"));

            // when
            masters.end(first);

            // then
            var next = masters.leader();
            assertThat(next).isNotEqualTo(first);
            var keeper = keepers.get(next);
            assertThat(keeper.awaitStart().state()).containsEntry("key", Blob.utf8("value"));
            assertThat(keeper.await(SchedulerEvent.Subscribed.class).frameworkId())
                    .isEqualTo(frameworkId);
            var again = agent.redial(next.port());
            assertThat(again.agentId).isEqualTo(agent.agentId);
            assertThat(again.epoch.orElseThrow().term()).isGreaterThan(epoch.term());
            assertThat(again.epoch.orElseThrow().clusterId()).isEqualTo(epoch.clusterId());

            // and when: the first one is back
            var back = masters.start(first);

            // then
            Await.eventually(
                    "it stands by",
                    () -> new JsonObject(back.get("/moorage/v1/ready").body())
                            .getString("leader", "")
                            .equals(next.toString()));
            assertThat(back.agent("host-1").getBoolean("connected")).isTrue();
            again.close();
        }
    }

    @Test
    void shouldSayThatNobodyLeadsWithoutAMajority(@TempDir Path data) throws Exception {
        try (var masters = new SeveralMasters(data, place -> Map.of(), UnaryOperator.identity())) {
            // given
            var last = masters.at(masters.leader());

            // when the standbys stop: a stopping leader would hand over, and its successor would lead for a moment
            masters.standbys().forEach(masters::end);

            // then
            Await.eventually(
                    "nobody leads", () -> last.get("/moorage/v1/ready").body().contains("no leader"));
            assertThat(last.get("/moorage/v1/ready").statusCode()).isEqualTo(503);
            Await.eventually(
                    "and the state is not known",
                    () -> last.get("/moorage/v1/state").statusCode() == 503);
            assertThat(last.get("/state").statusCode()).isEqualTo(503);
            var invalid = HttpRequest.newBuilder(last.uri("/moorage/v1/quota/web"))
                    .PUT(HttpRequest.BodyPublishers.ofString("{}"));
            assertThat(last.send(invalid).statusCode()).isEqualTo(400);
            var valid = invalid.PUT(HttpRequest.BodyPublishers.ofString("{\"limits\":{\"cpus\":1}}"));
            assertThat(last.send(valid).statusCode()).isEqualTo(503);
            assertThat(last.get("/health").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void shouldSayWhatIsWrongWithAListOfMasters() throws IOException {
        // given
        var one = new MasterAddress("127.0.0.1", 5050);
        var two = new MasterAddress("127.0.0.1", 5060);
        var three = new MasterAddress("no-such-host.invalid", 5050);
        var http = HttpConfig.on("127.0.0.1", 5050);

        // when, then
        assertThat(MasterGroup.of(List.of(two, three, one), http).own()).isEqualTo(one);
        assertThat(MasterConfig.in(Path.of("data"))
                        .listeningOn(HttpConfig.on("0.0.0.0", 5050))
                        .among(List.of(two, three, new MasterAddress("localhost", 5050)))
                        .http()
                        .hostname())
                .isEqualTo("localhost");
        assertThatThrownBy(() -> MasterGroup.of(List.of(one, two), http)).hasMessageContaining("3, 5 or 7 masters");
        assertThatThrownBy(() -> MasterGroup.of(List.of(one, two, two), http))
                .hasMessageContaining("contains a duplicate");
        assertThatThrownBy(() -> MasterGroup.of(List.of(one, two, three), HttpConfig.on("127.0.0.1", 5070)))
                .hasMessageContaining("none of the masters");
    }
}
