package io.moorage.trust;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Shows the identity of the moment at each handshake, so that a renewed certificate needs no restart. A handshake asks for the key and for
 * the certificate one after the other, by a name that it was given first; the identity before the present one is kept for that.
 */
public final class IdentityKeys extends X509ExtendedKeyManager {
    private final Supplier<CertifiedKey> source;
    private long generation;
    private @Nullable CertifiedKey present;
    private @Nullable CertifiedKey former;

    /** @param source must be fast: it is asked at each handshake */
    public IdentityKeys(Supplier<Identity> source) {
        this.source = () -> {
            var identity = source.get();
            return new CertifiedKey(identity.key(), List.of(identity.certificate(), identity.authority()));
        };
    }

    IdentityKeys(OperatorCertificate certificate) {
        source = certificate::presented;
    }

    private synchronized @Nullable CertifiedKey named(@Nullable String alias) {
        if (Long.toString(generation).equals(alias)) {
            return present;
        }
        return Long.toString(generation - 1).equals(alias) ? former : null;
    }

    private synchronized @Nullable String aliasFor(@Nullable String... keyTypes) {
        var current = source.get();
        if (!current.equals(present)) {
            former = present;
            present = current;
            generation++;
        }
        return Arrays.asList(keyTypes).contains(current.key().getAlgorithm()) ? Long.toString(generation) : null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
        var certified = named(alias);
        return certified == null ? null : certified.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
        var certified = named(alias);
        return certified == null ? null : certified.key();
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        var alias = aliasFor(keyType);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return getClientAliases(keyType, issuers);
    }
}
