package io.moorage.cli.client;

import io.moorage.trust.NativeCrypto;
import io.moorage.trust.NativeHandshakes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.text.DecimalFormatSymbols;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Initializes the parts of the JDK that a command's first request needs, on other processors, while the command
 * starts. It sends nothing, and the request reports any error itself.
 */
public final class WarmUp {
    private WarmUp() {}

    /** {@code jdkClient} is false for a command that sends its requests over bare sockets. */
    public static void start(Invocation invocation, boolean jdkClient) {
        // Jackson initializes BigDecimal, which computes large powers.
        Thread.ofPlatform().daemon().name("moor-warm-up-json").start(() -> Json.read("{}"));
        if (jdkClient) {
            Thread.ofPlatform().daemon().name("moor-warm-up-http").start(WarmUp::http);
        }
        if (Files.isDirectory(Authorities.folder(invocation))) {
            NativeCrypto.useSpareDirectory(invocation.moorHome());
            Thread.ofPlatform().daemon().name("moor-warm-up-tls").start(WarmUp::tls);
        }
    }

    private static void http() {
        try {
            var unusedConnection = URI.create("http://127.0.0.1/").toURL().openConnection();
            var unusedAddress = InetAddress.getLoopbackAddress();
            var unusedSymbols = DecimalFormatSymbols.getInstance();
        } catch (IOException e) {
            // Reported by the request.
        }
    }

    /** Runs the cryptography of a handshake on throwaway keys, while the command's thread sets up the protocol. */
    private static void tls() {
        try {
            NativeHandshakes.install();
            NativeCrypto.loadQuietly();
            var curve = AlgorithmParameters.getInstance("EC");
            curve.init(new ECGenParameterSpec("secp256r1"));
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(curve.getParameterSpec(ECParameterSpec.class));
            generator.generateKeyPair();
            var keys = KeyPairGenerator.getInstance("X25519").generateKeyPair();
            var agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.getPrivate());
            agreement.doPhase(KeyFactory.getInstance("X25519").translateKey(keys.getPublic()), true);
            var secret = agreement.generateSecret();
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
            var cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(mac.doFinal(), "AES"));
            cipher.doFinal(secret);
        } catch (GeneralSecurityException e) {
            // Reported by the handshake.
        }
    }
}
