package io.moorage.cli.client;

import java.time.Duration;

/** Reads the metrics of one particular master. No master forwards that request. */
public final class MemberMetrics {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private MemberMetrics() {}

    /**
     * Requests them with the scheme, token and trust of a client of the same cluster.
     *
     * @param member as {@code HOST:PORT}
     * @throws FailedException if that master does not respond
     */
    public static Answer read(MasterClient cluster, String member) {
        return cluster.at(MasterAddress.parse(member, "the list of masters")).send("GET", "/metrics", TIMEOUT);
    }
}
