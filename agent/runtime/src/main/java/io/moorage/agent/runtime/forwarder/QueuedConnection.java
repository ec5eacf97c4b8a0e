package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Queue;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A client's connection to a port with a queue. What the client sends while it waits stays in the kernel's buffer.
 *
 * @param otherPort the undeclared port that the client wants, or 0
 */
record QueuedConnection(SocketChannel client, Queue queue, ConnectionLedger.Entry entry, int otherPort) {
    /** How long listed instances may refuse. One may have crashed, or be about to open a port that has no check. */
    private static final Duration REFUSALS_MAX = Duration.ofSeconds(10);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final Duration CLIENT_CHECK_INTERVAL = Duration.ofMillis(250);

    /**
     * A route in the current table.
     *
     * @param replaced opens with the next table
     */
    record Route(Instances instances, boolean marked, CountDownLatch replaced) {}

    interface Routes {
        /** Throws if the caller may no longer use the route. */
        Route current() throws IOException;
    }

    /** Returns a connection to an instance, once there is one. */
    SocketChannel connect(Routes routes, Traffic traffic) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(queue.waitSeconds());
        long retryUntil = System.nanoTime() + (otherPort == 0 ? REFUSALS_MAX.toNanos() : 0);
        while (true) {
            var route = routes.current();
            var refusal = Optional.<IOException>empty();
            if (route.instances().all().isEmpty()) {
                retryUntil = System.nanoTime() + REFUSALS_MAX.toNanos();
            } else {
                try {
                    return route.instances().connect(traffic, route.marked(), otherPort, entry::choose);
                } catch (IOException e) {
                    refusal = Optional.of(e);
                }
            }
            long now = System.nanoTime();
            if (refusal.isPresent() && (now - retryUntil >= 0 || now - deadline >= 0)) {
                throw refusal.get();
            }
            if (!entry.enqueue(queue.lengthMax(), Syscalls.peerHasEnded(client))) {
                throw new IOException(
                        "%d connections already wait for '%s'".formatted(queue.lengthMax(), queue.service()));
            }
            if (now - deadline >= 0) {
                throw new IOException("'%s' had no instance for %d s".formatted(queue.service(), queue.waitSeconds()));
            }
            var pause = refusal.isPresent() ? RETRY_PAUSE : CLIENT_CHECK_INTERVAL;
            var unused = route.replaced().await(Math.min(pause.toNanos(), deadline - now), TimeUnit.NANOSECONDS);
        }
    }
}
