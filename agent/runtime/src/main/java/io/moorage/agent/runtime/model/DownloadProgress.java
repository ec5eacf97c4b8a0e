package io.moorage.agent.runtime.model;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** The state of one model's download. One thread writes it, and any may read it. */
final class DownloadProgress {
    private final AtomicLong presentBytes = new AtomicLong();
    private volatile long totalBytes;
    private volatile String obstacle = "";

    void begin(long present, long total) {
        presentBytes.set(present);
        totalBytes = total;
        obstacle = "";
    }

    void add(long bytes) {
        presentBytes.addAndGet(bytes);
        obstacle = "";
    }

    void retrying(String cause) {
        obstacle = cause;
    }

    long remainingBytes() {
        return Math.max(0, totalBytes - presentBytes.get());
    }

    String describe() {
        long present = presentBytes.get();
        long total = totalBytes;
        var amount = total <= 0 || present > total
                ? size(present)
                : "%s of %s (%d %%)".formatted(size(present), size(total), 100 * present / total);
        return obstacle.isEmpty() ? amount : amount + "; retrying because " + obstacle;
    }

    static String size(long bytes) {
        return bytes < 1 << 30
                ? String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20))
                : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1 << 30));
    }
}
