package io.moorage.cli.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.text.DecimalFormatSymbols;

/**
 * Initializes the parts of the JDK that a command's first request needs, on other processors, while the command
 * starts. It sends nothing, and the request reports any error itself.
 */
public final class WarmUp {
    private WarmUp() {}

    public static void start(Surroundings surroundings) {
        if (Files.isDirectory(Authorities.folder(surroundings))) {
            Thread.ofPlatform().daemon().name("moor-warm-up-tls").start(WarmUp::tls);
        }
        Thread.ofPlatform().daemon().name("moor-warm-up-http").start(WarmUp::http);
    }

    private static void http() {
        try {
            Json.read("{}");
            var unusedConnection = URI.create("http://127.0.0.1/").toURL().openConnection();
            var unusedAddress = InetAddress.getLoopbackAddress();
            var unusedSymbols = DecimalFormatSymbols.getInstance();
        } catch (IOException e) {
            // Reported by the request.
        }
    }

    /** The first use of P-256 computes a table, which takes longer than the rest of a handshake. */
    private static void tls() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            // Reported by the handshake.
        }
    }
}
