package io.moorage.grid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.Hazelcast;
import io.moorage.testing.Await;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A third member joins through the first, and its connection to the second takes seconds, as a tunnel between busy masters can. */
@Tag("full")
@Tag("faults")
class SlowConnectionTest {
    /** Longer than Hazelcast keeps a packet that has no connection, and shorter than the heartbeat timeout. */
    private static final int DELAY_SECONDS = 4;

    /** Enough keys to reach every partition. */
    private static final Map<String, byte[]> PAGES =
            IntStream.range(0, 300).boxed().collect(Collectors.toMap(key -> "1/" + key, key -> new byte[1]));

    private final int first = Ports.free();
    private final int second = Ports.free();
    private final int third = Ports.free();
    private final CompletableFuture<Boolean> slowConnection = new CompletableFuture<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<HazelcastGrid> members = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        slowConnection.complete(true);
        members.forEach(HazelcastGrid::close);
        thread.shutdownNow();
    }

    @Test
    void shouldLeaveNoPartitionLocked() throws Exception {
        // given
        var writer = start(first);
        start(second);
        assertThat(write(writer)).isTrue();
        awaitMigrations();

        // when
        try (var starter = Executors.newSingleThreadExecutor()) {
            var joining = starter.submit(() -> start(third));
            Await.until("the third member joins", () -> writer.members() == 3);
            slowConnection
                    .completeOnTimeout(true, DELAY_SECONDS, TimeUnit.SECONDS)
                    .join();
            joining.get();
        }

        // then
        assertThat(write(writer)).as("a write to every partition").isTrue();
        awaitMigrations();
        assertThat(writer.members()).isEqualTo(3);
    }

    private void awaitMigrations() {
        var partitions = Hazelcast.getHazelcastInstanceByName("moor-" + first).getPartitionService();
        Await.until("every partition has its owner and backup", partitions::isClusterSafe);
    }

    private static boolean write(HazelcastGrid member) {
        var written = new CompletableFuture<Boolean>();
        member.setPages(PAGES, written::complete);
        return written.join();
    }

    private HazelcastGrid start(int port) throws IOException {
        var config = new GridConfig("test-" + first, "127.0.0.1", port, List.of(), 8);
        var member = HazelcastGrid.start(config, new Loopback(port), thread, cause -> {});
        members.add(member);
        return member;
    }

    /** Names each member by its port. */
    private final class Loopback implements GridTransport {
        private final int port;

        Loopback(int port) {
            this.port = port;
        }

        @Override
        public String self() {
            return Integer.toString(port);
        }

        @Override
        public List<String> peers() {
            return IntStream.of(first, second, third)
                    .filter(other -> other != port)
                    .mapToObj(Integer::toString)
                    .toList();
        }

        @Override
        public void connect(String peer, Socket socket) throws IOException {
            int target = Integer.parseInt(peer);
            if (Set.of(port, target).equals(Set.of(second, third)) && members.size() == 2) {
                slowConnection.join();
            }
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
        }

        @Override
        public void accept(Socket socket) {}
    }
}
