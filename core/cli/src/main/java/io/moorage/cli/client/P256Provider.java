package io.moorage.cli.client;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.interfaces.ECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a TLS handshake its two uses of P-256 through {@link P256Arithmetic}: verifying signatures, and creating a key share.
 * It rejects everything else, so that Java continues with the next provider.
 */
final class P256Provider extends Provider {
    private static final long serialVersionUID = 1L;
    private static final String SIGNATURE = "SHA256withECDSA";
    private static final int SUPPORTED_JDK = 25;

    private static boolean attempted;

    private P256Provider(P256Arithmetic arithmetic) {
        super("MoorageP256", "1", "P-256 for one handshake");
        putService(new Service(this, "Signature", SIGNATURE, Verifier.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
                return new Verifier(arithmetic);
            }
        });
        putService(new Service(this, "KeyPairGenerator", "EC", KeyShares.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
                return new KeyShares(arithmetic);
            }
        });
    }

    static synchronized void install() {
        if (!attempted) {
            attempted = true;
            create().ifPresent(provider -> Security.insertProviderAt(provider, 1));
        }
    }

    /** Returns empty on another JDK, without the exports, or if the host prefers another provider, as in FIPS mode. */
    static Optional<Provider> create() {
        boolean exported = Stream.of("ec", "ec.point", "util", "util.math.intpoly")
                .allMatch(name ->
                        Object.class.getModule().isExported("sun.security." + name, P256Provider.class.getModule()));
        try {
            return exported
                            && Runtime.version().feature() == SUPPORTED_JDK
                            && Signature.getInstance(SIGNATURE)
                                    .getProvider()
                                    .getName()
                                    .equals("SunEC")
                    ? Optional.of(new P256Provider(new P256Arithmetic()))
                    : Optional.empty();
        } catch (GeneralSecurityException | ReflectiveOperationException changedJdk) {
            return Optional.empty();
        }
    }

    private static final class Verifier extends SignatureSpi {
        private final P256Arithmetic arithmetic;
        private final ByteArrayOutputStream message = new ByteArrayOutputStream();
        private ECPoint key = ECPoint.POINT_INFINITY;

        Verifier(P256Arithmetic arithmetic) {
            this.arithmetic = arithmetic;
        }

        @Override
        protected void engineInitVerify(PublicKey publicKey) throws InvalidKeyException {
            if (!(publicKey instanceof ECPublicKey given && arithmetic.isCurve(given.getParams()))) {
                throw new InvalidKeyException("Not a P-256 key.");
            }
            key = given.getW();
            message.reset();
        }

        @Override
        protected void engineUpdate(byte value) {
            message.write(value);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int offset, int length) {
            message.write(bytes, offset, length);
        }

        @Override
        protected boolean engineVerify(byte[] signature) throws SignatureException {
            try {
                return arithmetic.verify(
                        key, MessageDigest.getInstance("SHA-256").digest(message.toByteArray()), signature);
            } catch (NoSuchAlgorithmException e) {
                throw new SignatureException(e);
            } finally {
                message.reset();
            }
        }

        @Override
        protected void engineInitSign(PrivateKey privateKey) throws InvalidKeyException {
            throw new InvalidKeyException("This provider does not sign.");
        }

        @Override
        protected byte[] engineSign() throws SignatureException {
            throw new SignatureException("This provider does not sign.");
        }

        @Override
        @Deprecated
        protected void engineSetParameter(String name, Object value) {
            throw new InvalidParameterException(name);
        }

        @Override
        @Deprecated
        protected Object engineGetParameter(String name) {
            throw new InvalidParameterException(name);
        }
    }

    private static final class KeyShares extends KeyPairGeneratorSpi {
        private final P256Arithmetic arithmetic;
        private Optional<SecureRandom> random = Optional.empty();

        KeyShares(P256Arithmetic arithmetic) {
            this.arithmetic = arithmetic;
        }

        @Override
        public void initialize(AlgorithmParameterSpec parameters, @Nullable SecureRandom source)
                throws InvalidAlgorithmParameterException {
            if (!arithmetic.isCurve(parameters)) {
                throw new InvalidAlgorithmParameterException("Not P-256.");
            }
            random = Optional.of(source == null ? new SecureRandom() : source);
        }

        @Override
        public void initialize(int bits, SecureRandom source) {
            throw new InvalidParameterException("This provider needs the curve's parameters.");
        }

        /** Draws the secret by rejection sampling (FIPS 186-5, A.2.2). */
        @Override
        public KeyPair generateKeyPair() {
            var source = random.orElseThrow(() -> new ProviderException("This provider needs the curve's parameters."));
            var curve = arithmetic.curve();
            BigInteger secret;
            do {
                secret = new BigInteger(curve.getOrder().bitLength(), source);
            } while (secret.signum() == 0 || secret.compareTo(curve.getOrder()) >= 0);
            try {
                var keys = KeyFactory.getInstance("EC");
                return new KeyPair(
                        keys.generatePublic(new ECPublicKeySpec(arithmetic.publicPoint(secret), curve)),
                        keys.generatePrivate(new ECPrivateKeySpec(secret, curve)));
            } catch (GeneralSecurityException e) {
                throw new ProviderException(e);
            }
        }
    }
}
