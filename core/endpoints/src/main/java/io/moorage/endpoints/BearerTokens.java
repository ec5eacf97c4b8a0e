package io.moorage.endpoints;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells a token from a password in an {@code Authorization} header, without validating either. */
final class BearerTokens {
    private static final String BEARER = "bearer";
    private static final String BASIC = "basic ";
    private static final Pattern TOKEN_AS_PASSWORD = Pattern.compile(":moor[a-z]*\\d+\\.");

    private BearerTokens() {}

    /** Returns whether the header has a bearer token, or one of Moorage's tokens as its password. */
    static boolean isPresented(@Nullable String authorization) {
        if (authorization == null) {
            return false;
        }
        if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
        }
        try {
            var login = Base64.getDecoder()
                    .decode(authorization.substring(BASIC.length()).strip());
            return TOKEN_AS_PASSWORD
                    .matcher(new String(login, StandardCharsets.UTF_8))
                    .find();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
