package io.moorage.workload.clock;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Internal;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Corrects a scheduler's stored times when it starts, so that its delays count elapsed time. It adds {@link
 * Start#clockStep} to each time, moves times that are still in the future to the present, and stores the changed records
 * again during the first turns.
 */
@Internal
public final class ClockCorrection {
    /** The timer that continues the writes. */
    public static final String TIMER = "moorage.clock-correction";

    /** The clocks of two masters may differ by this much without any correction. */
    public static final Duration TOLERANCE = Duration.ofSeconds(5);

    private static final int BYTES_PER_TURN_MAX = 256 * 1024;

    private final NavigableMap<String, Blob> unwritten = new TreeMap<>();
    private Duration step = Duration.ZERO;
    private Instant startedAt = Instant.EPOCH;
    private int inFuture;

    /** Returns the stored state with corrected times. Unreadable records stay as they are. */
    public SortedMap<String, Blob> correct(Start start, List<StoredTime> times) {
        step = start.clockStep();
        startedAt = start.now();
        var latest = startedAt.plus(TOLERANCE);
        for (var prefix : times.stream().map(StoredTime::keyPrefix).distinct().toList()) {
            var fields = times.stream()
                    .filter(time -> time.keyPrefix().equals(prefix))
                    .toList();
            start.state().subMap(prefix, prefix + Character.MAX_VALUE).forEach((key, value) -> {
                if (!step.isZero() || TimeFields.mayHaveTimeAfter(value, latest)) {
                    correct(key, value, fields);
                }
            });
        }
        if (unwritten.isEmpty()) {
            return start.state();
        }
        var state = new TreeMap<>(start.state());
        state.putAll(unwritten);
        return state;
    }

    private void correct(String key, Blob value, List<StoredTime> fields) {
        if (!(JsonText.parse(value.toUtf8()) instanceof Parsed.Document document)) {
            return;
        }
        var json = document.node();
        boolean changed = false;
        for (var field : fields) {
            var pointer = JsonPointer.compile(field.pointer());
            var stored = TimeFields.read(json.at(pointer));
            if (stored.isPresent() && json.at(pointer.head()) instanceof ObjectNode parent) {
                var corrected = stored.get().plusMillis(step.toMillis());
                var latest = startedAt.plus(field.aheadMax().apply(json));
                if (corrected.isAfter(latest.plus(TOLERANCE))) {
                    corrected = latest;
                    inFuture++;
                }
                TimeFields.replace(parent, pointer.last().getMatchingProperty(), corrected);
                changed |= !corrected.equals(stored.get());
            }
        }
        if (changed) {
            unwritten.put(key, Blob.utf8(JsonText.print(json)));
        }
    }

    /** Adds some of the corrected records to a batch, except those that the scheduler has written itself since. */
    public Batch addWrites(Batch batch, Instant now) {
        if (unwritten.isEmpty()) {
            return batch;
        }
        for (var call : batch.calls()) {
            if (call instanceof SchedulerCall.Put put) {
                unwritten.remove(put.key());
            } else if (call instanceof SchedulerCall.Delete delete) {
                unwritten.remove(delete.key());
            }
        }
        var calls = new ArrayList<>(batch.calls());
        for (int bytes = 0; bytes < BYTES_PER_TURN_MAX && !unwritten.isEmpty(); ) {
            var record = unwritten.pollFirstEntry();
            calls.add(new SchedulerCall.Put(record.getKey(), record.getValue()));
            bytes += record.getKey().length() + record.getValue().length();
        }
        if (!unwritten.isEmpty()) {
            calls.add(new SchedulerCall.SetTimer(TIMER, now));
        }
        return new Batch(calls);
    }

    /** Returns a warning for {@code moor doctor} during the first day after a correction. */
    public Optional<String> warning(Instant now) {
        if (now.isAfter(startedAt.plus(Duration.ofDays(1)))) {
            return Optional.empty();
        }
        if (inFuture > 0) {
            return Optional.of(
                    "Stored times were in the future when the scheduler started, so their delays began again. Check that the clocks of all masters are synchronized.");
        }
        return step.isZero()
                ? Optional.empty()
                : Optional.of("The leader's clock was set %s by %d s. Delays were not affected. Check its time service."
                        .formatted(
                                step.isNegative() ? "back" : "forward",
                                step.abs().plusMillis(500).toSeconds()));
    }
}
