package io.moorage.master.stores;

import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.Map;

/** A lock for each key of a store, which writers share and a conversion has alone. Thread-safe. */
final class KeyLocks {
    private static final int EXCLUSIVE = -1;

    private final Map<String, Integer> holders = new HashMap<>();

    synchronized void share(String key) throws InterruptedIOException {
        try {
            while (holders.getOrDefault(key, 0) == EXCLUSIVE) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The master is stopping.");
        }
        holders.merge(key, 1, Integer::sum);
    }

    synchronized boolean tryExclusive(String key) {
        return holders.putIfAbsent(key, EXCLUSIVE) == null;
    }

    synchronized void release(String key) {
        holders.computeIfPresent(key, (same, count) -> count > 1 ? count - 1 : null);
        notifyAll();
    }
}
