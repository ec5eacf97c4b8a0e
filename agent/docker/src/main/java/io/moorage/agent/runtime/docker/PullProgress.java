package io.moorage.agent.runtime.docker;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The state of the layers of one image pull, and the time since it last changed. Thread-safe. */
final class PullProgress {
    private static final String DOWNLOADING = "Downloading";
    private static final Set<String> QUEUED = Set.of("Waiting", "Pulling fs layer");

    private record Layer(String status, long currentBytes, long receivedBytes, long totalBytes) {}

    private final LongSupplier nanos;
    private final AtomicLong anyPullNanos;
    private final Map<String, Layer> layers = new HashMap<>();
    private long changedNanos;

    /**
     * Begins to count from now.
     *
     * @param anyPullNanos when any pull of the agent last received data
     */
    PullProgress(LongSupplier nanos, AtomicLong anyPullNanos) {
        this.nanos = nanos;
        this.anyPullNanos = anyPullNanos;
        changedNanos = nanos.getAsLong();
    }

    /** Records a message of the engine. Repetitions and the countdown to a retry are not progress. */
    synchronized void record(String id, String status, long currentBytes, long totalBytes) {
        var before = layers.getOrDefault(id, new Layer("", 0, 0, 0));
        if (status.startsWith("Retrying")
                || (status.equals(before.status()) && currentBytes == before.currentBytes())) {
            return;
        }
        changedNanos = nanos.getAsLong();
        if (status.equals(DOWNLOADING)) {
            anyPullNanos.set(changedNanos);
            layers.put(id, new Layer(status, currentBytes, currentBytes, Math.max(totalBytes, currentBytes)));
        } else {
            layers.put(id, new Layer(status, currentBytes, before.totalBytes(), before.totalBytes()));
        }
    }

    /** The engine downloads only a few layers at once. A pull in its queue advances as long as another pull does. */
    synchronized Duration stalledFor() {
        long now = nanos.getAsLong();
        boolean queued = layers.values().stream().anyMatch(layer -> QUEUED.contains(layer.status()))
                && layers.values().stream().noneMatch(layer -> layer.status().equals(DOWNLOADING));
        if (queued && anyPullNanos.get() - changedNanos > 0) {
            changedNanos = anyPullNanos.get();
        }
        return Duration.ofNanos(now - changedNanos);
    }

    /** Returns the amounts of the layers whose download has begun. */
    synchronized String describe() {
        return "%d of %d MiB"
                .formatted(
                        layers.values().stream().mapToLong(Layer::receivedBytes).sum() >> 20,
                        layers.values().stream().mapToLong(Layer::totalBytes).sum() >> 20);
    }
}
