package io.moorage.grid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("faults")
class OutgoingSocketTest {
    @Test
    void shouldNotBindToTheHashedAddressOfTheMember() throws IOException {
        // given
        var bound = new CopyOnWriteArrayList<Boolean>();
        var transport = new GridTransport() {
            @Override
            public String self() {
                return "first";
            }

            @Override
            public List<String> peers() {
                return List.of("second");
            }

            @Override
            public void connect(String peer, Socket socket) throws IOException {
                bound.add(socket.isBound());
                throw new IOException("The peer is down.");
            }

            @Override
            public void accept(Socket socket) {}
        };
        int port = Ports.free();
        var config = new GridConfig("test-" + port, "127.0.0.1", port, List.of(), 8);

        // when
        try (var thread = Executors.newSingleThreadScheduledExecutor()) {
            HazelcastGrid.start(config, transport, thread, cause -> {}).close();
        }

        // then
        assertThat(bound).containsOnly(false);
    }
}
