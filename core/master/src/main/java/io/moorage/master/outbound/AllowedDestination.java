package io.moorage.master.outbound;

import io.moorage.api.PluginId;
import java.net.URI;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A set of URLs that one plugin may request.
 *
 * @param host a name, an address, {@code *.DOMAIN} or an IPv4 prefix such as {@code 10.0.*}
 * @param port empty for any port
 * @param path a prefix of whole segments; empty for any path
 */
public record AllowedDestination(PluginId plugin, String scheme, String host, Optional<Integer> port, String path) {
    private static final Pattern SYNTAX = Pattern.compile(
            "(?i)([^=]+)=(https?)://((?:\\d{1,3}\\.){1,3}\\*|(?:\\*\\.)?[a-z0-9][a-z0-9.-]*|\\[[0-9a-f:]+])(?::(\\d{1,5}|\\*))?(/[^?#*\\s]*)?");
    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");

    /** Parses {@code PLUGIN=SCHEME://HOST[:PORT][/PATH]}. */
    public static AllowedDestination parse(String text) {
        var parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "Destination '%s' must have the form PLUGIN=http[s]://HOST[:PORT][/PATH].".formatted(text));
        }
        var scheme = parts.group(2).toLowerCase(Locale.ROOT);
        var port = Optional.of(Objects.requireNonNullElse(parts.group(4), String.valueOf(defaultPort(scheme))))
                .filter(digits -> !digits.equals("*"))
                .map(Integer::valueOf);
        if (port.filter(number -> number < 1 || number > 65_535).isPresent()) {
            throw new IllegalArgumentException(
                    "The port of destination '%s' must be 1 to 65535, or *.".formatted(text));
        }
        return new AllowedDestination(
                new PluginId(parts.group(1)),
                scheme,
                parts.group(3).toLowerCase(Locale.ROOT),
                port,
                Objects.requireNonNullElse(parts.group(5), "").replaceFirst("/$", ""));
    }

    boolean allows(PluginId sender, URI url) {
        int actualPort = url.getPort() < 0 ? defaultPort(scheme) : url.getPort();
        return plugin.equals(sender)
                && scheme.equalsIgnoreCase(url.getScheme())
                && url.getHost() != null
                && allowsHost(url.getHost().toLowerCase(Locale.ROOT))
                && port.orElse(actualPort) == actualPort
                && allowsPath(url);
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
