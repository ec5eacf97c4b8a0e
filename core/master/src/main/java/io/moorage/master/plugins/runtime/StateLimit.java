package io.moorage.master.plugins.runtime;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.state.PluginEntries;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The limit on the stored state of all plugins together, which keeps that state small enough to load. Requests are
 * rejected before a plugin sees them, because a plugin's memory cannot be rolled back afterwards.
 */
public record StateLimit(long maxBytes) {
    private static final String PROPERTY = "moorage.state.maxBytes";
    private static final long MIB = 1024 * 1024;

    /** The heap that a master needs without any state. */
    private static final long RESERVED_BYTES = 96 * MIB;

    /** Covers the stored bytes, their copy in the grid, the decoded objects and a response that lists them all. */
    public static final int HEAP_PER_STORED_BYTE = 12;

    private static final int BYTES_PER_TASK = 1_000;
    private static final int TASKS_MAX = 1_000_000;

    private static final Set<String> ALLOWED_METHODS = Set.of("GET", "HEAD", "OPTIONS", "DELETE");

    public static StateLimit ofThisProcess() {
        long byHeap = (Runtime.getRuntime().maxMemory() - RESERVED_BYTES) / HEAP_PER_STORED_BYTE;
        return new StateLimit(Long.getLong(PROPERTY, Math.max(MIB, byHeap)));
    }

    /** Returns how many running tasks the heap has room for. Their records then take about half of this limit. */
    public int tasksMax() {
        return (int) Math.min(TASKS_MAX, maxBytes / BYTES_PER_TASK);
    }

    /** Returns whether plugins should delete old history. That begins below the level of the alert. */
    public boolean underPressure(long usedBytes) {
        return usedBytes >= 0.75 * maxBytes;
    }

    public boolean nearlyFull(long usedBytes) {
        return usedBytes >= 0.95 * maxBytes;
    }

    /** Returns the error for a request that may add to a full state. */
    public Optional<String> rejection(Request request, long usedBytes) {
        // Marathon kills tasks with POST /v2/tasks/delete.
        boolean allowed = ALLOWED_METHODS.contains(request.method())
                || (request.method().equals("POST") && request.path().endsWith("/delete"));
        return allowed || usedBytes < maxBytes ? Optional.empty() : Optional.of(message(usedBytes));
    }

    /** Returns the error for a batch that adds to a state of twice the limit. The margin is for work already accepted. */
    public Optional<String> rejection(Batch batch, Map<String, Blob> stored, long usedBytes) {
        return usedBytes / 2 < maxBytes || growth(batch, stored) <= 0
                ? Optional.empty()
                : Optional.of(message(usedBytes));
    }

    private static long growth(Batch batch, Map<String, Blob> stored) {
        var sizes = new HashMap<String, Long>();
        for (var call : batch.calls()) {
            if (call instanceof SchedulerCall.Put put) {
                sizes.put(put.key(), PluginEntries.bytes(put.key(), put.value()));
            } else if (call instanceof SchedulerCall.Delete delete) {
                sizes.put(delete.key(), 0L);
            }
        }
        return sizes.entrySet().stream()
                .mapToLong(size -> size.getValue() - PluginEntries.bytes(size.getKey(), stored.get(size.getKey())))
                .sum();
    }

    private String message(long usedBytes) {
        return String.format(
                Locale.ROOT,
                "Cannot store the change: the master's state is full (%.1f MiB, limit %.1f MiB). Remove services or jobs (history is trimmed automatically), "
                        + "or restart the masters with a larger heap (MOOR_JAVA_OPTS=-Xmx<size>).",
                (double) usedBytes / MIB,
                (double) maxBytes / MIB);
    }
}
