package io.moorage.master.agents;

import io.moorage.trust.TrustedPeers;
import io.vertx.core.http.HttpServerRequest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Authenticates agents. A master with a cluster secret requires an agent certificate of the cluster. */
public final class AgentEntrance {
    private static final int REMEMBERED_MAX = 100_000;

    private final Optional<TrustedPeers> agents;

    /** For each name, the start of the valid certificate that was last presented to this process. Oldest entry first. */
    private final LinkedHashMap<String, Instant> lastPresented = new LinkedHashMap<>();

    /** @param agents absent if nobody is asked */
    public AgentEntrance(Optional<TrustedPeers> agents) {
        this.agents = agents;
    }

    /**
     * The name that the certificate is for; absent if nobody is asked for one.
     *
     * @throws CertificateException with a sentence for the agent that says why it is not let in
     */
    public Optional<String> enter(HttpServerRequest request) throws CertificateException {
        if (agents.isEmpty()) {
            return Optional.empty();
        }
        var name = agents.get().verify(request.sslSession()).name();
        remember(name, start(TrustedPeers.presented(request.sslSession())));
        return Optional.of(name);
    }

    /** Accepts an expired certificate too, unless its agent has used a later one. TLS has proven possession of the key. */
    String enterExpired(HttpServerRequest request) throws CertificateException {
        var chain = TrustedPeers.presented(request.sslSession());
        var name = agents.orElseThrow().verifyIgnoringDates(chain).name();
        if (isReplaced(name, start(chain))) {
            throw new CertificateException(Enrolment.replaced(name));
        }
        return name;
    }

    private synchronized void remember(String name, Instant start) {
        lastPresented.putLast(name, start);
        if (lastPresented.size() > REMEMBERED_MAX) {
            lastPresented.pollFirstEntry();
        }
    }

    private synchronized boolean isReplaced(String name, Instant start) {
        return lastPresented.getOrDefault(name, start).isAfter(start);
    }

    private static Instant start(Certificate... chain) {
        return ((X509Certificate) chain[0]).getNotBefore().toInstant();
    }
}
