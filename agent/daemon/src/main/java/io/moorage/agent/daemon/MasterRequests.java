package io.moorage.agent.daemon;

import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Matches requests to the master with their responses, which bypass the engine and its journal. Thread-safe. */
final class MasterRequests {
    private static final long TIMEOUT_SECONDS = 120;

    private final Map<Long, CompletableFuture<ToAgent>> pending = new ConcurrentHashMap<>();
    private final AtomicLong requestIds = new AtomicLong();
    private volatile Optional<Consumer<ToMaster>> master = Optional.empty();

    void registered(Consumer<ToMaster> link) {
        master = Optional.of(link);
    }

    /** Returns a test whether the link that is open now still is. */
    BooleanSupplier currentLink() {
        var link = master;
        return () -> link.isPresent() && link.equals(master);
    }

    void disconnected() {
        master = Optional.empty();
        pending.values().forEach(response -> response.completeExceptionally(new IOException("disconnected")));
    }

    void received(long requestId, ToAgent message) {
        var response = pending.get(requestId);
        if (response != null) {
            response.complete(message);
        }
    }

    /** Returns the response, or empty if the master does not respond. Blocks. */
    <T extends ToAgent> Optional<T> send(LongFunction<ToMaster> request, Class<T> type) throws InterruptedException {
        long id = requestIds.incrementAndGet();
        var response = new CompletableFuture<ToAgent>();
        pending.put(id, response);
        try {
            var link = master;
            if (link.isEmpty()) {
                return Optional.empty();
            }
            link.get().accept(request.apply(id));
            return Optional.of(type.cast(response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS)));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } finally {
            pending.remove(id, response);
        }
    }
}
