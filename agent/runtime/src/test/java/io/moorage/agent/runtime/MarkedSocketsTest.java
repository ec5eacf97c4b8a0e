package io.moorage.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.cluster.RelayMark;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkedSocketsTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldMarkALoopbackConnectionAsRelayed(boolean marked) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket = new Socket()) {
            MarkedSockets.connect(socket, (InetSocketAddress) server.getLocalSocketAddress(), 10_000, marked);

            assertThat(socket.getTrafficClass()).isEqualTo(RelayMark.TRAFFIC_CLASS);
        }
    }
}
