package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A store that notices when its calls hang, as they do on a dead network mount. Thread-safe. */
public final class WatchedStore implements ObjectStore {
    static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    private final ObjectStore store;
    private final LongSupplier nanos;

    /** The calls that wait for the store, and not for the content of an upload. */
    private int waiting;

    private long activeNanos;

    private interface Call<T> {
        T run() throws IOException;
    }

    public WatchedStore(ObjectStore store, LongSupplier nanos) {
        this.store = store;
        this.nanos = nanos;
    }

    /** Returns an error message if calls are waiting and none has made progress for a while. {@code name} says what the store is for. */
    public static Optional<String> stall(ObjectStore store, String name) {
        return EncryptedStore.below(store) instanceof WatchedStore watched
                ? watched.silence()
                        .map(silence ->
                                "The store for %s has not responded for %d s.".formatted(name, silence.toSeconds()))
                : Optional.empty();
    }

    private synchronized Optional<Duration> silence() {
        return Optional.of(Duration.ofNanos(nanos.getAsLong() - activeNanos))
                .filter(silence -> waiting > 0 && silence.compareTo(SILENCE_MAX) >= 0);
    }

    private synchronized void count(int change) {
        if (change < 0 || waiting == 0) {
            activeNanos = nanos.getAsLong();
        }
        waiting += change;
    }

    private <T> T counted(int change, Call<T> call) throws IOException {
        count(change);
        try {
            return call.run();
        } finally {
            count(-change);
        }
    }

    @Override
    public String scheme() {
        return store.scheme();
    }

    @Override
    public void open(String location) {
        store.open(location);
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        var watched = new FilterInputStream(content) {
            @Override
            public int read(byte[] target, int offset, int wanted) throws IOException {
                return counted(-1, () -> content.read(target, offset, wanted));
            }
        };
        counted(1, () -> {
            store.put(key, watched, length);
            return key;
        });
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        return counted(1, () -> store.read(key, offset, length));
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        return counted(1, () -> store.list(directory));
    }

    @Override
    public void delete(String key) throws IOException {
        counted(1, () -> {
            store.delete(key);
            return key;
        });
    }
}
