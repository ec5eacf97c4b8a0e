package io.moorage.master.stores;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchedStoreTest {
    private final List<Optional<String>> seen = new ArrayList<>();
    private long nanos;
    private final WatchedStore store = new WatchedStore(new SlowStore(), () -> nanos);

    @Test
    void shouldBlameTheStoreOnlyWhileACallWaitsForIt() throws IOException {
        var slowClient = new InputStream() {
            @Override
            public int read() {
                waitLong();
                return -1;
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                return read();
            }
        };

        waitLong();
        store.put("key", slowClient, 0);
        waitLong();

        assertThat(seen)
                .containsExactly(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of("The store for logs has not responded for 20 s."),
                        Optional.empty());
    }

    private void waitLong() {
        nanos += WatchedStore.SILENCE_MAX.toNanos();
        seen.add(WatchedStore.stall(store, "logs"));
    }

    private final class SlowStore implements ObjectStore {
        @Override
        public String scheme() {
            return "slow";
        }

        @Override
        public void open(String location) {}

        @Override
        public void put(String key, InputStream content, long length) throws IOException {
            content.readAllBytes();
            waitLong();
        }

        @Override
        public byte[] read(String key, long offset, int length) {
            return new byte[0];
        }

        @Override
        public List<Entry> list(String directory) {
            return List.of();
        }

        @Override
        public void delete(String key) {}
    }
}
