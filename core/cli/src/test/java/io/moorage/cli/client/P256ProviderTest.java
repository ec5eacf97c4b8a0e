package io.moorage.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class P256ProviderTest {
    private static final String ALGORITHM = "SHA256withECDSA";
    private static final String JDK = "SunEC";
    private static final String PREFERRED = Runtime.version().feature() == 25 ? "MoorageP256" : JDK;
    private static final byte[] MESSAGE = {1, 2, 3};

    @BeforeAll
    static void install() {
        P256Provider.install();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldAcceptASignatureOnlyWithItsKeyAndMessage(int seed) throws GeneralSecurityException {
        // given
        var keys = jdkKeys(seed);
        var signature = sign(keys, seed);
        var damaged = signature.clone();
        var random = new Random(seed);
        damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));

        // then
        assertThat(verify(keys.getPublic(), MESSAGE, signature)).isTrue();
        assertThat(verify(keys.getPublic(), MESSAGE, damaged)).isFalse();
        assertThat(verify(keys.getPublic(), new byte[] {1, 2}, signature)).isFalse();
        assertThat(verify(jdkKeys(-seed).getPublic(), MESSAGE, signature)).isFalse();
    }

    @Test
    void shouldRejectValuesOutOfRangeTrailingBytesAndAKeyOffTheCurve() throws GeneralSecurityException {
        // given
        var keys = jdkKeys(1);
        var key = (ECPublicKey) keys.getPublic();
        var signature = sign(keys, 1);
        var order = key.getParams().getOrder();
        var r = new BigInteger(signature, 4, signature[3]);
        var s = new BigInteger(signature, 6 + signature[3], signature[5 + signature[3]]);
        var point = new ECPoint(key.getW().getAffineX(), key.getW().getAffineY().add(BigInteger.ONE));
        var offCurve = KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, key.getParams()));

        // then
        assertThat(verify(key, MESSAGE, encode(r, s))).isTrue();
        assertThat(verify(offCurve, MESSAGE, signature)).isFalse();
        for (var wrong : List.of(
                encode(BigInteger.ZERO, BigInteger.ZERO),
                encode(r, BigInteger.ZERO),
                encode(order, order),
                encode(r.add(order), s),
                encode(r, s.add(order)),
                Arrays.copyOf(signature, signature.length + 1),
                new byte[0])) {
            assertThat(verify(key, MESSAGE, wrong)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldCreateKeysThatTheJdkAcceptsAsAPair(int seed) throws GeneralSecurityException {
        // given
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(((ECPublicKey) jdkKeys(seed).getPublic()).getParams(), seeded(seed));

        // when
        var keys = generator.generateKeyPair();

        // then
        assertThat(generator.getProvider().getName()).isEqualTo(PREFERRED);
        assertThat(verify(keys.getPublic(), MESSAGE, sign(keys, seed))).isTrue();
        assertThat(generator.generateKeyPair().getPublic()).isNotEqualTo(keys.getPublic());
    }

    @Test
    void shouldLeaveSigningAndOtherCurvesToTheJdk() throws GeneralSecurityException {
        // given
        var generator = KeyPairGenerator.getInstance("EC");
        var signer = Signature.getInstance(ALGORITHM);
        var verifier = Signature.getInstance(ALGORITHM);

        // when
        generator.initialize(new ECGenParameterSpec("secp384r1"));
        var keys = generator.generateKeyPair();
        signer.initSign(keys.getPrivate());
        verifier.initVerify(keys.getPublic());

        // then
        assertThat(verifier.verify(signer.sign())).isTrue();
        assertThat(List.of(generator.getProvider(), signer.getProvider(), verifier.getProvider()))
                .allMatch(provider -> provider.getName().equals(JDK));
    }

    /** Also checks that the provider is used, and that the JDK's has the same result. */
    private static boolean verify(PublicKey key, byte[] message, byte[] signature) throws GeneralSecurityException {
        var preferred = Signature.getInstance(ALGORITHM);
        var result = result(preferred, key, message, signature);
        assertThat(preferred.getProvider().getName()).isEqualTo(PREFERRED);
        assertThat(result).isEqualTo(result(Signature.getInstance(ALGORITHM, JDK), key, message, signature));
        return result.equals("true");
    }

    private static String result(Signature verifier, PublicKey key, byte[] message, byte[] signature)
            throws GeneralSecurityException {
        verifier.initVerify(key);
        verifier.update(message);
        try {
            return Boolean.toString(verifier.verify(signature));
        } catch (SignatureException e) {
            return "malformed";
        }
    }

    private static byte[] encode(BigInteger r, BigInteger s) {
        var integers = List.of(r.toByteArray(), s.toByteArray());
        int length = 4 + integers.getFirst().length + integers.getLast().length;
        var der = ByteBuffer.allocate(2 + length).put((byte) 0x30).put((byte) length);
        integers.forEach(bytes -> der.put((byte) 2).put((byte) bytes.length).put(bytes));
        return der.array();
    }

    private static byte[] sign(KeyPair keys, int seed) throws GeneralSecurityException {
        var signer = Signature.getInstance(ALGORITHM, JDK);
        signer.initSign(keys.getPrivate(), seeded(seed));
        signer.update(MESSAGE);
        return signer.sign();
    }

    private static KeyPair jdkKeys(int seed) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC", JDK);
        generator.initialize(new ECGenParameterSpec("secp256r1"), seeded(seed + 100));
        return generator.generateKeyPair();
    }

    private static SecureRandom seeded(int seed) throws GeneralSecurityException {
        var random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(new byte[] {(byte) seed});
        return random;
    }
}
