package io.moorage.trust;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a master has by the cluster secret: its authority, and a certificate of its own that it makes anew long before the last one ends. */
public final class MasterTrust {
    private final ClusterSecret secret;
    private final Authority authority;
    private final List<String> hosts;
    private final InstantSource clock;
    private final IdentityKeys keys = new IdentityKeys(this::identity);
    private volatile Supplier<Duration> lifetime = () -> TrustedPeers.CERTIFICATE_LIFE;
    private @Nullable Identity identity;
    private Duration issuedFor = Duration.ZERO;

    /** @param hosts names and addresses of this master, for browsers and other clients that know nothing of roles */
    public MasterTrust(ClusterSecret secret, Collection<String> hosts, InstantSource clock) {
        this.secret = secret;
        this.authority = Authority.of(secret, () -> lifetime.get());
        this.hosts = List.copyOf(hosts);
        this.clock = clock;
        // The first one that dials should not have to wait for it.
        identity();
    }

    /** Sets the source of the lifetime of new certificates. The master replaces its own when the value changes. */
    public void issueFor(Supplier<Duration> source) {
        lifetime = source;
    }

    public ClusterSecret secret() {
        return secret;
    }

    public Authority authority() {
        return authority;
    }

    /** What it shows at each handshake. */
    public IdentityKeys keys() {
        return keys;
    }

    /**
     * What the certificate of an agent may call it that comes from there. Never as this master is called: even a client that knows nothing
     * of roles then refuses an agent that poses as one.
     */
    public Set<String> namesOf(String address) {
        return hosts.contains(address) ? Set.of() : Set.of(address);
    }

    /** Lets in who may act as one of these. */
    public TrustedPeers trusting(PeerRole... roles) {
        return new TrustedPeers(authority.certificate(), Set.of(roles), clock);
    }

    private synchronized Identity identity() {
        Instant now = clock.instant();
        var present = identity;
        if (present == null || present.ages(now) || !issuedFor.equals(lifetime.get())) {
            issuedFor = lifetime.get();
            var key = Identity.newKey();
            var certificate = authority.issue(key.getPublic(), new Peer(PeerRole.MASTER, "master"), hosts, now);
            present = new Identity(key.getPrivate(), certificate, authority.certificate());
            identity = present;
        }
        return present;
    }
}
