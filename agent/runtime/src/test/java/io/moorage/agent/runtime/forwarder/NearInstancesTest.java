package io.moorage.agent.runtime.forwarder;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The host {@code localhost} is near, and the same host under its address is far. */
class NearInstancesTest {
    private static final Set<String> NEAR = Set.of("localhost");

    @Test
    void shouldShareConnectionsAmongNearInstancesOnly() throws IOException {
        try (var first = listen();
                var second = listen();
                var far = listen()) {
            var instances = new Instances(
                    List.of(
                            new Endpoint("127.0.0.1", far.getLocalPort()),
                            new Endpoint("localhost", first.getLocalPort()),
                            new Endpoint("localhost", second.getLocalPort())),
                    NEAR);

            assertThat(List.of(connect(instances), connect(instances), connect(instances), connect(instances)))
                    .containsOnly(first.getLocalPort(), second.getLocalPort());
        }
    }

    @Test
    void shouldUseAFarInstanceAtOnceWhenAllNearOnesRefuse() throws IOException {
        var refusing = new ArrayList<Socket>();
        try (var far = listen()) {
            var all = new ArrayList<>(List.of(new Endpoint("127.0.0.1", far.getLocalPort())));
            for (int i = 0; i < 8; i++) {
                refusing.add(new Socket());
                refusing.getLast().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                all.add(new Endpoint("localhost", refusing.getLast().getLocalPort()));
            }

            assertThat(connect(new Instances(all, NEAR))).isEqualTo(far.getLocalPort());
        } finally {
            for (var socket : refusing) {
                socket.close();
            }
        }
    }

    @Test
    void shouldKeepNearHostsInTheTableFile() throws IOException {
        var route = new Endpoint("127.200.0.1", 80);
        var table = new ForwardingTable(
                "127.200.0.0",
                7,
                Map.of(route, List.of()),
                Map.of(),
                Set.of(),
                false,
                Map.of(),
                Map.of(route, NEAR),
                Set.of());

        assertThat(ForwardingTable.parse(table.format())).isEqualTo(table);
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    private static int connect(Instances instances) throws IOException {
        try (var channel = instances.connect(new Traffic(), false, 0)) {
            return channel.socket().getPort();
        }
    }
}
