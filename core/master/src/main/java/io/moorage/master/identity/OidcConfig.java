package io.moorage.master.identity;

import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The settings of single sign-on with OpenID Connect.
 *
 * @param authorities the CAs of the provider's HTTPS certificate; if empty, those of the host
 * @param trustEmail whether an address names a user although the provider does not say that it is verified
 * @param groups asked at each sign-in, so that the mapping can be replaced
 */
public record OidcConfig(
        URI issuer,
        String clientId,
        Optional<String> clientSecret,
        List<X509Certificate> authorities,
        List<String> scopes,
        String nameClaim,
        boolean trustEmail,
        String groupsClaim,
        Duration tokenLifetime,
        Supplier<GroupMapping> groups) {
    private static final Pattern LOOPBACK =
            Pattern.compile("localhost|\\[::1]|127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");

    public OidcConfig {
        authorities = List.copyOf(authorities);
        scopes = List.copyOf(scopes);
    }

    /** Returns whether the URL has no user info, query or fragment, and is https or on loopback. */
    public static boolean isIssuer(URI url) {
        return isProtected(url, true) && url.getRawQuery() == null;
    }

    /** Whether codes and secrets may be sent to an endpoint that the provider names. */
    public boolean allows(URI endpoint) {
        return isProtected(endpoint, "http".equals(issuer.getScheme()));
    }

    private static boolean isProtected(URI url, boolean allowLoopback) {
        if (url.getHost() == null
                || url.getPort() > 65_535
                || url.getRawUserInfo() != null
                || url.getRawFragment() != null) {
            return false;
        }
        return "https".equals(url.getScheme())
                || (allowLoopback
                        && "http".equals(url.getScheme())
                        && LOOPBACK.matcher(url.getHost()).matches());
    }

    /** Omits the client secret. */
    @Override
    public String toString() {
        return "OidcConfig of '%s' at '%s'".formatted(clientId, issuer);
    }
}
