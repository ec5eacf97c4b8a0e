package io.moorage.master.identity;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Computes slow password hashes one at a time, so that wrong passwords can occupy only one core. Thread-safe. */
final class PasswordChecks {
    static final int WAITING_MAX = 128;

    private final Executor thread;
    private final Map<Attempt, CompletableFuture<Void>> waiting = new HashMap<>();

    /** A password that has not been checked yet. */
    record Attempt(StoredPasswords passwords, String principal, String secret) {
        @Override
        public String toString() {
            return "Attempt of '%s'".formatted(principal);
        }
    }

    PasswordChecks() {
        this(new ThreadPoolExecutor(
                0,
                1,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("moorage-passwords").factory()));
    }

    PasswordChecks(Executor thread) {
        this.thread = thread;
    }

    /** Starts a check or joins an equal one. Returns nothing if too many are waiting. */
    synchronized Optional<CompletableFuture<Void>> offer(Attempt attempt) {
        return waiting.size() < WAITING_MAX || waiting.containsKey(attempt)
                ? Optional.of(start(attempt))
                : Optional.empty();
    }

    /** Ignores the limit. This is for open streams, which a full queue must not keep open. */
    synchronized CompletableFuture<Void> start(Attempt attempt) {
        return waiting.computeIfAbsent(attempt, added -> CompletableFuture.runAsync(() -> verify(added), thread));
    }

    private void verify(Attempt attempt) {
        try {
            attempt.passwords().verify(attempt.principal(), attempt.secret());
        } finally {
            synchronized (this) {
                waiting.remove(attempt);
            }
        }
    }
}
