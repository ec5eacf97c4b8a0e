package io.moorage.trust;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A private key and the certificates that are presented with it.
 *
 * @param chain the key's own certificate first
 */
record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
    CertifiedKey {
        chain = List.copyOf(chain);
    }

    @Override
    public String toString() {
        return "CertifiedKey[%s]".formatted(chain.getFirst().getSubjectX500Principal());
    }
}
