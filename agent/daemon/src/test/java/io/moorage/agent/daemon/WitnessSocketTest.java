package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.agent.engine.AgentInput;
import io.moorage.api.AgentId;
import io.moorage.codec.RecordCodec;
import io.moorage.link.PeerMessage;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WitnessSocketTest {
    /** An address that this host does not have. Nothing is sent to it. */
    private static final String ELSEWHERE = "203.0.113.77";

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int SENDS_MAX = 600;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldListenOnAllAddressesOnlyBehindNat(@TempDir Path data) throws IOException {
        assertThat(socket(data, "127.0.0.1", 0, false).listenAddress()).contains("127.0.0.1");
        assertThat(socket(data, ELSEWHERE, 0, false).listenAddress()).contains("0.0.0.0");
        assertThat(socket(data, ELSEWHERE, 0, true).listenAddress()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDependOnTheMastersHostsOnlyInTheMesh(boolean meshed, @TempDir Path data) throws Exception {
        var query = new PeerMessage.Query(new AgentId("a1"), "nonce", false);
        var bytes = RecordCodec.cbor(PeerMessage.class).encode(query);
        var received = new LinkedBlockingQueue<AgentInput>();
        try (var peer = new DatagramSocket(0, LOOPBACK)) {
            int port = freePort();
            socket(data, LOOPBACK.getHostAddress(), port, meshed).start(received::add);

            // Datagrams are lost until the port is bound.
            AgentInput first = null;
            for (int sent = 0; first == null && sent < SENDS_MAX; sent++) {
                peer.send(new DatagramPacket(new byte[] {(byte) 0x9f}, 1, LOOPBACK, port));
                peer.send(new DatagramPacket(bytes, bytes.length, LOOPBACK, port));
                first = received.poll(50, TimeUnit.MILLISECONDS);
            }

            assertThat(first)
                    .isEqualTo(new AgentInput.FromPeer(LOOPBACK.getHostAddress(), peer.getLocalPort(), query, meshed));
        }
    }

    private WitnessSocket socket(Path data, String ip, int port, boolean meshed) {
        var masters = new KnownMasters(List.of(new Address("203.0.113.1", 5050)), data);
        return new WitnessSocket(vertx, masters, ip, port, meshed);
    }

    private static int freePort() throws IOException {
        try (var socket = new DatagramSocket(0, LOOPBACK)) {
            return socket.getLocalPort();
        }
    }
}
