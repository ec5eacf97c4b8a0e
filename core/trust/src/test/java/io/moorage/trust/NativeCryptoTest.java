package io.moorage.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.Random;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeCryptoTest {
    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({"16, 12, false", "32, 12, false", "32, 12, true", "24, 12, false", "32, 16, true"})
    void shouldAgreeWithTheJdkBeforeAndAfterTheSwitchAndRejectAForgery(int keyBytes, int nonceBytes, boolean direct)
            throws Exception {
        var key = new SecretKeySpec(bytes(keyBytes), "AES");
        var cipher = Cipher.getInstance("AES/GCM/NoPadding", new NativeCrypto.GcmProvider());
        var jdk = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
        for (int size : new int[] {0, 1, 16_385, 0, 100, 16_385, 65_536, 66_544, 66_545, 70_000}) {
            var plain = bytes(size);
            var nonce = new GCMParameterSpec(128, bytes(nonceBytes));
            jdk.init(Cipher.ENCRYPT_MODE, key, nonce);
            jdk.updateAAD(new byte[] {23});
            var sealed = jdk.doFinal(plain);

            cipher.init(Cipher.ENCRYPT_MODE, key, nonce);
            assertThat(inPlace(cipher, plain, direct)).isEqualTo(sealed);
            cipher.init(Cipher.DECRYPT_MODE, key, nonce);
            assertThat(inPlace(cipher, sealed, direct)).isEqualTo(plain);
            cipher.init(Cipher.DECRYPT_MODE, key, nonce);
            cipher.updateAAD(new byte[] {23});
            assertThat(cipher.doFinal(sealed)).isEqualTo(plain);

            sealed[random.nextInt(sealed.length)]++;
            cipher.init(Cipher.DECRYPT_MODE, key, nonce);
            assertThatThrownBy(() -> inPlace(cipher, sealed, direct)).isInstanceOf(AEADBadTagException.class);
            if (size > 1) {
                assertThat(NativeCrypto.load()).isPresent();
            }
        }
    }

    @Test
    void shouldWithholdTheLastBytesOfADamagedObject() throws Exception {
        var content = bytes((int) NativeCrypto.WORTHWHILE_BYTES);
        var sha256 =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        assertThat(NativeCrypto.sha256(content.length).getProvider().getName()).isEqualTo("Conscrypt");
        assertThat(new VerifiedStream(new ByteArrayInputStream(content), content.length, sha256).readAllBytes())
                .isEqualTo(content);

        content[0]++;
        var out = new ByteArrayOutputStream();

        assertThatThrownBy(() ->
                        new VerifiedStream(new ByteArrayInputStream(content), content.length, sha256).transferTo(out))
                .hasMessageContaining("is damaged");
        assertThat(out.size()).isLessThan(content.length);
        assertThatThrownBy(() -> new VerifiedStream(new ByteArrayInputStream(new byte[1]), 3, sha256).readAllBytes())
                .hasMessageContaining("ended 2 bytes early");
    }

    @Test
    void shouldVerifySignaturesAndCreateKeysAsTheJdkDoes() throws Exception {
        var handshakes = new NativeHandshakes();
        var generator = KeyPairGenerator.getInstance("EC", handshakes);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        var keys = generator.generateKeyPair();
        var signer = Signature.getInstance("SHA256withECDSA", "SunEC");
        signer.initSign(keys.getPrivate());
        signer.update(new byte[] {1});
        var signature = signer.sign();

        for (byte message = 1; message <= 2; message++) {
            var verifier = Signature.getInstance("SHA256withECDSA", handshakes);
            verifier.initVerify(KeyFactory.getInstance("EC", "SunEC")
                    .generatePublic(new X509EncodedKeySpec(keys.getPublic().getEncoded())));
            verifier.update(message);
            assertThat(verifier.verify(signature)).isEqualTo(message == 1);
        }
    }

    /** As TLS does with a record. */
    private static byte[] inPlace(Cipher cipher, byte[] input, boolean direct) throws GeneralSecurityException {
        int capacity = 5 + input.length + 16;
        var record = direct ? ByteBuffer.allocateDirect(capacity) : ByteBuffer.allocate(capacity);
        record.position(5).put(5, input);
        cipher.updateAAD(new byte[] {23});
        var output = new byte[cipher.doFinal(record.duplicate().limit(5 + input.length), record)];
        record.get(5, output);
        return output;
    }

    private byte[] bytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
