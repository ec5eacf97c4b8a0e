package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * HTTP Basic authentication for Spark's web UI, with any user name. It is public only for Spark's cluster manager.
 *
 * <p>Spark's own JWSFilter needs a header that browsers do not send, and a cookie would also reach the host's other ports.
 */
public final class SparkUiPassword {
    /** The filter's parameter. Spark redacts properties with this word in its UI and logs. */
    public static final String PARAMETER = "password";

    public static final String CHALLENGE = "Basic realm=\"Spark\", charset=\"UTF-8\"";
    public static final String ADVICE =
            "Sign in with any user name and the password in the file that the driver logged.";

    private static final String SCHEME = "Basic ";

    private SparkUiPassword() {}

    /** Returns whether the value of an Authorization header has the password. */
    public static boolean accepts(@Nullable String password, @Nullable String header) {
        if (password == null
                || password.isEmpty()
                || header == null
                || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        try {
            String login = new String(
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).trim()), UTF_8);
            int colon = login.indexOf(':');
            return colon >= 0
                    && MessageDigest.isEqual(login.substring(colon + 1).getBytes(UTF_8), password.getBytes(UTF_8));
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }
}
