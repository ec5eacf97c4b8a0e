package io.moorage.plugin.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Value.Ranges;
import io.moorage.api.isolation.PortFilter;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of a confined container and its host in the kernel, in two network namespaces of the test's own. */
@Tag("root")
@Tag("hosts")
class ContainerRulesTest {
    /** The container listens on three ports, and the host publishes the first as Docker would. */
    private static final String SCRIPT = """
            import ctypes, os, select, socket, subprocess
            libc = ctypes.CDLL(None)
            def sh(line): subprocess.run(["sh", "-ec", line], check=True)
            host = os.open("/proc/self/ns/net", 0)
            assert libc.unshare(0x40000000) == 0
            sh(f"ip link add eth0 type veth peer name moorage0 netns /proc/{os.getpid()}/fd/{host}")
            sh('ip address add 192.0.2.2/24 dev eth0; ip link set eth0 up; echo "$CONTAINER" | nft -f -')
            servers = [socket.create_server(("", port)) for port in (80, 0x5555, 0xaaaa)]
            assert libc.setns(host, 0) == 0
            sh('ip link set lo up; ip address add 192.0.2.1/24 dev moorage0; ip link set moorage0 up; echo "$HOST" | nft -f -')
            sh("nft 'table ip docker { chain out { type nat hook output priority -100; tcp dport 31000 dnat to 192.0.2.2:80; }; }'")
            def connect(user, mark):
                os.seteuid(user)
                client = socket.socket()
                os.seteuid(0)
                client.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, mark)
                client.settimeout(30)
                try:
                    client.connect(("192.0.2.1", 31000))
                    print(select.select(servers, [], [], 30)[0][0].accept()[0].getsockname()[1])
                except ConnectionRefusedError:
                    print("refused")
            mark = int(os.environ["MARK"])
            connect(1000, 0)
            for port in (0x5555, 0xaaaa, 81): connect(0, mark | port)
            sh("nft delete table inet host")
            connect(1000, 0)
            """;

    @Test
    void shouldLeadTheForwarderToAnyPortAndStayClosedWithoutTheHostsRules() throws Exception {
        var task = new Ruleset.Task(
                1000, Ranges.of(31_000, 31_000), Optional.empty(), Optional.of(AccessFile.OWN_USER), true);
        var host = new Ruleset("host", 20_000, Ranges.of(32_768, 60_999));
        var builder = new ProcessBuilder("unshare", "--net", "/usr/bin/python3", "-I", "-c", SCRIPT)
                .redirectErrorStream(true);
        builder.environment().put("HOST", host.script(new TreeSet<>(List.of(1000)), List.of(task), true));
        builder.environment()
                .put("CONTAINER", ContainerRules.outgoing(1000, 20_000) + ContainerRules.incoming(List.of()));
        builder.environment().put("MARK", Integer.toString(PortFilter.OTHER_PORT_MARK));

        var output = new String(builder.start().getInputStream().readAllBytes(), UTF_8);

        assertThat(output.lines()).containsExactly("80", "21845", "43690", "refused", "refused");
    }

    @Test
    void shouldTagTheConnectionsOfEveryUserInATasksOwnNetwork() throws Exception {
        var builder =
                new ProcessBuilder("unshare", "--net", "/usr/bin/python3", "-I", "-c", """
                import os, socket, subprocess
                subprocess.run(["sh", "-ec", 'ip link set lo up; echo "$RULES" | nft -f -'], check=True)
                server = socket.create_server(("127.0.0.1", 31000))
                for user in (0, 101, 2000):
                    os.seteuid(user)
                    client = socket.socket()
                    os.seteuid(0)
                    print(client.connect_ex(server.getsockname()) == 0)
                """).redirectErrorStream(true);
        // User 2000 is another member of the task's group, and keeps its own tag.
        var member = new Ruleset("member", 20_000, Ranges.of(32_768, 60_999));
        builder.environment()
                .put(
                        "RULES",
                        member.script(new TreeSet<>(List.of(2000)), List.of(), false)
                                + ContainerRules.otherUsers(1000, 20_000)
                                + "table inet peer { chain input { type filter hook input priority 0; %s tcp ackseq != 1000 %s; }; }"
                                        .formatted(Ruleset.SYN, ContainerRules.REJECT));

        var output = new String(builder.start().getInputStream().readAllBytes(), UTF_8);

        assertThat(output.lines()).containsExactly("True", "True", "False");
    }
}
