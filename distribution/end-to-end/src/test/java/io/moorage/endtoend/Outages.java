package io.moorage.endtoend;

import io.moorage.cli.client.FailedException;
import io.moorage.testing.Await;
import io.moorage.testing.Poller;
import java.time.Duration;

/** Settings for waiting while masters are down or starting, when requests fail or are rejected. */
final class Outages {
    /** For work that takes tens of seconds of CPU time on a busy machine. */
    static final Duration LONG_TIMEOUT = Duration.ofMinutes(4);

    static final Poller AWAIT = Await.retryingOn(FailedException.class, AssertionError.class);
    static final Poller AWAIT_LONG = AWAIT.atMost(LONG_TIMEOUT);

    private Outages() {}
}
