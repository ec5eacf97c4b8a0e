package io.moorage.plugin.mesh;

import io.moorage.api.mesh.MeshRange;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The host's two interfaces, with their addresses, routes and packet filter; see the module's README. */
final class HostNetwork {
    /** The IPv4, UDP and WireGuard headers of the tunnel that a relay carries. */
    private static final int RELAY_OVERHEAD_BYTES = 60;

    private static final String TABLE = "moorage_mesh";
    private static final System.Logger LOG = System.getLogger(HostNetwork.class.getName());

    final Device direct;
    final Device relayed;
    private final MeshRange range;
    private final String address;
    private final int mtu;
    private final boolean relays;

    HostNetwork(MeshRange range, String address, int port, int mtu, boolean relays) {
        this.range = range;
        this.address = address;
        this.mtu = mtu;
        this.relays = relays;
        // All network namespaces share the directory of wireguard-go's sockets, so the names differ between agents.
        var name = "mesh-%08x".formatted(MeshRange.number(address));
        direct = new Device(name, port);
        relayed = new Device(name + "r", port + 1);
    }

    /** Fails if the mesh's routes would hide a network of this host. */
    void requireFreeRange() throws IOException {
        for (var other : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (!other.getName().startsWith(direct.name())
                    && other.inetAddresses().anyMatch(own -> range.contains(own.getHostAddress()))) {
                throw new IOException(
                        "the interface '%s' already has an address in %s. If an earlier agent left it, remove it with 'ip link delete'. Otherwise restart all members with --no-mesh, and give the masters another --mesh-range"
                                .formatted(other.getName(), range));
            }
        }
    }

    /** Creates whatever is missing, without disturbing traffic. */
    void configure(String privateKey, String publicKey) throws IOException {
        // Without the interfaces, packets for the mesh would follow the default route in plain text.
        ip(List.of("route replace unreachable %s metric 4096".formatted(range)));
        Programs.run(List.of("nft", "--file", "-"), filter());
        for (var device : List.of(direct, relayed)) {
            device.create(privateKey, publicKey);
            // Two hosts may choose different paths to each other.
            set(device, "rp_filter", "2");
        }
        // Programs that are given the interface's name use its first address.
        var addresses = Stream.concat(Stream.of(address), Stream.of(0, 1, 2).map(relay -> range.via(relay, address)));
        ip(Stream.concat(
                        addresses.map(own ->
                                "address replace %s/%d dev %s".formatted(own, range.quarterPrefix(), direct.name())),
                        Stream.of(
                                "address replace %s/32 dev %s".formatted(address, relayed.name()),
                                "link set %s mtu %d up".formatted(direct.name(), mtu),
                                "link set %s mtu %d up".formatted(relayed.name(), mtu - RELAY_OVERHEAD_BYTES)))
                .toList());
        if (relays) {
            set(direct, "forwarding", "1");
            allowForwarding();
        }
    }

    /** A mesh address proves the sending host, and the mesh leads to no other network. This precedes address translation. */
    private String filter() {
        return """
                add table ip %1$s
                flush table ip %1$s
                add chain ip %1$s arriving { type filter hook prerouting priority -300; }
                add rule ip %1$s arriving iifname { "%2$s", "%3$s" } ip daddr != %4$s drop
                add rule ip %1$s arriving ip saddr %4$s iifname != { "%2$s", "%3$s", "lo" } drop
                """.formatted(TABLE, direct.name(), relayed.name(), range);
    }

    /** Docker makes iptables drop forwarded packets, which no other table can overrule. */
    private void allowForwarding() {
        if (!succeeds(forwardRule("-C")) && !succeeds(forwardRule("-I"))) {
            LOG.log(System.Logger.Level.DEBUG, "This host has no usable iptables, so it needs no rule there.");
        }
    }

    private List<String> forwardRule(String action) {
        return List.of(
                "iptables", "-w", "5", action, "FORWARD", "-i", direct.name(), "-o", direct.name(), "-j", "ACCEPT");
    }

    /** Returns the members whose route leads through a relay. */
    Set<String> relayedRoutes() throws IOException {
        return Programs.run("ip", "-4", "route", "show", "dev", relayed.name())
                .lines()
                .map(line -> line.split(" ", -1)[0])
                .filter(range::isMember)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Changes which members are routed through a relay. Connections survive that. */
    void route(Set<String> before, Set<String> after) throws IOException {
        ip(Stream.concat(
                        before.stream()
                                .filter(member -> !after.contains(member))
                                .map(member -> "route delete %s dev %s".formatted(member, relayed.name())),
                        after.stream()
                                .filter(member -> !before.contains(member))
                                .map(member ->
                                        "route replace %s dev %s src %s".formatted(member, relayed.name(), address)))
                .toList());
    }

    /** Removes as much as possible. wireguard-go exits when its interface is deleted. */
    void remove() {
        for (var command : List.of(
                List.of("ip", "link", "delete", relayed.name()),
                List.of("ip", "link", "delete", direct.name()),
                List.of("ip", "route", "delete", "unreachable", range.toString()),
                List.of("nft", "delete", "table", "ip", TABLE),
                forwardRule("-D"))) {
            if (!succeeds(command)) {
                LOG.log(System.Logger.Level.DEBUG, "There was nothing to remove for {0}.", command);
            }
        }
    }

    private static void ip(List<String> commands) throws IOException {
        if (!commands.isEmpty()) {
            Programs.run(List.of("ip", "-batch", "-"), String.join("\n", commands) + "\n");
        }
    }

    private static void set(Device device, String setting, String value) throws IOException {
        Files.writeString(Path.of("/proc/sys/net/ipv4/conf", device.name(), setting), value);
    }

    private static boolean succeeds(List<String> command) {
        try {
            Programs.run(command, "");
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
