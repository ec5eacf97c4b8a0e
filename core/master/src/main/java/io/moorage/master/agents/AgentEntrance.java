package io.moorage.master.agents;

import io.moorage.endpoints.LocalOwner;
import io.moorage.trust.TrustedPeers;
import io.vertx.core.http.HttpServerRequest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Authenticates agents. A master with a cluster secret requires an agent certificate, and any other the local owner. */
public final class AgentEntrance {
    private static final int REMEMBERED_MAX = 100_000;

    private final Optional<TrustedPeers> agents;

    /** For each name, the start of the valid certificate that was last presented to this process. Oldest entry first. */
    private final LinkedHashMap<String, Instant> lastPresented = new LinkedHashMap<>();

    /** @param agents absent without a cluster secret */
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
            var refusal = LocalOwner.refusal(request);
            if (refusal.isPresent()) {
                throw new CertificateException(
                        "Cannot admit the agent: %s. Run it as the master's user or as root, or give the cluster a secret."
                                .formatted(refusal.get()));
            }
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
