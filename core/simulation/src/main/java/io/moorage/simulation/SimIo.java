package io.moorage.simulation;

import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import java.time.Instant;
import java.util.function.Consumer;

/** Implemented by a hosted factory that simulates the clients and servers with which its scheduler communicates. */
public interface SimIo {
    /** Performs a committed call. Results reach the incarnation that made it, if that still runs. */
    void perform(IoCall call, Instant now, Consumer<IoEvent> results);

    /** Called when an incarnation ends. */
    void reset();

    /** Called when the timeout of a request has passed. */
    void expire(Instant now);
}
