package io.moorage.plugin;

import static io.moorage.plugin.PrivateCluster.AGENT_IP;
import static io.moorage.plugin.PrivateCluster.AWAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of the firewall plugin in the kernel, in a network namespace of the test's own. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("isolation")
class ProtectedPortsTest {
    private static final int OWNER = 1_900_000_001;
    private static final int OTHER = 1_900_000_002;
    private static final String OFFICE = "198.51.100.7";

    /** Listens with a short queue on the offered port, one of the kernel's choice and three fixed ones. */
    private static final String SERVER = """
            /usr/bin/python3 -c '
            import os, select, socket, sys
            servers = [socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True, backlog=16)
                       for port in (int(os.environ["PORT0"]), 0, 23000, 8000, 24000)]
            print(*[server.getsockname()[1] for server in servers], flush=True)
            os.fork() and sys.exit()
            while True:
                for server in select.select(servers, [], [])[0]:
                    server.accept()[0].close()'""";

    /** Opens connections at once, and prints how many succeed. Arguments: source, address, port and number. */
    private static final String CLIENT = """
            import select, socket, sys
            source, address, port, count = sys.argv[1:]
            clients = [socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) for _ in range(int(count))]
            for client in clients:
                client.setblocking(False)
                client.bind((source, 0))
                client.connect_ex((address, int(port)))
            done = select.select([], clients, [], 1.5)[1]
            print(sum(client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) == 0 for client in done))""";

    private static PrivateCluster cluster;
    private static List<String> ports;

    @BeforeAll
    static void start() throws Exception {
        cluster = new PrivateCluster();
        cluster.run(List.of("ip", "address", "add", OFFICE, "dev", "lo"));
        cluster.install("firewall");
        cluster.task("other", user(OTHER), "true");
        var request =
                ", 'portDefinitions': [{'port': 0}], 'env': {'MOORAGE_PROTECT_PORTS': 'true', 'MOORAGE_PROTECT_EXTRA_PORTS': '23000', 'MOORAGE_PROTECT_OPEN_PORTS': '24000', 'MOORAGE_PROTECT_ALLOW': '198.51.100.0/24'}";
        ports = List.of(
                cluster.task("server", user(OWNER) + request, SERVER).getFirst().split(" ", -1));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldAdmitOnlyTheOwnerOnEveryAddress() throws Exception {
        for (var address : List.of(AGENT_IP, "::1")) {
            for (var port : ports.subList(0, 4)) {
                assertThat(List.of(
                                connects(OWNER, address, port),
                                connects(OTHER, address, port),
                                connects(0, address, port)))
                        .as("the owner, another user and root at %s port %s", address, port)
                        .containsExactly(true, false, false);
            }
        }
        assertThat(connects(OTHER, AGENT_IP, ports.getLast()))
                .as("a fixed port that is listed as open")
                .isTrue();
    }

    @Test
    void shouldAdmitAnAllowedNetworkButNotTheTasksOfOthersInIt() throws Exception {
        for (var port : ports.subList(0, 2)) {
            assertThat(connections(0, OFFICE, AGENT_IP, port, 1)).isOne();
            assertThat(connections(OTHER, OFFICE, AGENT_IP, port, 1)).isZero();
        }
    }

    /** Docker translates the source of a connection that the host opens from the address of its bridge. */
    @Test
    void shouldAdmitOnlyTheOwnerFromATranslatedAddress() throws Exception {
        var bridge = "203.0.113.1";
        cluster.run(List.of("ip", "address", "add", bridge, "dev", "lo"));
        cluster.run(List.of("nft", """
                add table ip translation
                add chain ip translation leaving { type nat hook postrouting priority 100; }
                add rule ip translation leaving ip saddr %s snat to %s""".formatted(bridge, AGENT_IP)));

        for (var port : ports.subList(0, 4)) {
            assertThat(List.of(connects(OWNER, bridge, port), connects(OTHER, bridge, port)))
                    .as("the owner and another user at port %s", port)
                    .containsExactly(true, false);
        }
    }

    @Test
    void shouldHoldWhenAFullQueueMakesTheKernelSendSynCookies() throws Exception {
        assertThat(connections(OTHER, AGENT_IP, AGENT_IP, ports.get(1), 100)).isZero();

        assertThat(cluster.run(List.of("nstat", "-asz", "TcpExtSyncookiesSent")))
                .containsPattern("Sent +[1-9]");
        assertThat(connects(OWNER, AGENT_IP, ports.get(1))).isTrue();
    }

    @Test
    void shouldRestoreItsRulesAfterAFlushAndARestart() throws Exception {
        cluster.restart();
        cluster.run(List.of("nft", "flush", "ruleset"));

        AWAIT.until(
                "the rules", () -> cluster.run(List.of("nft", "list", "tables")).contains("moorage_"));

        assertThat(connects(OWNER, AGENT_IP, ports.getFirst())).isTrue();
        assertThat(connects(OTHER, AGENT_IP, ports.getFirst())).isFalse();
    }

    /** All tasks share one script, so an entry that nft rejects would kill the protected tasks of other tenants. */
    @Test
    void shouldLoadEveryFormOfEntryThatItAccepts() throws Exception {
        var request =
                ", 'env': {'MOORAGE_PROTECT_PORTS': 'true', 'MOORAGE_PROTECT_EXTRA_PORTS': '25000,25000-25000,24500-40000,65535', 'MOORAGE_PROTECT_ALLOW': '0.0.0.0/0,192.0.2.9/8,192.0.2.9/32,255.255.255.255/1,0.0.0.0,0.0.0.0'}, 'portDefinitions': [{'port': 0}]";

        assertThat(cluster.task("forms", user(OTHER + 1) + request, "echo $MOORAGE_PORTS_PROTECTED"))
                .containsExactly("true");
        assertThat(connects(0, AGENT_IP, ports.get(1))).isFalse();
    }

    private static String user(int uid) {
        return "'user': '%1$d:%1$d'".formatted(uid);
    }

    private static boolean connects(int uid, String address, String port) throws Exception {
        return connections(uid, address, address, port, 1) == 1;
    }

    private static int connections(int uid, String source, String address, String port, int count) throws Exception {
        return Integer.parseInt(cluster.run(List.of(
                "setpriv",
                "--reuid=" + uid,
                "/usr/bin/python3",
                "-I",
                "-c",
                CLIENT,
                source,
                address,
                port,
                Integer.toString(count))));
    }
}
