package io.moorage.endpoints;

import io.vertx.core.buffer.Buffer;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Limits the memory of the response bodies that wait for their readers. A body that responses share counts once. Thread-safe. */
final class BodyBudget {
    private final long bytesMax;
    private final IdentityHashMap<Buffer, Integer> readers = new IdentityHashMap<>();
    private long bytes;

    BodyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Returns the action that releases the body, which may run repeatedly. The body that crosses the limit is still admitted. */
    synchronized Optional<Runnable> take(Buffer body) {
        if (!readers.containsKey(body)) {
            if (bytes >= bytesMax) {
                return Optional.empty();
            }
            bytes += body.length();
        }
        readers.merge(body, 1, Integer::sum);
        var released = new AtomicBoolean();
        return Optional.of(() -> {
            if (!released.getAndSet(true)) {
                release(body);
            }
        });
    }

    private synchronized void release(Buffer body) {
        if (readers.merge(body, -1, Integer::sum) == 0) {
            readers.remove(body);
            bytes -= body.length();
        }
    }
}
