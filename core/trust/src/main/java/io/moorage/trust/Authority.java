package io.moorage.trust;

import java.io.IOException;
import java.math.BigInteger;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.jce.ECNamedCurveTable;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;

/**
 * The certificate authority of a cluster. Its key and its certificate follow from the cluster secret alone, to the last bit: masters
 * that share the secret are one authority and never speak about it.
 */
public final class Authority {
    /** The default and the longest lifetime of a certificate. */
    public static final Duration LIFE = TrustedPeers.CERTIFICATE_LIFE;

    private static final String CURVE = "P-256"; // what every browser takes
    private static final String NAME = "CN=Moorage cluster authority";
    private static final int NAME_ID_BYTES = 8;
    private static final int SERIAL_BYTES = 16;
    /** The cluster as a whole must not die by a date (RFC 5280, section 4.1.2.5, for "no good end"). */
    private static final Instant END = Instant.parse("9999-12-31T23:59:59Z");

    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    private final ECPrivateKeyParameters key;
    private final Supplier<Duration> life;
    private final X500Name name;
    private final byte[] keyId;
    private final X509Certificate certificate;
    private final SecureRandom random = new SecureRandom();

    private Authority(
            ECPrivateKeyParameters key,
            SubjectPublicKeyInfo publicKey,
            AuthorityFormat format,
            Supplier<Duration> life) {
        this.life = life;
        this.key = key;
        keyId = keyId(publicKey).getKeyIdentifier();
        name = new X500Name(
                format == AuthorityFormat.UNIQUE
                        ? NAME + " " + HexFormat.of().formatHex(keyId, 0, NAME_ID_BYTES)
                        : NAME);
        boolean legacy = format == AuthorityFormat.LEGACY;
        var serial = legacy ? BigInteger.ONE : new BigInteger(1, keyId, 0, SERIAL_BYTES);
        var builder = new X509v3CertificateBuilder(name, serial, Date.from(BEGINNING), Date.from(END), name, publicKey);
        certificate = signed(builder, extensions -> {
            extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            if (!legacy) {
                addKeyIds(extensions, publicKey);
            }
        });
    }

    public static Authority of(ClusterSecret secret) {
        return of(secret, () -> LIFE);
    }

    /** Returns the CA, which issues certificates with the given lifetime. */
    static Authority of(ClusterSecret secret, Supplier<Duration> life) {
        var curve = ECNamedCurveTable.getParameterSpec(CURVE);
        // More bits than the order has, so that no key is likelier than another (FIPS 186-5, A.2.1).
        var bits = new BigInteger(1, secret.derive("authority"))
                .shiftLeft(256)
                .or(new BigInteger(1, secret.derive("authority-more")));
        var scalar = bits.mod(curve.getN().subtract(BigInteger.ONE)).add(BigInteger.ONE);
        var domain = new ECNamedDomainParameters(
                X9ObjectIdentifiers.prime256v1, curve.getCurve(), curve.getG(), curve.getN(), curve.getH());
        var point = domain.getG().multiply(scalar).normalize();
        try {
            return new Authority(
                    new ECPrivateKeyParameters(scalar, domain),
                    SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(new ECPublicKeyParameters(point, domain)),
                    secret.authorityFormat(),
                    life);
        } catch (IOException e) {
            throw new IllegalStateException("Cannot encode the public key.", e);
        }
    }

    /** What others trust: for {@code curl --cacert}, browsers and agents. Nothing in it is secret. */
    public X509Certificate certificate() {
        return certificate;
    }

    /**
     * Vouches for a peer and its key.
     *
     * @param hosts names and addresses by which it is reached, for clients that know nothing of roles; an agent without any answers nobody
     */
    public X509Certificate issue(PublicKey publicKey, Peer peer, Collection<String> hosts, Instant now) {
        var subjectKey = SubjectPublicKeyInfo.getInstance(publicKey.getEncoded());
        var builder = new X509v3CertificateBuilder(
                name,
                new BigInteger(127, random).add(BigInteger.ONE),
                Date.from(now.minus(Identity.BACKDATING)),
                Date.from(now.plus(life.get())),
                new X500Name("CN=Moorage " + peer.role().word()),
                subjectKey);
        var names = new ArrayList<GeneralName>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, peer.uri()));
        for (var host : hosts) {
            names.add(new GeneralName(isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host));
        }
        var purposes = peer.role() == PeerRole.MASTER || !hosts.isEmpty()
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
        return signed(builder, extensions -> {
            extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            extensions.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            extensions.addExtension(
                    Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
            addKeyIds(extensions, subjectKey);
        });
    }

    /** Adds the key identifiers that RFC 5280 requires (sections 4.2.1.1 and 4.2.1.2). */
    private void addKeyIds(X509v3CertificateBuilder builder, SubjectPublicKeyInfo subjectKey) throws IOException {
        builder.addExtension(Extension.subjectKeyIdentifier, false, keyId(subjectKey));
        builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId));
    }

    private static SubjectKeyIdentifier keyId(SubjectPublicKeyInfo publicKey) {
        return new BcX509ExtensionUtils().createSubjectKeyIdentifier(publicKey);
    }

    private static boolean isAddress(String host) {
        return host.contains(":") || host.matches("\\d+(\\.\\d+){3}");
    }

    private interface Extending {
        void extend(X509v3CertificateBuilder builder) throws IOException;
    }

    private X509Certificate signed(X509v3CertificateBuilder builder, Extending extending) {
        try {
            extending.extend(builder);
            return Certificates.decode(
                    builder.build(new RepeatableSigner().build(key)).getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("Cannot encode the certificate.", e);
        }
    }

    /** ECDSA whose signature follows from key and text (RFC 6979): the authority's own certificate is the same on every master. */
    private static final class RepeatableSigner extends BcContentSignerBuilder {
        RepeatableSigner() {
            super(
                    new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
                    new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256));
        }

        @Override
        protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
            return new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
        }
    }
}
