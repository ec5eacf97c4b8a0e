package io.moorage.endtoend;

import io.moorage.testing.Keepers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * An office and two clouds as network namespaces, with no route out. Each site has one host with the same private address, behind
 * a NAT that picks random ports, so two sites cannot connect. The office forwards the master's port and the mesh's.
 */
final class ThreeSites {
    static final String PRIVATE_ADDRESS = "192.168.0.10";
    static final String OFFICE_ADDRESS = CabledHosts.address(0);

    private static final List<String> SITES = List.of("office", "cloud-a", "cloud-b");

    final TestHost internet;
    final TestHost office;
    final TestHost cloudA;
    final TestHost cloudB;
    private final Path directory;
    private final CabledHosts namespaces;

    ThreeSites(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        TestHost.install(directory);
        namespaces = new CabledHosts("office-nat", "cloud-a-nat", "cloud-b-nat", "office", "cloud-a", "cloud-b");
        internet = shell("internet", FaultNetwork.ROUTER);
        office = shell("office", "office");
        cloudA = shell("cloud-a", "cloud-a");
        cloudB = shell("cloud-b", "cloud-b");
    }

    void connect() throws IOException {
        internet.output("echo 1 >/proc/sys/net/ipv4/ip_forward; echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter");
        for (var host : hosts()) {
            host.output("""
                    ip link delete eth0
                    ip link add eth0 type veth peer name lan netns %s
                    ip address add %s/24 dev eth0
                    ip link set eth0 up
                    ip route add default via 192.168.0.1""".formatted(namespaces.namespacePrefix() + host.name() + "-nat", PRIVATE_ADDRESS));
            router(host).output("""
                    echo 1 >/proc/sys/net/ipv4/ip_forward
                    ip address add 192.168.0.1/24 dev lan
                    ip link set lan up
                    ip route add default via %s
                    nft -f - <<END
                    table ip nat {
                      chain arriving { type nat hook prerouting priority -100; }
                      chain leaving { type nat hook postrouting priority 100; ip saddr 192.168.0.0/24 masquerade fully-random; }
                      chain own { type filter hook input priority 0; drop; }
                    }
                    END""".formatted(CabledHosts.MASTER));
        }
        forward(office, "tcp dport 5050");
        forward(office, "udp dport 5053");
    }

    /** Adds 20 ms to each packet between the sites, as {@link SlowLinks} does. */
    void delay() throws IOException {
        internet.output("""
                for tap in slow-in slow-out; do
                  ip tuntap add $tap mode tap
                  ip link set $tap arp off address 02:00:00:00:00:01 up
                done
                ip route add default dev slow-in table 77""");
        internet.start("delay", "dpipe vde_plug tap://slow-in = wirefilter -d 20 = vde_plug tap://slow-out");
        internet.await("ip -o link show up | grep -c 'slow-.*LOWER_UP'", "2");
        for (var site : SITES) {
            internet.output("ip rule add iif to-%s-nat table 77".formatted(site));
        }
    }

    List<TestHost> hosts() {
        return List.of(office, cloudA, cloudB);
    }

    String publicAddress(TestHost host) {
        return CabledHosts.address(SITES.indexOf(host.name()));
    }

    /** Makes a site's NAT forward the packets that match an expression of nftables to its host. */
    void forward(TestHost host, String match) throws IOException {
        router(host)
                .output("nft add rule ip nat arriving ip daddr %s %s dnat to %s"
                        .formatted(publicAddress(host), match, PRIVATE_ADDRESS));
    }

    /** Silently drops the packets between the sites that match an expression of nftables. */
    void drop(String match) {
        internet.output("""
                nft 'add table ip faults; add chain ip faults crossing { type filter hook forward priority 0; }'
                nft 'add rule ip faults crossing %s drop'""".formatted(match));
    }

    void heal() {
        internet.output("nft 'add table ip faults; delete table ip faults'");
    }

    /** Returns a shell with its own home directory. */
    TestHost shell(String name, String namespace) throws IOException {
        return namespaces.shell(name, namespace, PRIVATE_ADDRESS, directory);
    }

    private TestHost router(TestHost host) throws IOException {
        return shell(host.name() + "-nat", host.name() + "-nat");
    }

    /** Kills every process at the sites, and removes the sites. */
    void remove() throws IOException, InterruptedException {
        Keepers.endBelow(directory);
        for (var host : hosts()) {
            // This lets wireguard-go remove its sockets.
            host.run("ip -o link | grep -oE ' (mesh-|byhand)[0-9a-z-]+' | xargs -rn1 ip link delete");
        }
        namespaces.close();
    }
}
