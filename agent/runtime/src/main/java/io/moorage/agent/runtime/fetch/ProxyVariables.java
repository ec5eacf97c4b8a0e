package io.moorage.agent.runtime.fetch;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.hc.core5.net.InetAddressUtils;

/** The proxy settings in an environment, interpreted by curl's rules. */
final class ProxyVariables {
    private static final int PORT_DEFAULT = 1080;

    private final Map<String, String> environment;

    ProxyVariables(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /**
     * Returns the proxy for a URL, or empty to connect directly.
     *
     * @throws IllegalArgumentException if the variable that applies is invalid
     */
    Optional<FetchUrl> proxyFor(FetchUrl url) {
        var exclusions = nameInUse("no_proxy").map(this::value).orElse("").toLowerCase(Locale.ROOT);
        if (Arrays.stream(exclusions.split("[,\\s]+", -1)).anyMatch(entry -> matches(entry, url.host()))) {
            return Optional.empty();
        }
        return nameInUse(url.scheme() + "_proxy")
                .or(() -> nameInUse("all_proxy"))
                .map(this::proxy);
    }

    private Optional<String> nameInUse(String lowerCase) {
        return Stream.of(lowerCase, lowerCase.toUpperCase(Locale.ROOT))
                .filter(name -> !name.equals("HTTP_PROXY") && !value(name).isEmpty())
                .findFirst();
    }

    private String value(String name) {
        return environment.getOrDefault(name, "").strip();
    }

    private FetchUrl proxy(String name) {
        try {
            var url = FetchUrl.parse(value(name).contains("://") ? value(name) : "http://" + value(name));
            return switch (url.scheme()) {
                case "http" ->
                    new FetchUrl("http", url.userInfo(), url.host(), url.port() < 0 ? PORT_DEFAULT : url.port(), "/");
                case "https" -> url;
                default -> throw new IllegalArgumentException("only http and https proxies are supported");
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the agent's variable '%s' is invalid: %s".formatted(name, e.getMessage()), e);
        }
    }

    private static boolean matches(String entry, String host) {
        if (entry.equals("*")) {
            return true;
        }
        if (isAddress(host)) {
            return inNetwork(entry.replaceAll("[\\[\\]]", ""), host);
        }
        return ("." + withoutOuterDots(host)).endsWith("." + withoutOuterDots(entry));
    }

    private static String withoutOuterDots(String name) {
        return name.replaceAll("^\\.|\\.$", "");
    }

    private static boolean isAddress(String host) {
        return InetAddressUtils.isIPv4(host) || InetAddressUtils.isIPv6(host);
    }

    private static boolean inNetwork(String cidr, String host) {
        var parts = cidr.split("/", 2);
        if (!isAddress(parts[0])) {
            return false;
        }
        try {
            var network = InetAddress.getByName(parts[0]).getAddress();
            var address = InetAddress.getByName(host).getAddress();
            int hostBits = parts.length == 1 ? 0 : network.length * Byte.SIZE - Integer.parseUnsignedInt(parts[1]);
            return network.length == address.length
                    && new BigInteger(1, network)
                                    .xor(new BigInteger(1, address))
                                    .bitLength()
                            <= hostBits;
        } catch (UnknownHostException | NumberFormatException e) {
            return false; // Other programs read this variable too, and have their own syntax.
        }
    }
}
