package io.moorage.repositories;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a repository's address. They have no character with a meaning in a shell or in git's configuration.
 *
 * @param origin the scheme, host and port of the server's web pages; empty for a directory
 * @param path without a leading slash and {@code .git}
 */
record Remote(String origin, String host, String user, String path) {
    private static final String USER = "(?:(?<user>\\w[\\w.%-]*)@)?";
    private static final String HOST = "(?<host>[A-Za-z0-9][A-Za-z0-9.-]*|\\[[\\p{XDigit}:]+])";
    private static final String PATH = "(?<path>[\\w~.][\\w~.%+/-]*)";
    private static final Pattern URL =
            Pattern.compile("(?<scheme>https?|ssh|git)://" + USER + HOST + "(?<port>:\\d{1,5})?/" + PATH);
    private static final Pattern SCP = Pattern.compile(USER + HOST + ":/?" + PATH);
    private static final Pattern DIRECTORY = Pattern.compile("(file://)?/" + PATH);
    private static final int LENGTH_MAX = 500;

    /** Throws {@link IllegalArgumentException} unless git can clone the address. The message omits it, because it may have a password. */
    static Remote parse(String address) {
        var url = URL.matcher(address);
        var scp = SCP.matcher(address);
        if (address.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("'url' has more than %d characters.".formatted(LENGTH_MAX));
        } else if (DIRECTORY.matcher(address).matches()) {
            return new Remote("", "", "", "");
        } else if (url.matches()) {
            var origin = url.group("scheme").startsWith("http")
                    ? url.group("scheme") + "://" + url.group("host") + text(url.group("port"))
                    : "https://" + url.group("host");
            var user = url.group("scheme").startsWith("http") ? text(url.group("user")) : "";
            return new Remote(origin, url.group("host"), user, plain(url.group("path")));
        } else if (scp.matches()) {
            return new Remote("https://" + scp.group("host"), scp.group("host"), "", plain(scp.group("path")));
        }
        throw new IllegalArgumentException(
                "'url' must be an address such as https://git.example.org/shop/shop.git or git@git.example.org:shop/shop.git, without a password. Put that in 'token'.");
    }

    static boolean isWebAddress(String address) {
        return address.length() <= LENGTH_MAX && address.matches("https?://" + HOST + "(:\\d{1,5})?(/[\\w~./-]*)?");
    }

    /** Returns where the repository could be in the API of each kind of server. */
    List<Forge> candidates(Optional<String> api) {
        if (path.isEmpty()) {
            return List.of();
        }
        var bases = api.map(given -> List.of(given.replaceFirst("/+$", ""))).orElseGet(() -> switch (host) {
            case "github.com", "ssh.github.com" -> List.of("https://api.github.com");
            case "gitlab.com" -> List.of("https://gitlab.com/api/v4");
            default -> List.of(origin + "/api/v1", origin + "/api/v4", origin + "/api/v3");
        });
        return bases.stream().map(base -> Forge.at(base, pathBelow(base))).toList();
    }

    /** A server below {@code /git} has that prefix in its HTTPS addresses, but not in a repository's name. */
    private String pathBelow(String base) {
        var prefix = base.replaceFirst("^https?://[^/]+/?", "").replaceFirst("api/v\\d$", "");
        return path.startsWith(prefix) && path.indexOf('/', prefix.length()) > 0
                ? path.substring(prefix.length())
                : path;
    }

    private static String plain(String path) {
        return path.replaceFirst("(\\.git)?/*$", "");
    }

    private static String text(@Nullable String group) {
        return group == null ? "" : group;
    }
}
