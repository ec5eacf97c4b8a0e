package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The requests of one workload. Any thread may count, and one takes the samples. */
final class WorkloadCounts {
    static final int STATUSES = 1_000;

    private static final int IDLE_SAMPLES_MAX = 300;

    /** The HTTP requests since the proxy started, by status; 0 stands for none. */
    final Counters byStatus = new Counters(STATUSES);

    /** Whether {@link RequestCounts} has dropped it. */
    volatile boolean dropped;

    private final String id;
    private final AtomicInteger rejected = new AtomicInteger();
    private volatile String rejectedFor = "";
    /** Replaced at each change. It seldom has more than three. */
    private volatile ReleaseCounts[] releases = {};

    WorkloadCounts(String id) {
        this.id = id;
    }

    /** @param release empty for requests without an instance */
    ReleaseCounts of(String release) {
        for (var known : releases) {
            if (known.release.equals(release)) {
                return known;
            }
        }
        return open(release);
    }

    private synchronized ReleaseCounts open(String release) {
        for (var known : releases) {
            if (known.release.equals(release)) {
                return known;
            }
        }
        var opened = new ReleaseCounts(release);
        var more = Arrays.copyOf(releases, releases.length + 1);
        more[releases.length] = opened;
        releases = more;
        return opened;
    }

    /** Notes which limit of its queue a request has reached. The request itself is counted when it ends. */
    void rejected(String cause) {
        rejectedFor = cause;
        rejected.incrementAndGet();
    }

    /** Passes on a sample for each release with requests, and drops the releases that have long been idle. */
    synchronized void take(Consumer<ObjectNode> samples) {
        for (var release : releases) {
            release.take().ifPresent(sample -> samples.accept(sample.put("id", id)));
        }
        releases = Arrays.stream(releases)
                .filter(release -> release.idleSamples < IDLE_SAMPLES_MAX)
                .toArray(ReleaseCounts[]::new);
        int count = rejected.getAndSet(0);
        if (count > 0) {
            samples.accept(JsonNodeFactory.instance
                    .objectNode()
                    .put("id", id)
                    .put("rejected", count)
                    .put("rejectedFor", rejectedFor));
        }
    }

    boolean isIdle() {
        return releases.length == 0;
    }
}
