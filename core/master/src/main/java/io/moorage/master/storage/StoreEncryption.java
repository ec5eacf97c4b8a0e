package io.moorage.master.storage;

import io.moorage.api.Blob;
import io.moorage.api.store.ObjectStore;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.plugins.StoreRecords;
import io.moorage.engine.state.Decided;
import io.moorage.link.previous.PreviousMasters;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.stores.EncryptedStore;
import io.moorage.master.stores.UnusableStoreException;
import io.moorage.trust.Keyring;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides whether the store encrypts, which it does unless a master could not read that. A master that is down may run either
 * release, so the registry records since when all have been seen upgraded. Thread-safe.
 */
public final class StoreEncryption {
    private static final String RECORD = "encryption";
    private static final Duration KEY_WAIT_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final MasterLoop loop;
    private final Keyring keys;
    private final Supplier<List<Set<String>>> otherMasters;
    private final BooleanSupplier hasKeys;
    private volatile boolean createdCluster;

    /**
     * Reads nothing yet.
     *
     * @param otherMasters their capabilities
     * @param hasKeys whether the other masters have sent their keys
     */
    public StoreEncryption(
            MasterLoop loop, Keyring keys, Supplier<List<Set<String>>> otherMasters, BooleanSupplier hasKeys) {
        this.loop = loop;
        this.keys = keys;
        this.otherMasters = otherMasters;
        this.hasKeys = hasKeys;
    }

    /** Called on the loop. The masters of a new cluster run the release of its first leader. */
    public void began(Decided decided) {
        createdCluster = decided.equals(Decided.EMPTY);
    }

    EncryptedStore wrap(ObjectStore raw) {
        return new EncryptedStore(raw, keys, this::encrypts, this::awaitKeys);
    }

    /** Returns the time after which no unencrypted object was begun, if that holds. */
    Optional<Instant> since() {
        return loop.committed()
                .flatMap(decided -> StoreRecords.read(decided, RECORD))
                .map(Blob::toUtf8)
                .filter(text -> !text.isEmpty())
                .map(Instant::parse);
    }

    /** Brings the record up to date, on the leader. */
    void record(Instant now) {
        boolean encrypts = encrypts();
        if (encrypts != since().isPresent()) {
            var record = Blob.utf8(encrypts ? now.toString() : "");
            loop.published().epoch().ifPresent(epoch -> loop.offer(epoch, new Command.RecordStore(RECORD, record)));
        }
    }

    /** Returns whether every master that can lead reads what this version writes. */
    public boolean encrypts() {
        return !PreviousMasters.canLead(otherMasters.get(), createdCluster || since().isPresent());
    }

    /** Without its key, an object would pass for absent. */
    private void awaitKeys() throws IOException {
        long start = System.nanoTime();
        while (!hasKeys.getAsBoolean() && encrypts()) {
            if (System.nanoTime() - start > KEY_WAIT_MAX.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new UnusableStoreException("This master has not received the keys of the store yet. Retry.");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
