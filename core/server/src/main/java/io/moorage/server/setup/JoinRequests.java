package io.moorage.server.setup;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.PinnedCluster;
import io.moorage.cli.text.ControlCharacters;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** Sends the request with which a host joins. Hosts are often set up together, so it waits for masters that are starting or busy. */
final class JoinRequests {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private JoinRequests() {}

    static <R> R send(PinnedCluster cluster, ApiRequest<?, R> request, Invocation invocation)
            throws InterruptedException {
        long start = System.nanoTime();
        for (boolean first = true; ; first = false) {
            boolean last = System.nanoTime() - start > TIMEOUT.toNanos();
            try {
                var response = cluster.client(invocation).send(request);
                // A conflict means that another ingress changed the launch policy at the same moment.
                if (last || !(response.unavailable() || response.conflict())) {
                    if (response.ok()) {
                        return request.read(response);
                    }
                    throw FailedException.refused(
                            "The cluster did not admit this host.",
                            response.reason(),
                            response.unavailable() || response.conflict()
                                    ? "Check the masters with 'moor doctor' on one of their hosts, and repeat this command."
                                    : "Run 'moor setup --invite SERVICE' on a master's host, and copy its new line.");
                }
            } catch (FailedException failed) {
                if (last
                        || !(failed.getCause() instanceof SocketException
                                || failed.getCause() instanceof SocketTimeoutException)) {
                    throw failed;
                }
            }
            if (first) {
                invocation
                        .err()
                        .println(ControlCharacters.escape("Waiting up to %d minutes for a leader at %s."
                                .formatted(TIMEOUT.toMinutes(), cluster.urls())));
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }
}
