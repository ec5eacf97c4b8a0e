package io.moorage.discovery.proxy;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The settings of a proxy.
 *
 * @param host the address of the HTTP port and the service ports
 * @param httpPort the port that routes by host name; 0 picks a free one
 * @param https the address that terminates TLS, if any
 * @param servicePorts selects the service ports to open
 * @param groups the groups to serve; empty for all services
 * @param trusted the clients whose {@code X-Forwarded-*} headers are passed on
 */
public record ProxyConfig(
        String host,
        int httpPort,
        Optional<InetSocketAddress> https,
        IntPredicate servicePorts,
        Set<String> groups,
        TrustedClients trusted,
        Timeouts timeouts) {

    /**
     * How long the proxy waits.
     *
     * @param drain for open requests and connections, before an instance or the proxy stops
     * @param client for a client to send all headers of a request or more of its body, or to read more of the response
     * @param server for an instance to respond, or to send more of a response whose length is known
     */
    public record Timeouts(Duration drain, Duration client, Duration server) {
        /** Of a TCP connection, a WebSocket or a streamed response, and between the requests of a connection. */
        static final long SILENCE_MILLIS = 3_600_000;

        private static final long HALF_CLOSED_MILLIS_MAX = 300_000;

        /** Returns how long a connection may be silent after one side has closed its half, and has probably left. */
        long halfClosedMillis() {
            return Math.min(HALF_CLOSED_MILLIS_MAX, server.toMillis());
        }
    }
}
