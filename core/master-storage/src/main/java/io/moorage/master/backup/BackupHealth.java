package io.moorage.master.backup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Tracks whether backups are late or failing. It uses monotonic time, so a clock step raises no alarm. Thread-safe. */
final class BackupHealth {
    static final Duration LATE = Duration.ofMinutes(15);
    static final Duration RETRY = Duration.ofMinutes(1);

    private final Supplier<Duration> interval;
    private final LongSupplier nanos;
    private OptionalLong dueSince = OptionalLong.empty();
    private Optional<String> failure = Optional.empty();
    private Optional<String> warning = Optional.empty();
    private long failedAt;
    private long failures;

    BackupHealth(Supplier<Duration> interval, LongSupplier nanos) {
        this.interval = interval;
        this.nanos = nanos;
    }

    synchronized void due() {
        dueSince = OptionalLong.of(dueSince.orElseGet(nanos));
    }

    synchronized void notDue() {
        dueSince = OptionalLong.empty();
        failure = Optional.empty();
    }

    synchronized void reset() {
        succeeded(List.of());
    }

    synchronized void succeeded(List<String> warnings) {
        notDue();
        warning = warnings.stream().findFirst();
    }

    synchronized void failed(String message) {
        failure = Optional.of(message);
        failedAt = nanos.getAsLong();
        failures++;
    }

    synchronized boolean isFailing() {
        return failure.isPresent();
    }

    synchronized boolean mayAttempt() {
        return failure.isEmpty()
                || nanos.getAsLong() - failedAt >= Math.min(interval.get().toNanos(), RETRY.toNanos());
    }

    synchronized long failures() {
        return failures;
    }

    synchronized Optional<String> problem() {
        boolean late = dueSince.isPresent() && nanos.getAsLong() - dueSince.getAsLong() >= LATE.toNanos();
        return failure.or(() -> late
                ? Optional.of(
                        "A backup is more than %d minutes late. The store is slow, or agents are still reconnecting."
                                .formatted(LATE.toMinutes()))
                : warning);
    }
}
