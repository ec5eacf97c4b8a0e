package io.moorage.agent.runtime.fetch;

import io.moorage.api.isolation.PortFilter;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;

/**
 * Keeps downloads from using root's rights while services are protected. Their connections are marked, so that the firewall
 * admits them to no protected port. A container's private address is rejected at once instead of after a timeout.
 */
final class DownloadGuard extends SystemDefaultDnsResolver {
    private volatile boolean enabled;

    void enable(boolean protect) {
        enabled = protect;
    }

    /** Returns an unconnected socket that marks its handshake. */
    Socket socket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress address, int timeoutMillis) throws IOException {
                boolean marked = enabled;
                if (marked) {
                    setTrafficClass(PortFilter.DOWNLOAD_DSCP << 2);
                }
                super.connect(address, timeoutMillis);
                if (marked) {
                    setTrafficClass(0);
                }
            }
        };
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
            return Stream.of(
                            NetworkInterface.getByName("docker0"), NetworkInterface.getByName(PortFilter.TENANT_BRIDGE))
                    .filter(Objects::nonNull)
                    .flatMap(bridge -> bridge.getInterfaceAddresses().stream())
                    .toList();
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
