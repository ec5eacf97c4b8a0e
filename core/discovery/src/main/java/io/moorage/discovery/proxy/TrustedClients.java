package io.moorage.discovery.proxy;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;

/** The networks of the load balancers in front of the proxy, which may state a request's origin. */
public final class TrustedClients {
    public static final TrustedClients NONE = new TrustedClients(List.of());
    public static final TrustedClients ALL = parse(List.of("0.0.0.0/0", "::/0"));

    private final List<IpSubnetFilterRule> networks;

    private TrustedClients(List<IpSubnetFilterRule> networks) {
        this.networks = networks;
    }

    /** Reads IP addresses with optional prefix lengths. Throws {@link IllegalArgumentException} for other text. */
    public static TrustedClients parse(Collection<String> networks) {
        return new TrustedClients(networks.stream().map(TrustedClients::network).toList());
    }

    private static IpSubnetFilterRule network(String text) {
        var parts = text.split("/", 2);
        var address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
        int bits = address == null ? 0 : address.getAddress().length * Byte.SIZE;
        int prefix = parts.length == 1 ? bits : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
        if (address == null || prefix < 0 || prefix > bits) {
            throw new IllegalArgumentException("'%s' is not an IP address or a network.".formatted(text));
        }
        return new IpSubnetFilterRule(address, prefix, IpFilterRuleType.ACCEPT);
    }

    public boolean contains(InetSocketAddress client) {
        return networks.stream().anyMatch(network -> network.matches(client));
    }
}
