package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** The requests of one release since the last report. Any thread may count, and one takes the samples. */
final class ReleaseCounts {
    /** Stands for the latency of a request to which no instance responded. */
    static final long NO_LATENCY = -1;

    /** The masters' buckets: ten for each power of ten, from 0.1 ms to 100 s, and one for all above. */
    private static final long[] BOUNDS_MICROS = LongStream.concat(
                    LongStream.iterate(1, scale -> scale * 10)
                            .flatMap(scale -> LongStream.of(100, 125, 150, 200, 250, 300, 400, 500, 600, 800)
                                    .map(step -> step * scale))
                            .limit(61),
                    LongStream.of(Long.MAX_VALUE))
            .toArray();

    /** The bucket of {@link #NO_LATENCY}. */
    private static final int UNTIMED = BOUNDS_MICROS.length;

    final String release;
    /** The samples in a row that were empty. */
    int idleSamples;

    // A request is in exactly one counter, so the numbers of a sample agree although they are read one by one.
    private final Counters served = new Counters(UNTIMED + 1);
    private final Counters failed = new Counters(UNTIMED + 1);
    private final LongAdder sumMicros = new LongAdder();

    ReleaseCounts(String release) {
        this.release = release;
    }

    void add(boolean error, long latencyNanos) {
        int bucket = UNTIMED;
        if (latencyNanos != NO_LATENCY) {
            long micros = latencyNanos / 1_000;
            int found = Arrays.binarySearch(BOUNDS_MICROS, micros);
            bucket = found >= 0 ? found : -found - 1;
            sumMicros.add(micros);
        }
        (error ? failed : served).increment(bucket);
    }

    /** Returns the counts, if there are any, and resets them. */
    Optional<ObjectNode> take() {
        var buckets = JsonNodeFactory.instance.arrayNode();
        long requests = 0;
        long errors = 0;
        for (int bucket = 0; bucket <= UNTIMED; bucket++) {
            long failures = failed.take(bucket);
            long count = served.take(bucket) + failures;
            requests += count;
            errors += failures;
            if (count > 0 && bucket != UNTIMED) {
                buckets.addArray().add(BOUNDS_MICROS[bucket]).add(count);
            }
        }
        idleSamples = requests == 0 ? idleSamples + 1 : 0;
        if (requests == 0) {
            return Optional.empty();
        }
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("release", release)
                .put("requests", requests)
                .put("errors", errors)
                .put("latencySumMicros", sumMicros.sumThenReset());
        json.set("latencyMicros", buckets);
        return Optional.of(json);
    }
}
