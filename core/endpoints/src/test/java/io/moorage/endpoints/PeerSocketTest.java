package io.moorage.endpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.api.cluster.RelayMark;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerSocketTest {
    private static PeerSocket peerOf(Socket accepted) throws IOException {
        return PeerSocket.find((InetSocketAddress) accepted.getRemoteSocketAddress(), (InetSocketAddress)
                accepted.getLocalSocketAddress());
    }

    @ParameterizedTest
    @CsvSource({"INET, 127.0.0.1", "INET, 127.0.0.9", "INET6, 127.0.0.1", "INET6, ::1"})
    void shouldFindTheUserAndTheMark(StandardProtocolFamily family, String host) throws IOException {
        // given
        assumeTrue(
                family == StandardProtocolFamily.INET
                        || NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null,
                "This host has no IPv6.");
        try (var server = new ServerSocket(0, 1, InetAddress.getByName(host));
                var client = SocketChannel.open(family)) {
            client.connect(server.getLocalSocketAddress());
            try (var accepted = server.accept()) {
                // then
                assertThat(peerOf(accepted)).isEqualTo(new PeerSocket(PeerSocket.ownUid(), false));

                // when
                client.setOption(StandardSocketOptions.IP_TOS, RelayMark.TRAFFIC_CLASS);

                // then
                assertThat(peerOf(accepted).relayed()).isTrue();
            }
        }
    }

    @Test
    void shouldNotTakeAClosedSocketForRoots() throws IOException {
        // given
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Socket(server.getInetAddress(), server.getLocalPort()).close();

            // when / then
            try (var accepted = server.accept()) {
                assertThatThrownBy(() -> peerOf(accepted)).hasMessageContaining("closed");
            }
        }
    }

    @Test
    void shouldNotTakeAListenerOnTheClientsPortForTheClient() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = (InetSocketAddress) listener.getLocalSocketAddress();

            assertThatThrownBy(() -> PeerSocket.find(address, new InetSocketAddress(address.getAddress(), 1)))
                    .hasMessageContaining("closed");
        }
    }

    @Test
    void shouldFailWithoutASocket() {
        var unused = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

        assertThatThrownBy(() -> PeerSocket.find(unused, unused)).hasMessageContaining("no socket");
    }

    @ParameterizedTest
    @CsvSource({
        "1000, 1000,     , true",
        "0,    1000,     , true",
        "1001, 1000,     , false",
        "1000, 0,        , false",
        "1000, 0,    1000, true",
        "1001, 0,    1000, false",
        "1001, 1000, 1001, false"
    })
    void shouldAcceptTheServersUserRootAndTheUserBehindSudo(int uid, int serverUid, String sudoUid, boolean owner) {
        assertThat(LocalOwner.isOwner(uid, serverUid, sudoUid)).isEqualTo(owner);
    }
}
