package io.moorage.plugin.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.ContainerId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules in the kernel, in three network namespaces of the test's own that have no route out. */
@Tag("root")
@Tag("hosts")
class LinkLocalRulesTest {
    private static final ContainerId TASK = new ContainerId("task");

    /** A container, its host, and the host's neighbor with stand-in servers. Each line has one result for each target. */
    private static final String SCRIPT = """
            import ctypes, os, socket, subprocess
            libc = ctypes.CDLL(None)
            def sh(line): subprocess.run(["sh", "-ec", line], check=True)
            def enter(namespace): assert libc.setns(namespace, 0) == 0
            sh('test -z "$(ip route)$(ip -6 route)"')
            host = os.open("/proc/self/ns/net", 0)
            def attach(name):
                assert libc.unshare(0x40000000) == 0
                sh(f"ip link add eth0 type veth peer name {name} netns /proc/{os.getpid()}/fd/{host}")
                sh("ip link set lo up; ip link set eth0 up")
                return os.open("/proc/self/ns/net", 0)
            attach("up0")
            sh("for a in 169.254.7.7/16 169.254.7.8/16 192.0.2.1/24; do ip address add $a dev eth0; done")
            sh("ip address add fe80::7/64 dev eth0 nodad; ip route add default via 192.0.2.2")
            servers = [socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True) for port in (80, 53)]
            enter(host)
            container = attach("down0")
            sh("ip address add 198.51.100.2/24 dev eth0; ip route add default via 198.51.100.1")
            sh("ip address add 2001:db8::2/64 dev eth0 nodad; ip address add fe80::3/64 dev eth0 nodad")
            enter(host)
            sh("for d in lo up0 down0; do ip link set $d up; done; echo 1 >/proc/sys/net/ipv4/ip_forward")
            sh("ip address add 192.0.2.2/24 dev up0; ip route add 169.254.0.0/16 dev up0")
            sh("ip address add fe80::2/64 dev up0 nodad; ip address add 198.51.100.1/24 dev down0")
            sh("ip address add 2001:db8::1/64 dev down0 nodad; ip address add fe80::1/64 dev down0 nodad")
            servers.append(socket.create_server(("::", 80), family=socket.AF_INET6))
            def connects(user, host, port):
                family, _, _, _, address = socket.getaddrinfo(host, port, flags=socket.AI_NUMERICHOST)[0]
                os.seteuid(user)
                client = socket.socket(family)
                os.seteuid(0)
                client.settimeout(3)
                return client.connect_ex(address) == 0
            def report(user, *more):
                targets = [("169.254.7.7", 80), ("169.254.7.7", 53), ("169.254.7.8", 80), ("192.0.2.1", 80)]
                print(*[int(connects(user, *target)) for target in targets + [(host, 80) for host in more]])
            sh('echo "$HOST" | nft -f -')
            report(1001, "fe80::7%up0")
            report(1000, "fe80::7%up0")
            enter(container)
            print(int(connects(0, "169.254.7.7", 80)))
            sh('echo "$CONTAINER" | nft -f -')
            enter(host)
            sh('nft flush table inet host; echo "$READY" | nft -f -')
            enter(container)
            report(0, "fe80::1%eth0", "2001:db8::1")
            sh("nft delete table inet moorage_link_local")
            report(0, "fe80::1%eth0", "2001:db8::1")
            """;

    @Test
    void shouldKeepATeamFromLinkLocalAddressesExceptForDnsAndItsGrants() throws Exception {
        var rules = new LinkLocalRules();
        rules.add(TASK, 1000, Optional.of(List.of("169.254.7.8", "fe80::8")));
        rules.awaitNetwork(TASK);
        var builder = new ProcessBuilder("unshare", "--net", "/usr/bin/python3", "-I", "-c", SCRIPT)
                .redirectErrorStream(true);
        builder.environment().put("HOST", rules.hostScript("host"));
        builder.environment().put("CONTAINER", rules.networkScript(TASK));
        rules.networkReady(TASK);
        builder.environment().put("READY", rules.hostScript("host"));

        var output = new String(builder.start().getInputStream().readAllBytes(), UTF_8);

        assertThat(output.lines()).containsExactly("1 1 1 1 1", "0 1 1 1 0", "0", "0 1 1 1 0 1", "1 1 1 1 1 1");
    }
}
