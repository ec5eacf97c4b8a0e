package io.moorage.agent.runtime.forwarder;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * Connects a client of a route without a queue. The client is already accepted, and many clients with several addresses, such as
 * libpq, try the next one only if the connection is refused or times out. So while no instance accepts connections, the route refuses
 * new clients, and those that it has accepted wait a little before they are reset.
 *
 * @param steer updates the kernel's open ports after an outage has begun or ended
 */
record DirectConnection(QueuedConnection.Routes routes, int otherPort, Runnable steer) {
    /** Longer than libpq's shortest timeout. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private static final Duration PROBE_PAUSE = Duration.ofMillis(100);

    /** Ends the probes of a route that nobody uses any more. */
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(1);

    SocketChannel connect(Traffic traffic) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        while (true) {
            var route = routes.current();
            try {
                return route.instances().connect(traffic, route.marked(), otherPort);
            } catch (IOException e) {
                // An undeclared port shares its route with all others.
                if (otherPort != 0 || !route.instances().triesAll()) {
                    throw e;
                }
                if (route.instances().beginOutage()) {
                    steer.run();
                    Thread.startVirtualThread(() -> probe(route));
                }
                do {
                    if (System.nanoTime() - deadline >= 0) {
                        throw e;
                    }
                    Thread.sleep(PROBE_PAUSE);
                } while (routes.current().instances().inOutage());
            }
        }
    }

    private void probe(QueuedConnection.Route route) {
        long deadline = System.nanoTime() + OUTAGE_MAX.toNanos();
        try {
            do {
                Thread.sleep(PROBE_PAUSE);
            } while (System.nanoTime() - deadline < 0 && route.instances().inOutage() && !accepts(route));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            route.instances().endOutage();
            steer.run();
        }
    }

    private static boolean accepts(QueuedConnection.Route route) {
        try {
            route.instances().connect(new Traffic(), route.marked(), 0).close();
            return true;
        } catch (IOException stillDown) {
            return false;
        }
    }
}
