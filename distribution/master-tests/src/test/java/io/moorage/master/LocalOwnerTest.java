package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.cluster.RelayMark;
import io.moorage.hosting.link.ToHost;
import io.moorage.master.identity.Acls;
import io.moorage.master.server.HttpConfig;
import io.moorage.testing.Await;
import io.moorage.testing.OtherUser;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a cluster without a secret, only a direct connection from the owner's Unix user needs no token. */
class LocalOwnerTest {
    private static final String STATE = "/moorage/v1/state";
    private static final String WEIGHT = "/moorage/v1/weights/red";
    private static final String THREE = "{\"weight\":3}";

    @TempDir
    private Path data;

    private static String token(RunningMaster master, String rights) {
        var created = Asker.nobody(master)
                .ask("POST", "/moorage/v1/tokens", "{\"principal\":\"ann\",\"ttlSeconds\":600,%s}".formatted(rights));
        return new JsonObject(created.body()).getString("token");
    }

    @Test
    void shouldLetAPresentedTokenDecide() throws IOException {
        try (var master = RunningMaster.start(data, Map.of())) {
            // given
            var readOnly = token(master, "\"readOnly\":true");

            // then
            for (var owner : List.of(Asker.nobody(master), Asker.basic(master, "framework", "unchecked"))) {
                assertThat(owner.ask("PUT", WEIGHT, THREE).statusCode()).isEqualTo(200);
            }
            for (var reader : List.of(Asker.bearer(master, readOnly), Asker.basic(master, "ann", readOnly))) {
                assertThat(reader.ask("GET", STATE, "").statusCode()).isEqualTo(200);
                assertThat(reader.ask("PUT", WEIGHT, THREE).statusCode()).isEqualTo(403);
            }
            for (var invalid : List.of(
                    Asker.bearer(master, "wrong"), Asker.bearer(master, ""), Asker.basic(master, "ann", "moor1.x.y"))) {
                assertThat(invalid.ask("GET", STATE, "").statusCode()).isEqualTo(401);
            }
            try (var host = FakeHost.bearing(master.port(), "brought", readOnly)) {
                assertThat(host.await(ToHost.Refused.class).sentence()).contains("MOOR_TOKEN");
            }
        }
    }

    @Test
    void shouldNotTakeRelayedTrafficForTheOwners() throws IOException {
        try (var master = RunningMaster.start(data, Map.of());
                var relay = new Socket(InetAddress.getLoopbackAddress(), master.port())) {
            for (var header : List.of(RelayMark.HEADER, "Forwarded", "X-Forwarded-For")) {
                // when
                var answer = master.send(
                        Asker.nobody(master).request("GET", STATE, "").header(header, "proxy"));

                // then
                assertThat(answer.statusCode()).isEqualTo(401);
                assertThat(answer.body()).contains("through a proxy", "moor token create");
            }

            for (var puller :
                    List.of("docker/27.5.1 go/go1.22", "containerd/v2.0.0", "containers/5.30", "libpod/5.0")) {
                var pull = Asker.nobody(master).request("GET", STATE, "").header("User-Agent", puller);
                assertThat(master.send(pull).statusCode()).isEqualTo(401);
            }

            // when
            relay.setTrafficClass(RelayMark.TRAFFIC_CLASS);
            relay.getOutputStream()
                    .write("GET /state HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));

            // then
            assertThat(new String(relay.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 401");
        }
    }

    @Test
    void shouldRequireATokenFromTheOwnerIfAFlagSaysSo() throws IOException {
        try (var master = Asker.start(data, Acls.NONE, "ops")) {
            assertThat(Asker.nobody(master).ask("GET", STATE, "").statusCode()).isEqualTo(401);
        }
    }

    @Test
    @Tag("root")
    void shouldRequireATokenFromAnotherUser() throws Exception {
        try (var master = RunningMaster.start(data, Map.of())) {
            assertThat(OtherUser.curl(master.uri(STATE))).startsWith("401").contains("Unix user " + OtherUser.UID);
            assertThat(OtherUser.curl(master.uri("/state"), "-u", "framework:unchecked"))
                    .startsWith("401");
            assertThat(OtherUser.curl(master.uri("/moorage/v1/agent")))
                    .startsWith("403")
                    .contains("Cannot admit the agent");
            assertThat(OtherUser.curl(master.uri("/moorage/v1/peer/keys"))).startsWith("403");
            assertThat(OtherUser.curl(master.uri("/health"))).startsWith("200");
            assertThat(OtherUser.curl(master.uri(STATE), "--oauth2-bearer", token(master, "\"roles\":[\"red\"]")))
                    .startsWith("200");
        }
    }

    @Test
    @Tag("root")
    void shouldAdmitAnotherUserWithInsecureListen() throws Exception {
        var config = RunningMaster.config(data, Map.of())
                .listeningOn(HttpConfig.on("127.0.0.1", 0).insecure());
        try (var master = RunningMaster.start(config)) {
            assertThat(OtherUser.curl(master.uri(WEIGHT), "-X", "PUT", "-d", THREE))
                    .startsWith("200");
        }
    }

    @Test
    @Tag("root")
    void shouldNotLendTheOwnersIdentityThroughAStandby() throws Exception {
        try (var masters = new SeveralMasters(data, address -> Map.of(), config -> config)) {
            // given
            var uri = URI.create("http://" + masters.standbys().getFirst() + WEIGHT);
            Await.eventually(
                    "the standby forwards the owner's change",
                    () -> send(uri, "PUT", THREE).statusCode() == 200);
            var created = send(
                    uri.resolve("/moorage/v1/tokens"),
                    "POST",
                    "{\"principal\":\"ann\",\"ttlSeconds\":600,\"admin\":true}");
            var admin = new JsonObject(created.body()).getString("token");

            // then
            assertThat(OtherUser.curl(uri, "-X", "PUT", "-d", THREE)).startsWith("401");
            assertThat(OtherUser.curl(uri, "-X", "PUT", "-d", THREE, "-H", "Connection: via"))
                    .startsWith("401");
            assertThat(OtherUser.curl(uri, "-X", "PUT", "-d", THREE, "-u", "framework:unchecked"))
                    .startsWith("401");
            assertThat(OtherUser.curl(uri.resolve(STATE))).startsWith("401");
            assertThat(OtherUser.curl(uri, "-X", "PUT", "-d", THREE, "--oauth2-bearer", admin))
                    .startsWith("200");
            assertThat(OtherUser.curl(uri.resolve(STATE), "--oauth2-bearer", admin))
                    .startsWith("200");
            assertThat(send(uri, "PUT", THREE).statusCode()).isEqualTo(200);
        }
    }

    @Test
    @Tag("root")
    void shouldAdmitOnlyTheOwnerToTheRegistrysPort() throws Exception {
        try (var masters = new SeveralMasters(data, address -> Map.of(), config -> config)) {
            // given
            var uri = URI.create("http://127.0.0.1:%d/ratis.grpc.AdminProtocolService/groupList"
                    .formatted(masters.leader().member().port()));

            // then
            assertThat(callRegistry(OtherUser.UID, uri, "Accept: */*"))
                    .contains("grpc-status: 7", "Unix user " + OtherUser.UID);
            assertThat(callRegistry(0, uri, "X-Forwarded-For: 192.0.2.1")).contains("grpc-status: 7", "proxy");
            assertThat(callRegistry(0, uri, "Accept: */*")).contains("grpc-status: 13", "without a request");
        }
    }

    private static String callRegistry(int uid, URI uri, String header) throws Exception {
        return OtherUser.curlAs(
                uid, uri, "--http2-prior-knowledge", "-iXPOST", "-H", "Content-Type: application/grpc", "-H", header);
    }

    @Test
    @Tag("slow")
    void shouldAcceptTheTokensOfAFormerLeader() throws Exception {
        try (var masters = new SeveralMasters(data, address -> Map.of(), config -> config)) {
            // given
            var former = masters.leader();
            var token = token(masters.at(former), "\"readOnly\":true");
            for (var standby : masters.standbysOf(former).toList()) {
                Await.until(
                        "the standby has the keys of all masters",
                        () -> new JsonArray(Asker.nobody(standby)
                                                .ask("GET", "/moorage/v1/peer/store-keys", "")
                                                .body())
                                        .size()
                                == 3);
            }

            // when
            masters.end(former);

            // then
            var reader = Asker.bearer(masters.at(masters.leader()), token);
            Await.until(
                    "the new leader responds",
                    () -> reader.ask("GET", STATE, "").statusCode() != 503);
            assertThat(reader.ask("GET", STATE, "").statusCode()).isEqualTo(200);
        }
    }

    private static HttpResponse<String> send(URI uri, String method, String body) throws Exception {
        var request = HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofString(body));
        return RunningMaster.HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
