package io.moorage.endpoints;

import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Limits the memory of the response bodies that wait for their readers. A body that responses share counts once. Thread-safe. */
final class BodyBudget {
    private final long bytesMax;
    private final IdentityHashMap<Buffer, Integer> readers = new IdentityHashMap<>();
    private final Map<String, Integer> responsesByCaller = new HashMap<>();
    private long bytes;

    BodyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Returns the action that releases the body, which may run repeatedly. The body that crosses the limit is still admitted. A caller
     * without a waiting response has twice the limit, so that another caller's slow readers do not lock it out.
     */
    synchronized Optional<Runnable> take(Buffer body, String caller) {
        if (!readers.containsKey(body)) {
            if (bytes >= (responsesByCaller.containsKey(caller) ? bytesMax : 2 * bytesMax)) {
                return Optional.empty();
            }
            bytes += body.length();
        }
        readers.merge(body, 1, Integer::sum);
        responsesByCaller.merge(caller, 1, Integer::sum);
        var released = new AtomicBoolean();
        return Optional.of(() -> {
            if (!released.getAndSet(true)) {
                release(body, caller);
            }
        });
    }

    private synchronized void release(Buffer body, String caller) {
        responsesByCaller.computeIfPresent(caller, (same, count) -> count == 1 ? null : count - 1);
        if (readers.merge(body, -1, Integer::sum) == 0) {
            readers.remove(body);
            bytes -= body.length();
        }
    }
}
