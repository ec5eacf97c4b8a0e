package io.moorage.trust;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * An operator's certificate for a master's HTTPS port.
 *
 * <p>Agents, other masters and the CLI use that port too, and trust only the cluster's CA. The presented chain therefore
 * ends with a cluster certificate for the same key, and the CA's certificate. Other clients ignore the two (RFC 8446,
 * section 4.4.2).
 */
public final class OperatorCertificate {
    private final CertificateFiles files;
    private final Authority authority;
    private final InstantSource clock;
    private CertifiedKey loaded;
    private Identity endorsement;

    /** Loads the files, or throws an exception that names the invalid file. */
    public OperatorCertificate(CertificateFiles files, Authority authority, InstantSource clock) throws IOException {
        this.files = files;
        this.authority = authority;
        this.clock = clock;
        loaded = files.read();
        endorsement = endorse(loaded);
    }

    /** Returns a key manager that always presents the current certificate. */
    public IdentityKeys keys() {
        return new IdentityKeys(this);
    }

    /**
     * Reads the files again and returns whether they changed. Blocks.
     *
     * @throws IOException if they are invalid; the previous certificate stays in use
     */
    public boolean reload() throws IOException {
        var next = files.read();
        synchronized (this) {
            if (next.equals(loaded)) {
                return false;
            }
            endorsement = endorse(next);
            loaded = next;
            return true;
        }
    }

    public synchronized Instant expires() {
        return loaded.chain().getFirst().getNotAfter().toInstant();
    }

    synchronized CertifiedKey presented() {
        if (endorsement.ages(clock.instant())) {
            endorsement = endorse(loaded);
        }
        var chain = new ArrayList<>(loaded.chain());
        chain.add(endorsement.certificate());
        chain.add(endorsement.authority());
        return new CertifiedKey(loaded.key(), chain);
    }

    private Identity endorse(CertifiedKey own) {
        var certificate = authority.issue(
                own.chain().getFirst().getPublicKey(), new Peer(PeerRole.HTTPS, "master"), List.of(), clock.instant());
        return new Identity(own.key(), certificate, authority.certificate());
    }
}
