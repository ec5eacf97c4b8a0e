package io.moorage.discovery.proxy;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;

/** A set of IPv4 and IPv6 networks. A network contains only addresses of its own family. */
final class Networks {
    static final Networks NONE = new Networks(List.of());

    /** The bits of an IPv4-mapped IPv6 address before the IPv4 address, which Java reads as IPv4. */
    private static final int MAPPED_PREFIX = 96;

    private final List<Network> networks;

    private record Network(int bits, int prefix, BigInteger leadingBits) {
        static Network of(InetAddress address, int prefix) {
            var bytes = address.getAddress();
            int bits = bytes.length * Byte.SIZE;
            return new Network(bits, prefix, new BigInteger(1, bytes).shiftRight(bits - prefix));
        }
    }

    private Networks(List<Network> networks) {
        this.networks = networks;
    }

    /** Reads IP addresses with optional prefix lengths. Throws {@link IllegalArgumentException} for other text. */
    static Networks parse(Collection<String> texts) {
        return new Networks(texts.stream().map(Networks::network).toList());
    }

    private static Network network(String text) {
        var parts = text.split("/", 2);
        var address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
        int bits = address == null ? 0 : address.getAddress().length * Byte.SIZE;
        int prefix = parts.length == 1 ? bits : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
        if (bits == Integer.SIZE && parts[0].contains(":") && prefix >= MAPPED_PREFIX) {
            prefix -= MAPPED_PREFIX;
        }
        if (address == null || prefix < 0 || prefix > bits) {
            throw new IllegalArgumentException("'%s' is not an IP address or a network.".formatted(text));
        }
        return Network.of(address, prefix);
    }

    /** Returns these networks without {@code 0.0.0.0/0} and {@code ::/0}. */
    Networks withoutCatchAll() {
        return new Networks(
                networks.stream().filter(network -> network.prefix() > 0).toList());
    }

    boolean contains(InetAddress address) {
        int bits = address.getAddress().length * Byte.SIZE;
        return networks.stream()
                .anyMatch(network -> network.bits() == bits && network.equals(Network.of(address, network.prefix())));
    }
}
