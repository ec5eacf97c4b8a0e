package io.moorage.master.storage;

import io.moorage.api.store.ObjectStore;
import io.moorage.master.secrets.EncryptionRecord;
import io.moorage.master.stores.EncryptedStore;
import io.moorage.master.stores.UnusableStoreException;
import io.moorage.trust.Keyring;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Encrypts the objects of a store while the record says so. Thread-safe.
 *
 * @param hasKeys whether the other masters have sent their keys
 */
public record StoreEncryption(EncryptionRecord state, Keyring keys, BooleanSupplier hasKeys) {
    private static final Duration KEY_WAIT_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    EncryptedStore wrap(ObjectStore raw) {
        return new EncryptedStore(raw, keys, state::encrypts, this::awaitKeys);
    }

    /** Without its key, an object would pass for absent. */
    private void awaitKeys() throws IOException {
        long start = System.nanoTime();
        while (!hasKeys.getAsBoolean() && state.encrypts()) {
            if (System.nanoTime() - start > KEY_WAIT_MAX.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new UnusableStoreException("This master has not received the keys of the store yet. Retry.");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
