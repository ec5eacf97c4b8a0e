package io.moorage.server.options;

import io.moorage.cli.client.MasterAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the IP address at which other hosts reach this one. Sends no packet. */
public final class HostAddress {
    private static final Pattern CONTAINER_INTERFACE =
            Pattern.compile("(docker|br-[0-9a-f]{12}|virbr|cni|flannel|podman|lx[cd]br).*");
    private static final int METRIC_COLUMN = 6;
    private static final int MASK_COLUMN = 7;

    private HostAddress() {}

    /** Returns the source address of connections to the first of these servers that is not on loopback and has a route. */
    public static Optional<String> towards(List<MasterAddress> servers) {
        return servers.stream()
                .flatMap(server -> source(server).stream())
                .filter(address -> !address.isLoopbackAddress() && !address.isAnyLocalAddress())
                .map(InetAddress::getHostAddress)
                .findFirst();
    }

    private static Optional<InetAddress> source(MasterAddress server) {
        try (var socket = new DatagramSocket()) {
            // Connecting a UDP socket only selects a route.
            socket.connect(new InetSocketAddress(server.host(), server.port()));
            return Optional.of(socket.getLocalAddress());
        } catch (IOException noRoute) {
            return Optional.empty();
        }
    }

    /** Returns the IPv4 addresses of the default route's interface, or else of all interfaces but those of containers. */
    public static List<String> candidates() throws IOException {
        var addresses = new TreeMap<String, List<String>>();
        for (var device : NetworkInterface.networkInterfaces().toList()) {
            if (device.isUp() && !device.isLoopback()) {
                addresses.put(
                        device.getName(),
                        device.inetAddresses()
                                .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
                                .map(InetAddress::getHostAddress)
                                .toList());
            }
        }
        return candidates(addresses, Files.readAllLines(Path.of("/proc/net/route")));
    }

    static List<String> candidates(Map<String, List<String>> byInterface, List<String> routeTable) {
        return routeTable.stream()
                .map(line -> line.split("\\s+", -1))
                .filter(route -> route.length > MASK_COLUMN && route[MASK_COLUMN].equals("00000000"))
                .sorted(Comparator.comparingLong(route -> Long.parseLong(route[METRIC_COLUMN])))
                .map(route -> byInterface.getOrDefault(route[0], List.of()))
                .filter(addresses -> !addresses.isEmpty())
                .findFirst()
                .orElseGet(() -> byInterface.entrySet().stream()
                        .filter(device ->
                                !CONTAINER_INTERFACE.matcher(device.getKey()).matches())
                        .flatMap(device -> device.getValue().stream())
                        .sorted()
                        .toList());
    }
}
