package io.moorage.api.scheduler;

import io.moorage.api.Stable;

/**
 * The part of a framework that makes scheduling decisions. The host delivers events sequentially, from one thread at a
 * time.
 */
@Stable
public interface Scheduler {
    /**
     * Handles one event and returns the resulting calls. The calls of a batch are applied and committed together, and
     * their effects are released together.
     *
     * <p>This method may take up to five seconds and must not start threads that outlive the call. If it takes more
     * than one second, the host declines the offers in this event and in queued events so that other frameworks can use
     * them.
     *
     * <p>If this method throws, the event is not redelivered, the error is shown to the operator, and delivery
     * continues with the next event.
     *
     * <p>An offer that is unanswered for ten seconds is rescinded and filtered for a minute, doubling up to ten
     * minutes.
     */
    Batch on(Delivery delivery);
}
