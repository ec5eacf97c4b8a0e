package io.moorage.discovery.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.security.MessageDigest;
import java.util.Base64;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.Md5Crypt;
import org.bouncycastle.crypto.DataLengthException;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** The user of a port, with a password hash of htpasswd. The masters validate it. One that cannot be read accepts no password. */
record Login(String realm, String user, String hash) {
    private static final String SHA = "{SHA}";
    private static final String APR1 = "$apr1$";
    private static final String MD5 = "$1$";
    private static final String BCRYPT = "$2";

    /** Reads {@code REALM:USER:HASH}. */
    static Login parse(String text) {
        var parts = text.split(":", 3);
        return parts.length == 3 && parts[0].matches("[\\w .-]+")
                ? new Login(parts[0], parts[1], parts[2])
                : new Login("login", "", "");
    }

    boolean isReadable() {
        return hash.startsWith(SHA) || hash.startsWith(APR1) || hash.startsWith(MD5) || hash.startsWith(BCRYPT);
    }

    /**
     * Returns whether these are the user and the password. It can take a tenth of a second, and as long for a wrong user.
     *
     * @param credentials {@code USER:PASSWORD}, with one character for each byte
     */
    boolean accepts(String credentials) {
        var parts = credentials.split(":", 2);
        try {
            return parts.length == 2 && matches(parts[1].getBytes(ISO_8859_1)) && same(parts[0], user);
        } catch (IllegalArgumentException | DataLengthException malformedHash) {
            return false;
        }
    }

    private boolean matches(byte[] password) {
        if (hash.startsWith(SHA)) {
            return same(hash, SHA + Base64.getEncoder().encodeToString(DigestUtils.sha1(password)));
        }
        if (hash.startsWith(APR1)) {
            return same(hash, Md5Crypt.apr1Crypt(password, hash));
        }
        if (hash.startsWith(MD5)) {
            return same(hash, Md5Crypt.md5Crypt(password, hash));
        }
        return hash.startsWith(BCRYPT) && OpenBSDBCrypt.checkPassword(hash, password);
    }

    private static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(ISO_8859_1), other.getBytes(ISO_8859_1));
    }

    @Override
    public String toString() {
        return "Login[realm=%s]".formatted(realm);
    }
}
