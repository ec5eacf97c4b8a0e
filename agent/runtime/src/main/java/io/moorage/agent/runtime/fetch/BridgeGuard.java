package io.moorage.agent.runtime.fetch;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;

/**
 * Rejects the addresses of containers on Docker's bridge while services are protected. The firewall must admit root
 * there, because Docker relays published ports as root, so it cannot stop a download for another tenant.
 */
final class BridgeGuard extends SystemDefaultDnsResolver {
    private volatile boolean enabled;

    void enable(boolean protect) {
        enabled = protect;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        var addresses = super.resolve(host);
        for (var network : enabled ? bridge() : List.<InterfaceAddress>of()) {
            for (var address : addresses) {
                if (isPeer(network, address)) {
                    throw new UnknownHostException(
                            "'%s' is a container's private address, which 'protect_services' closes".formatted(host));
                }
            }
        }
        return addresses;
    }

    private static List<InterfaceAddress> bridge() throws UnknownHostException {
        try {
            var bridge = NetworkInterface.getByName("docker0");
            return bridge == null ? List.of() : bridge.getInterfaceAddresses();
        } catch (SocketException e) {
            throw new UnknownHostException("cannot read the addresses of Docker's bridge: " + e.getMessage());
        }
    }

    private static boolean isPeer(InterfaceAddress network, InetAddress address) {
        var own = network.getAddress().getAddress();
        int differing = new BigInteger(1, own)
                .xor(new BigInteger(1, address.getAddress()))
                .bitLength();
        return own.length == address.getAddress().length
                && differing > 0
                && differing <= 8 * own.length - network.getNetworkPrefixLength();
    }
}
