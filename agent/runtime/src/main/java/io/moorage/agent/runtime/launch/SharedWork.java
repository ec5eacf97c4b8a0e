package io.moorage.agent.runtime.launch;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/**
 * Work that several tasks need, such as a download. The first task does it, and the others wait and share its failure. If that task is
 * killed, the work is not done and has not failed. Thread-safe.
 *
 * @param <T> what waiting tasks may know about a running attempt
 */
public final class SharedWork<T> {
    private final Map<String, Attempt<T>> attempts = new ConcurrentHashMap<>();

    /** A run of the work. Its result is the cause of a failure. */
    private record Attempt<T>(T details, CompletableFuture<Optional<IOException>> result) {}

    /** The work, which blocks. */
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Does the work, or waits for the task that is doing it. The caller then checks whether the work is done.
     *
     * @param joins receives the running attempt's details, and returns whether its failure is also the caller's
     */
    public void run(String key, T details, Predicate<T> joins, Work work) throws IOException, InterruptedException {
        var own = new Attempt<>(details, new CompletableFuture<>());
        var running = Objects.requireNonNullElse(attempts.putIfAbsent(key, own), own);
        boolean shared = joins.test(running.details);
        if (running.equals(own)) {
            try {
                work.run();
            } catch (IOException e) {
                // A kill also interrupts I/O, which is no failure of the work.
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                attempts.remove(key, own);
                own.result.complete(Optional.of(e));
            } finally {
                attempts.remove(key, own);
                own.result.complete(Optional.empty());
            }
        }
        try {
            var failure = running.result.get();
            if (failure.isPresent() && shared) {
                throw failure.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    public Set<String> running() {
        return Set.copyOf(attempts.keySet());
    }
}
