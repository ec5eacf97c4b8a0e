package io.moorage.trust;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HKDF with SHA-256 (RFC 5869), for keys of one block; the JDK has one from 25 on. */
final class Hkdf {
    static final int KEY_BYTES = 32;

    private Hkdf() {}

    /** The first 32 bytes of what the RFC calls OKM. */
    static byte[] derive(byte[] secret, byte[] salt, byte[] info) {
        var extracted = mac(salt.length == 0 ? new byte[KEY_BYTES] : salt, secret);
        var block = new byte[info.length + 1];
        System.arraycopy(info, 0, block, 0, info.length);
        block[info.length] = 1;
        return mac(extracted, block);
    }

    static byte[] mac(byte[] key, byte[] message) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support HmacSHA256.", e);
        }
    }
}
