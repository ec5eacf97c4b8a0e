package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Numbers the samples of each second, and keeps them until the masters confirm them. The masters ignore a number that they have had, so
 * a repeated report counts once. Times are those of {@link System#nanoTime}. Not thread-safe.
 */
final class TrafficReports {
    static final int SAMPLES_PER_REPORT_MAX = 200;
    /** While this many samples wait, the counters keep running, and their next sample covers a longer time. */
    static final int BACKLOG_MAX = 2_000;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<List<ObjectNode>> counted;
    private final Deque<Report> backlog = new ArrayDeque<>();
    private long sequence;
    private long takenAt;

    /** Sends one report to the masters. */
    @FunctionalInterface
    interface Sender {
        void send(ObjectNode report) throws IOException;
    }

    private record Report(long sequence, long at, List<ObjectNode> samples) {}

    /** @param counted returns the samples since its previous call */
    TrafficReports(Supplier<List<ObjectNode>> counted, long now) {
        this.counted = counted;
        takenAt = now;
    }

    void takeIfDue(long now) {
        if (now - takenAt >= INTERVAL_NANOS
                && backlog.stream().mapToInt(report -> report.samples().size()).sum() < BACKLOG_MAX) {
            take(now);
        }
    }

    /** A long sample gets the time of its beginning, so that old errors never look recent. */
    void take(long now) {
        long at = takenAt + Math.min(now - takenAt, INTERVAL_NANOS);
        takenAt = now;
        var samples = counted.get();
        for (int from = 0; from < samples.size(); from += SAMPLES_PER_REPORT_MAX) {
            int to = Math.min(samples.size(), from + SAMPLES_PER_REPORT_MAX);
            backlog.add(new Report(++sequence, at, samples.subList(from, to)));
        }
    }

    /** Sends the oldest report. Returns whether more are waiting. */
    boolean sendNext(Sender masters, long now) throws IOException {
        var report = backlog.peek();
        if (report != null) {
            var json = JsonNodeFactory.instance
                    .objectNode()
                    .put("sequence", report.sequence())
                    .put("ageMillis", TimeUnit.NANOSECONDS.toMillis(now - report.at()));
            json.putArray("samples").addAll(report.samples());
            masters.send(json);
            backlog.remove();
        }
        return !backlog.isEmpty();
    }
}
