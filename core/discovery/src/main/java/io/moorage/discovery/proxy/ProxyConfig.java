package io.moorage.discovery.proxy;

import java.time.Duration;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The settings of a proxy.
 *
 * @param host the address of all listeners
 * @param httpPort the port that routes by host name; 0 picks a free one
 * @param servicePorts selects the service ports to open
 * @param groups the groups to serve; empty for all services
 * @param drainTimeout how long open requests and connections delay the stop of an instance, or of the proxy
 */
public record ProxyConfig(
        String host, int httpPort, IntPredicate servicePorts, Set<String> groups, Duration drainTimeout) {}
