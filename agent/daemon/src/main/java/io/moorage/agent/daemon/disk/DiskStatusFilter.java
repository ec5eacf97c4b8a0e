package io.moorage.agent.daemon.disk;

import io.moorage.link.DiskAccount.Status;
import java.time.Duration;

/** Turns readings of a file system into a status that does not flap, since each change may alert an operator. Not thread-safe. */
public final class DiskStatusFilter {
    /** Gives the agent time to free space. */
    static final Duration WORSE_AFTER = Duration.ofSeconds(10);

    static final Duration BETTER_AFTER = Duration.ofMinutes(5);

    /** With this multiple of a threshold free, the status improves at once. */
    private static final double CLEAR_MARGIN = 1.25;

    private static final long LOW_BYTES_MAX = 10L << 30;
    private static final long LOW_INODES_MAX = 1_000_000;

    private Status status = Status.OK;
    private boolean first = true;
    private int trend;
    private long trendSinceNanos;

    public Status next(DiskSpace space, long nowNanos) {
        var read = statusOf(space, 1);
        if (first) {
            // A restart of the agent must not end a problem and begin it again.
            first = false;
            status = read;
        }
        int direction = Integer.signum(read.compareTo(status));
        if (direction != trend) {
            trend = direction;
            trendSinceNanos = nowNanos;
        }
        if (nowNanos - trendSinceNanos >= (trend > 0 ? WORSE_AFTER : BETTER_AFTER).toNanos()
                || statusOf(space, CLEAR_MARGIN).compareTo(status) < 0) {
            status = read;
            trend = 0;
        }
        return status;
    }

    private static Status statusOf(DiskSpace space, double margin) {
        double bytes = space.freeBytes() / margin;
        double inodes = space.inodes().free() / margin;
        if (bytes < space.reserveBytes() || inodes < space.reserveInodes()) {
            return Status.CRITICAL;
        }
        return bytes < Math.min(space.totalBytes() / 10, LOW_BYTES_MAX)
                        || inodes < Math.min(space.inodes().total() / 10, LOW_INODES_MAX)
                ? Status.LOW
                : Status.OK;
    }
}
