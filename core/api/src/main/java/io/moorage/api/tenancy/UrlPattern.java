package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A set of URLs to which an operator allows requests.
 *
 * @param host a name, an address, {@code *.DOMAIN} or an IPv4 prefix such as {@code 10.0.*}
 * @param port empty for any port
 * @param path a prefix of whole segments; empty for any path
 */
@Experimental
public record UrlPattern(String scheme, String host, Optional<Integer> port, String path) {

    private static final Pattern SYNTAX = Pattern.compile(
            "(?i)(https?)://((?:\\d{1,3}\\.){1,3}\\*|(?:\\*\\.)?[a-z0-9][a-z0-9.-]*|\\[[0-9a-f:]+])(?::(\\d{1,5}|\\*))?(/[^?#*\\s]*)?");
    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");

    /** Parses {@code http[s]://HOST[:PORT][/PATH]}, where the port is 1 to 65535 or {@code *}. */
    public static Optional<UrlPattern> parse(String text) {
        var parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var scheme = parts.group(1).toLowerCase(Locale.ROOT);
        var port = Optional.of(Objects.requireNonNullElse(parts.group(3), String.valueOf(defaultPort(scheme))))
                .filter(digits -> !digits.equals("*"))
                .map(Integer::valueOf);
        var path = Objects.requireNonNullElse(parts.group(4), "").replaceFirst("/$", "");
        return port.filter(number -> number < 1 || number > 65_535).isPresent()
                ? Optional.empty()
                : Optional.of(new UrlPattern(scheme, parts.group(2).toLowerCase(Locale.ROOT), port, path));
    }

    /** Parses an http or https URL that has a host, and neither a user name nor a fragment. */
    public static Optional<URI> parseUrl(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url ->
                            text.matches("https?://[^#]*") && url.getHost() != null && url.getRawUserInfo() == null);
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    /** Returns the port of a URL, or the default of its scheme. */
    public static int portOf(URI url) {
        return url.getPort() < 0 ? defaultPort(url.getScheme().toLowerCase(Locale.ROOT)) : url.getPort();
    }

    public boolean allows(URI url) {
        return url.getHost() != null && allowsHost(url.getHost().toLowerCase(Locale.ROOT)) && allowsApartFromHost(url);
    }

    /** Returns whether the scheme, port and path match. */
    public boolean allowsApartFromHost(URI url) {
        return scheme.equalsIgnoreCase(url.getScheme())
                && portOf(url) <= 65_535
                && port.orElse(portOf(url)) == portOf(url)
                && allowsPath(url);
    }

    /** Returns whether the host is one IP address, and not a name or a wildcard. */
    public boolean namesAddress() {
        return host.startsWith("[") || IPV4.matcher(host).matches();
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return "%s://%s:%s%s".formatted(scheme, host, port.map(String::valueOf).orElse("*"), path);
    }

    private boolean allowsHost(String actual) {
        if (host.endsWith("*")) {
            return IPV4.matcher(actual).matches() && actual.startsWith(host.substring(0, host.length() - 1));
        }
        return host.startsWith("*") ? actual.endsWith(host.substring(1)) : actual.equals(host);
    }

    /** The server would resolve a dot segment, which can lead out of the prefix. */
    private boolean allowsPath(URI url) {
        return path.isEmpty()
                || ((url.getRawPath() + "/").startsWith(path + "/")
                        && !url.getPath().replace('\\', '/').contains("/.."));
    }

    private static int defaultPort(String scheme) {
        return scheme.equals("https") ? 443 : 80;
    }
}
