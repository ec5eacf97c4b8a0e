package io.moorage.cli.client;

import java.net.HttpURLConnection;
import java.time.Duration;

/** Reads the metrics of one particular master. No master forwards that request. */
public final class MemberMetrics {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private MemberMetrics() {}

    /**
     * Requests them with the scheme and trust of a client of the same cluster.
     *
     * @param member as {@code HOST:PORT}
     * @throws FailedException if that master does not respond, or needs a token of its own
     */
    public static Answer read(MasterClient cluster, String member, Invocation invocation) {
        var answer = client(cluster, member, invocation).send("GET", "/metrics", TIMEOUT);
        return answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                ? answer.orFail("Cannot read the metrics.", "")
                : answer;
    }

    /** Without a pinned CA, a master on another host proves nothing, so it gets only a token that was given for it. */
    static MasterClient client(MasterClient cluster, String member, Invocation invocation) {
        var client = cluster.at(MasterAddress.parse(member, "the list of masters"));
        return cluster.cluster().isPresent()
                        || (cluster.address().isLocal() && client.address().isLocal())
                ? client
                : client.bearing(Credential.of(client.address(), invocation));
    }
}
