package io.moorage.master.alerts;

import io.moorage.api.Blob;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns findings into messages, and delivers them in order. A message is stored before it is sent. It is repeated, with the same ID,
 * only if its delivery failed or could not be recorded. One thread calls all methods but {@link #error}.
 */
final class AlertQueue {
    /** While the queue is full, changes wait and are then sent together. A problem that ends meanwhile is never sent. */
    static final int MESSAGES_MAX = 20;

    private static final Logger LOG = LoggerFactory.getLogger(AlertQueue.class);

    private final Duration delay;
    private final Predicate<Blob> store;
    private final Function<String, Optional<String>> webhook;
    private final AlertTracker tracker;
    private AlertState state;
    private boolean stored = true;
    private Duration announceAt = Duration.ZERO;
    private Duration retryAt = Duration.ZERO;
    private volatile Optional<String> error = Optional.empty();

    /**
     * Continues from a stored state.
     *
     * @param store starts to store a state, and returns whether it is durable yet
     * @param webhook posts a body, and returns the error
     */
    AlertQueue(Duration delay, Blob initial, Predicate<Blob> store, Function<String, Optional<String>> webhook) {
        this.delay = delay;
        this.store = store;
        this.webhook = webhook;
        tracker = new AlertTracker(delay);
        state = AlertState.decode(initial);
    }

    Optional<String> error() {
        return error;
    }

    void observe(Findings findings, AlertBody body, Duration elapsed, Instant now) {
        tracker.observe(findings, state.open(), elapsed);
        if (state.queue().size() < MESSAGES_MAX && elapsed.compareTo(announceAt) >= 0) {
            var changes = tracker.takeChanges(state.open(), now);
            if (!changes.isEmpty()) {
                announceAt = elapsed.plus(delay);
                update(state.announce(changes, body.write(changes, now)));
            }
        }
    }

    /** Sends at most one message. Blocks. */
    void deliver(Duration elapsed, Instant now) {
        stored = stored || store.test(state.encode());
        if (!stored || state.queue().isEmpty() || elapsed.compareTo(retryAt) < 0) {
            return;
        }
        var result = webhook.apply(state.queue().getFirst());
        if (!result.equals(error)) {
            result.ifPresentOrElse(
                    cause -> LOG.warn("Cannot deliver alerts; retrying. {}", cause),
                    () -> LOG.info("Alerts are delivered again."));
        }
        error = result;
        if (result.isEmpty()) {
            update(state.delivered(now));
        } else {
            retryAt = elapsed.plus(delay);
        }
    }

    private void update(AlertState next) {
        state = next;
        stored = store.test(next.encode());
    }
}
