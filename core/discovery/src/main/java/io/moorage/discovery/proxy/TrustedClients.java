package io.moorage.discovery.proxy;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The networks of the load balancers in front of the proxy, which may state a request's origin. */
public final class TrustedClients {
    /** Some load balancers add the client's port. */
    private static final Pattern WITH_PORT = Pattern.compile("([\\d.]+|\\[.+]):\\d{1,5}");

    public static final TrustedClients NONE = new TrustedClients(Networks.NONE);
    public static final TrustedClients ALL = parse(List.of("0.0.0.0/0", "::/0"));

    private final Networks networks;
    private final Networks named;

    private TrustedClients(Networks networks) {
        this.networks = networks;
        named = networks.withoutCatchAll();
    }

    /** Reads IP addresses with optional prefix lengths. Throws {@link IllegalArgumentException} for other text. */
    public static TrustedClients parse(Collection<String> networks) {
        return new TrustedClients(Networks.parse(networks));
    }

    public boolean contains(InetSocketAddress client) {
        return networks.contains(client.getAddress());
    }

    /**
     * Returns the address that an address list must allow: the nearest hop that is not a load balancer. Trust in all
     * clients does not count here, because any client could then choose its address.
     *
     * @param forwardedFor the values of the request's {@code X-Forwarded-For} headers
     * @return empty if a load balancer has stated something other than an address
     */
    Optional<InetAddress> origin(InetAddress peer, List<String> forwardedFor) {
        var origin = Optional.of(peer);
        var hops = forwardedFor.isEmpty()
                ? new String[0]
                : String.join(",", forwardedFor).split(",", -1);
        for (int i = hops.length - 1; i >= 0 && origin.filter(named::contains).isPresent(); i--) {
            var hop = hops[i].strip();
            var withPort = WITH_PORT.matcher(hop);
            origin = Optional.ofNullable(
                    NetUtil.createInetAddressFromIpAddressString(withPort.matches() ? withPort.group(1) : hop));
        }
        return origin;
    }
}
