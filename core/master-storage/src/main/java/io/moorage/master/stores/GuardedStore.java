package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import io.moorage.api.store.ObjectStore.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A store that refuses to work unless it is the one that the registry records. A store that is unmounted, emptied or replaced thus
 * neither passes for one without objects nor is filled again. It also repeats calls after transient errors. Thread-safe; blocks.
 */
public final class GuardedStore implements ObjectStore {
    /** A directory is checked for every call. A bucket is not unmounted, and each request has a price. */
    static final Duration REMOTE_CHECK_INTERVAL = Duration.ofSeconds(10);

    static final List<Duration> RETRY_PAUSES = List.of(Duration.ofMillis(200), Duration.ofSeconds(1));

    /** A call that fails later has timed out, or was repeated by the store itself. */
    private static final Duration RETRY_WITHIN = Duration.ofSeconds(5);

    private static final int REPEATED_BYTES_MAX = 8 << 20;

    private final Supplier<StoreSite> sites;
    private final StoreRegistry registry;
    private final Evidence evidence;
    private volatile Optional<Found> found = Optional.empty();
    private volatile boolean unwritable;

    /** What the cluster knows that it has stored, for a store without a record. */
    public interface Evidence {
        /** Returns whether the store lacks all of some kind of data that must be in it. */
        boolean contradicts(ObjectStore store) throws IOException;
    }

    private record Found(StoreSite site, String id, ObjectStore store, long atNanos) {}

    private interface Call<T> {
        T run() throws IOException;
    }

    /** {@code sites} returns the same site until its settings change. */
    public GuardedStore(Supplier<StoreSite> sites, StoreRegistry registry, Evidence evidence) {
        this.sites = sites;
        this.registry = registry;
        this.evidence = evidence;
    }

    public StoreSite site() {
        return sites.get();
    }

    public Optional<StoreRecord> record() {
        return registry.read();
    }

    @Override
    public String scheme() {
        return site().location().contains("://") ? site().location().replaceFirst("://.*", "") : "file";
    }

    @Override
    public void open(String location) {
        throw new IllegalStateException("The store is open.");
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        boolean repeatable = content.markSupported() && length <= REPEATED_BYTES_MAX;
        if (repeatable) {
            content.mark(REPEATED_BYTES_MAX + 1);
        }
        var site = site();
        var store = attempt(true, this::forWriting);
        try {
            attempt(repeatable || length == 0, () -> {
                if (repeatable) {
                    content.reset();
                }
                store.put(key, content, length);
                return key;
            });
        } catch (IOException e) {
            attempt(true, this::forReading);
            if (e instanceof UnusableStoreException) {
                unwritable = true;
            }
            throw e;
        }
        attempt(true, this::forReading); // A file system may have been unmounted meanwhile.
        if (!site.equals(site())) {
            throw new UnusableStoreException(UnusableStoreException.MOVED);
        }
        unwritable = false;
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        return attempt(true, () -> {
            try {
                return forReading().read(key, offset, length);
            } catch (NoSuchFileException missing) {
                forReading();
                throw missing;
            }
        });
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        return attempt(true, () -> {
            var entries = forReading().list(directory);
            forReading();
            return entries;
        });
    }

    @Override
    public void delete(String key) throws IOException {
        attempt(true, () -> {
            // A full store can take no marker until something is deleted.
            (registry.leads() ? forReading() : forWriting()).delete(key);
            return key;
        });
    }

    /** Throws what is wrong with the store. On the leader, it also creates or corrects the record. */
    public void check() throws IOException {
        attempt(true, this::forWriting);
        var record = registry.read();
        if (record.isPresent() && unwritable) {
            put(StoreRecord.marker(record.get().id()), InputStream.nullInputStream(), 0);
        }
        if (record.isPresent()
                && site().recordedDirectory().isEmpty()
                && !record.get().directory().isEmpty()) {
            registry.write(record.get().id(), ""); // The default store has moved here.
        }
    }

    /** Returns whether the cluster's store is not where this master looks. An outage is no verdict. */
    public boolean isMissing() throws IOException {
        found = Optional.empty();
        return locate().isEmpty();
    }

    /** Makes {@link StoreSite#own} the cluster's store. Its ID is new, so the former store is refused if it returns. */
    public synchronized void adopt() throws IOException {
        var id = UUID.randomUUID().toString();
        site().own().put(StoreRecord.marker(id), InputStream.nullInputStream(), 0);
        registry.write(id, site().recordedDirectory());
    }

    private ObjectStore forWriting() throws IOException {
        if (registry.read().isEmpty()) {
            adoptFirst();
        }
        return forReading();
    }

    private synchronized void adoptFirst() throws IOException {
        // In this order, because only a leader's state is certain to have the record.
        if (!registry.leads() && registry.read().isEmpty()) {
            throw new UnusableStoreException("The leading master has not opened the store yet.");
        }
        if (registry.read().isEmpty()) {
            forReading();
            adopt();
        }
    }

    private ObjectStore forReading() throws IOException {
        return locate().orElseThrow(() -> new UnusableStoreException(
                "The masters' store is missing: %s. If it is lost, an operator can run 'moor store accept'."
                        .formatted(site().causesOfLoss())));
    }

    private Optional<ObjectStore> locate() throws IOException {
        var record = registry.read();
        if (record.isEmpty()) {
            return evidence.contradicts(site().own()) ? Optional.empty() : Optional.of(site().own());
        }
        var site = site();
        var id = record.get().id();
        var recent = found.filter(last -> last.id().equals(id)
                && last.site().equals(site)
                && !last.store().scheme().equals("file")
                && System.nanoTime() - last.atNanos() < REMOTE_CHECK_INTERVAL.toNanos());
        if (recent.isPresent()) {
            return recent.map(Found::store);
        }
        var store = site.find(record.get());
        found = store.map(present -> new Found(site, id, present, System.nanoTime()));
        return store;
    }

    private static <T> T attempt(boolean repeatable, Call<T> call) throws IOException {
        long start = System.nanoTime();
        for (int retries = 0; ; retries++) {
            try {
                return call.run();
            } catch (IOException e) {
                var error = UnusableStoreException.classify(e);
                if (!repeatable
                        || error instanceof UnusableStoreException
                        || error instanceof NoSuchFileException
                        || retries == RETRY_PAUSES.size()
                        || System.nanoTime() - start > RETRY_WITHIN.toNanos()) {
                    throw error;
                }
            }
            try {
                Thread.sleep(RETRY_PAUSES.get(retries));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("The master is stopping.");
            }
        }
    }
}
