package io.moorage.registry;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a Raft server within a time limit. Ratis itself waits a day for a thread that is stuck. */
final class RaftServerShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(RaftServerShutdown.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private RaftServerShutdown() {}

    /** Returns whether the server is closed. An interruption does not end the wait. */
    static boolean close(RaftServer server) {
        CompletableFuture.runAsync(
                        () -> closeWithoutLimit(server),
                        task -> Thread.ofPlatform()
                                .name("registry-close")
                                .daemon()
                                .start(task))
                .completeOnTimeout(null, TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        boolean closed = server.getLifeCycleState() == LifeCycle.State.CLOSED;
        if (!closed) {
            LOG.warn(
                    "The Raft server did not shut down within {} s; its log will need crash recovery.",
                    TIMEOUT.toSeconds());
        }
        return closed;
    }

    private static void closeWithoutLimit(RaftServer server) {
        try {
            server.close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("The Raft server did not shut down cleanly; its log will need crash recovery.", e);
        }
    }
}
