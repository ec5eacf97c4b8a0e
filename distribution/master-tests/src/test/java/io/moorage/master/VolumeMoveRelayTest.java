package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Resources;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.MoveProtocol;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.master.identity.IdentityConfig;
import io.moorage.master.identity.Tokens;
import io.moorage.testing.Await;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.IdentityKeys;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import io.moorage.trust.TrustedPeers;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Admission to the relay of a move, on a real master with TLS. */
class VolumeMoveRelayTest {
    private final Authority authority;
    private final Master master;
    private final String token;

    VolumeMoveRelayTest(@TempDir Path data) throws Exception {
        var secret = ClusterSecret.create(data.resolve("secret"));
        authority = Authority.of(secret);
        token = new Tokens(secret).ownersFrom(Instant.now());
        master = Master.start(RunningMaster.config(data.resolve("master"), Map.of())
                .asking(IdentityConfig.OPEN.with(data.resolve("secret"))));
        master.ready().get(60, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() {
        master.close();
    }

    @Test
    void shouldAdmitOnlyTheHolderAndTheTargetWhileTheMoveLasts() throws Exception {
        var one = client(Optional.of("one"));
        var two = client(Optional.of("two"));
        try (var holder = register(one, "one");
                var target = register(two, "two")) {
            post(one, "create", "{\"sizeMib\": 1, \"agent\": \"one\"}");
            var created = order(holder, volume -> true);
            var copy = new VolumeCopy(
                    created,
                    1,
                    VolumeCopy.State.CURRENT,
                    Instant.EPOCH,
                    0,
                    false,
                    Duration.ZERO,
                    "",
                    Optional.empty(),
                    Optional.empty());
            holder.say(new ToMaster.VolumeReport(2, new AgentVolumes(List.of(copy), false)));
            order(holder, volume -> volume.source().isEmpty());
            post(one, "move", "{\"agent\": \"two\"}");
            var move = order(target, volume -> volume.move().isPresent()).move().orElseThrow();
            var query = "volume=%s&move=%s".formatted(created.id(), move.id());

            assertRejected(one, query + "&side=target");
            assertRejected(two, query + "&side=source");
            assertRejected(two, query + "0&side=target");
            assertRejected(client(Optional.of("three")), query + "&side=target");
            assertRejected(client(Optional.empty()), query + "&side=target");
            var sides = List.of(connect(one, query + "&side=source"), connect(two, query + "&side=target"));
            Await.until("both are paired", () -> sides.stream().allMatch(types -> types.contains(MoveProtocol.PAIRED)));

            post(one, "move", "{\"agent\": \"one\"}");
            assertRejected(two, query + "&side=target");
            Await.atMost(MoveProtocol.HEARTBEAT_INTERVAL.multipliedBy(MoveProtocol.SILENT_INTERVALS_MAX - 2))
                    .until(
                            "both are disconnected",
                            () -> sides.stream().allMatch(types -> types.contains(MoveProtocol.ERROR)));
        }
    }

    private FakeAgent register(HttpClient client, String name) {
        var agent = FakeAgent.current(client, "wss", master.port(), name, Resources.of(1, 128, 1024));
        agent.say(new ToMaster.VolumeReport(1, AgentVolumes.NONE));
        agent.await(ToAgent.VolumeOrders.class);
        return agent;
    }

    private static NamedVolume order(FakeAgent agent, Predicate<NamedVolume> expected) {
        return Await.until(
                        "the order arrives",
                        () -> agent.await(ToAgent.VolumeOrders.class).volumes(),
                        orders -> orders.stream().anyMatch(expected))
                .getFirst();
    }

    private void post(HttpClient client, String action, String body) throws Exception {
        var request = HttpRequest.newBuilder(uri("https", "named-volumes/orders/" + action))
                .header("content-type", "application/json")
                .header("authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
    }

    private void assertRejected(HttpClient client, String query) {
        assertThatThrownBy(() -> connect(client, query))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        e -> assertThat(e.getResponse().statusCode()).isEqualTo(403));
    }

    /** Returns the types of the messages as they arrive. */
    private List<Byte> connect(HttpClient client, String query) {
        var types = new CopyOnWriteArrayList<Byte>();
        client.newWebSocketBuilder()
                .buildAsync(uri("wss", "agent/volume-move?" + query), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
                        types.add(data.get());
                        return WebSocket.Listener.super.onBinary(socket, data, last);
                    }
                })
                .join();
        return types;
    }

    private URI uri(String scheme, String path) {
        return URI.create("%s://127.0.0.1:%d/moorage/v1/%s".formatted(scheme, master.port(), path));
    }

    private HttpClient client(Optional<String> agent) throws GeneralSecurityException {
        var key = Identity.newKey();
        var keys = agent.stream()
                .map(name -> authority.issue(key.getPublic(), new Peer(PeerRole.AGENT, name), List.of(), Instant.now()))
                .map(certificate -> new Identity(key.getPrivate(), certificate, authority.certificate()))
                .map(identity -> new IdentityKeys(() -> identity));
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(
                keys.toArray(KeyManager[]::new),
                new TrustManager[] {
                    new TrustedPeers(authority.certificate(), Set.of(PeerRole.MASTER), InstantSource.system())
                },
                null);
        return HttpClient.newBuilder().sslContext(context).build();
    }
}
