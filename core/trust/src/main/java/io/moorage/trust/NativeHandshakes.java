package io.moorage.trust;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import org.jspecify.annotations.Nullable;

/**
 * Lets the library of {@link NativeCrypto} do a handshake's work on the curve P-256. At its first use of that curve, the JDK computes
 * a table, which takes a short command longer than loading the library. Without the library, the JDK does the work.
 */
public final class NativeHandshakes extends Provider {
    private static final long serialVersionUID = 1L;

    private static boolean installed;

    NativeHandshakes() {
        this(true);
    }

    private NativeHandshakes(boolean generatesKeys) {
        super("MoorageHandshakes", "1", "Native elliptic curves");
        delegate("Signature", "SHA256withECDSA");
        if (generatesKeys) {
            delegate("KeyPairGenerator", "EC");
        }
    }

    public static void install() {
        install(true);
    }

    private static synchronized void install(boolean generatesKeys) {
        if (!installed) {
            installed = true;
            Security.insertProviderAt(new NativeHandshakes(generatesKeys), 1);
        }
    }

    /** For a server, whose own keys stay the JDK's. It blocks to load the library first, so that no handshake waits for that. */
    public static void loadAndInstall() {
        NativeCrypto.loadQuietly().ifPresent(library -> install(false));
    }

    private void delegate(String type, String algorithm) {
        putService(new Provider.Service(this, type, algorithm, NativeHandshakes.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                return NativeCrypto.loadQuietly()
                        .orElseThrow(() -> new NoSuchAlgorithmException("The library is unavailable."))
                        .getService(type, algorithm)
                        .newInstance(parameter);
            }
        });
    }
}
