package io.moorage.registry;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a Raft server within a time limit. Ratis itself waits a day for a thread that is stuck. */
final class RaftServerShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(RaftServerShutdown.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private RaftServerShutdown() {}

    /** Returns whether the server has closed in time. An interruption does not end the wait. */
    static boolean close(RaftServer.Division division) {
        boolean closed = CompletableFuture.supplyAsync(
                        () -> closeWithoutLimit(division),
                        task -> Thread.ofPlatform()
                                .name("registry-close")
                                .daemon()
                                .start(task))
                .completeOnTimeout(false, TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (!closed) {
            LOG.warn(
                    "The Raft server did not shut down within {} s; its log will need crash recovery.",
                    TIMEOUT.toSeconds());
        }
        return closed;
    }

    private static boolean closeWithoutLimit(RaftServer.Division division) {
        try {
            division.getRaftServer().close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("The Raft server did not shut down cleanly; its log will need crash recovery.", e);
        }
        // Ratis does not wait for a close that another thread has begun.
        while (division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSING) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return true;
    }
}
