package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testing.StockImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stock images of a team without grants on a {@link MultiHostCluster}, and a second team that must not reach them. They run on
 * node1, and each test continues from the previous one.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("nginx")
@Tag("postgres")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TeamContainersTest {
    /** A relay accepts every connection, so only a response counts. PostgreSQL's is the N to a request for TLS. */
    private static final String PROBE = """
            db() { { printf '\\0\\0\\0\\10\\4\\322\\26\\57'; busybox sleep 3; } | busybox timeout 3 busybox nc $1 $2 | busybox grep -q N; }
            web() { busybox timeout 3 busybox wget -q -O /dev/null http://$1:$2/$3; }
            """;

    private static final String IDLE = "command: exec sleep 3600";
    private static final String DELETE_HOST_RULES = "nft list tables | grep moorage_ | sed 's/^/delete /' | nft -f -";
    private static final List<String> OWN =
            List.of("db-address", "db-name", "undeclared-name", "web-address", "web-name");

    /** The probe for each way to the team's containers. */
    private static final Map<String, String> TARGETS = new TreeMap<>();

    private static MultiHostCluster cluster;
    private static ClusterApi api;
    private static TestHost shop;
    private static TestHost blue;
    private static TestHost node1;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        // An agent's nft fails while its host has the file 'broken'. Only the plugin passes --terse.
        var nft = Files.writeString(directory.resolve("moorage/nft"), """
                #!/bin/sh
                if [ "$1" = --terse ] && [ -e "$HOME/broken" ]; then echo out of order; exit 1; fi
                exec /usr/sbin/nft "$@"
                """);
        Files.setPosixFilePermissions(nft, PosixFilePermissions.fromString("rwxr-xr-x"));
        cluster.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(GATEWAY));
        cluster.addPolicy("image_users", "[\"*\"]");
        cluster.addPolicy("id_prefixes", "{\"shop\": [\"shop-web\"]}");
        cluster.start();
        api = new ClusterApi(cluster);
        shop = cluster.team();
        blue = cluster.tenant("blue");
        node1 = cluster.agents().getFirst();
        cluster.agents()
                .forEach(agent -> agent.output("moor plugin install firewall\n" + StockImages.nginx("nginx:test")));
        node1.output(StockImages.postgres("postgres:test"));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Order(1)
    void shouldRunStockImagesWithVolumesBehindChecksAndTheIngress() {
        // These jobs start before their team has a service.
        run(
                shop,
                job("shop-process", "node2", IDLE),
                job("shop-job", "node1", "image: nginx:test"),
                job("shop-far", "node2", "image: nginx:test"));
        List.of("shop-process", "shop-job", "shop-far").forEach(id -> exec(shop, id, "true"));

        run(
                shop,
                web(""),
                service(
                        "shop-db",
                        "node1",
                        "image: postgres:test\nport: 5432\nhealth: {command: pg_isready}\nvolumes: {/var/lib/postgresql/data: {name: shop-data, size: 1GiB}}"));

        for (var name : List.of("web", "db")) {
            var task = api.awaitHealthy("shop-" + name, 1).getFirst();
            int port = name.equals("db") ? 5432 : 80;
            TARGETS.put(name + "-name", "%1$s shop-%1$s.moorage %2$d".formatted(name, port));
            TARGETS.put(name + "-address", "%s %s %s".formatted(name, node1.address(), task.at("/ports/0")));
            TARGETS.put(name + "-private", "%s %s %d".formatted(name, address("shop-" + name), port));
        }
        TARGETS.put("job-private", "web %s 80".formatted(address("shop-job")));
        TARGETS.put("undeclared-name", "web shop-web.moorage 9123 undeclared");
        TARGETS.put("undeclared-private", "web %s 9123 undeclared".formatted(address("shop-web")));
        node1.output("docker exec %s sh -c 'touch /data/undeclared; httpd -p 9123 -h /data'"
                .formatted(container("shop-web")));
        shop.await("curl -sS -H 'Host: web.localhost' %s:8000".formatted(GATEWAY), "Welcome to nginx");
        assertThat(exec(
                        shop,
                        "shop-db",
                        "id; stat -c owner=%U $PGDATA/base; psql -h shop-db.moorage -Atc 'select 6 * 7 || $$!$$'"))
                .contains("uid=0", "owner=postgres", "42!");
        assertThat(shop.output("moor describe shop-web")).contains("TCP is open by name");
    }

    @Test
    @Order(2)
    void shouldAdmitTheOwnTeamToEveryPortByNameAsAnyUser() {
        List.of("shop-process", "shop-job", "shop-far", "shop-web").parallelStream()
                .forEach(TeamContainersTest::awaitOwnAccess);
        node1.output("docker exec -u 4711 %s sh -c '%s'"
                .formatted(container("shop-job"), "timeout 20 wget -O- " + url("web-address")));
    }

    @Test
    @Order(3)
    void shouldAdmitNoProcessRootContainerOrJobOfAnotherTeam() {
        for (var host : List.of("node1", "node2")) {
            run(
                    blue,
                    service("blue-process-" + host, host, IDLE),
                    service("blue-root-" + host, host, "image: nginx:test\n" + IDLE),
                    job("blue-job-" + host, host, "image: nginx:test\n" + IDLE));
        }
        // A name's address is not a secret.
        TARGETS.put(
                "web-virtual",
                "web %s 80"
                        .formatted(node1.output("docker exec %s awk '/shop-web.moorage/ {print $1; exit}' /etc/hosts"
                                        .formatted(container("shop-job")))
                                .strip()));
        for (var kind : List.of("process", "root", "job")) {
            assertClosedTo("blue-%s-node1".formatted(kind), "blue-%s-node2".formatted(kind));
        }
        TARGETS.remove("web-virtual");
        assertThat(exec(
                        blue,
                        "blue-root-node2",
                        "wget -O- --header 'Host: web.localhost' http://%s:8000".formatted(GATEWAY)))
                .contains("Welcome to nginx");
    }

    @Test
    @Order(4)
    void shouldKnowARootContainerByItsNetworkWhateverUserOrAddressItTakes() {
        var other = container("blue-root-node1");
        assertThat(node1.with("SCRIPT", probes(TARGETS.keySet()))
                        .output("docker exec -u %s %s sh -c \"$SCRIPT\""
                                .formatted(RoleUser.of(new Role("shop")), other)))
                .doesNotContain("reached");
        for (var command : List.of("ip address add 192.0.2.9/32 dev eth0", "arping -c 1 " + address("shop-web"))) {
            assertThat(node1.run("docker exec %s %s".formatted(other, command)).output())
                    .contains("not permitted");
        }
        // Even a socket that is allowed a foreign source address cannot send with it.
        assertThat(node1.run(inNetwork("blue-root-node1") + """
                /usr/bin/python3 -c 'import socket
                s = socket.socket(type=socket.SOCK_DGRAM)
                s.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
                s.bind(("%s", 0)); print("bound"); s.sendto(b"x", ("%s", 9))'""".formatted(address("shop-web"), node1.address()))
                        .output())
                .contains("bound", "not permitted");
    }

    @Test
    @Order(5)
    void shouldCloseUdpAndIpv6ButPassReplies() {
        assertThat(datagramsReceived()).isZero();
        assertThat(node1.output(inNetwork("shop-web") + "dig @%s -p 8053 +short leader.mesos".formatted(GATEWAY)))
                .isNotBlank();

        node1.output(
                inNetwork("shop-web")
                        + "sh -ec 'echo 0 >/proc/sys/net/ipv6/conf/eth0/disable_ipv6; ip address add fd00::2/64 dev eth0 nodad'");
        node1.output(
                "echo 0 >/proc/sys/net/ipv6/conf/moorage0/disable_ipv6; ip address add fd00::1/64 dev moorage0 nodad");
        var request = "curl -q -sSig -m 2 'http://[fd00::2]:9123/undeclared'";
        node1.await(request, "200 OK");
        assertThat(node1.run("setpriv --reuid=65534 " + request).output()).contains("(28)");
    }

    @Test
    @Order(6)
    void shouldFollowVisibleToWithoutARestart() {
        run(shop, web("\nvisibleTo: '*'"));
        awaitReach(blue, "blue-root-node2", List.of("web-address", "web-name"));
        awaitOwnAccess("shop-far");
        Outages.AWAIT_LONG.until("a datagram arrives", () -> datagramsReceived() > 0);

        run(shop, web(""));
        awaitReach(blue, "blue-root-node2", List.of());
    }

    @Test
    @Order(7)
    void shouldBeClosedBeforeAContainerHasItsOwnRulesAndWhileNoAgentRuns() throws Exception {
        cluster.server(node1).killHard();
        for (var id : List.of("shop-web", "shop-job", "blue-root-node1")) {
            node1.output(inNetwork(id) + "nft delete table inet moorage_container");
        }
        assertClosedOnNode1();

        cluster.restart(node1);
        for (var id : List.of("shop-web", "shop-job", "blue-root-node1")) {
            node1.await(inNetwork(id) + "nft list tables", "moorage_container");
        }
        awaitOwnAccess("shop-job");
    }

    @Test
    @Order(8)
    void shouldGiveAReusedAddressNoneOfItsFormerRights() {
        var address = address("shop-job");
        var container = container("shop-job");
        shop.output("moor rm shop-job");
        Outages.AWAIT_LONG.until(
                "the job has exited",
                () -> !node1.output("docker ps -q --no-trunc").contains(container));

        run(blue, job("blue-heir", "node1", "image: nginx:test\n" + IDLE));

        assertClosedTo("blue-heir");
        assertThat(address("blue-heir")).isEqualTo(address);
    }

    @Test
    @Order(9)
    void shouldStayClosedAndStartNothingWhileNftFails() {
        var web = container("shop-web");
        node1.output("touch broken");
        cluster.operator().await("moor doctor", "node1 cannot enforce");
        run(shop, job("shop-late", "node1", "image: nginx:test"));
        shop.await("moor explain shop-late", "firewall");
        assertClosedTo("blue-process-node1");

        node1.output(DELETE_HOST_RULES);

        assertClosedOnNode1();
        assertClosedTo("blue-process-node2");
        // A service on the host's network has no rules of its own.
        blue.await(
                "curl -sS -H \"Authorization: Bearer $MOOR_TOKEN\" $MOOR_MASTER/v2/apps/blue-process-node1",
                "Cannot protect the task's ports");
        node1.output("rm broken");
        awaitOwnAccess("shop-late");
        assertThat(container("shop-web")).isEqualTo(web);
    }

    /** Docker loses its rules too, and relays the published ports itself. */
    @Test
    @Order(10)
    void shouldNotAdmitAConnectionThatBeganWhileAllRulesWereFlushed() {
        node1.output("touch broken; nft flush ruleset");
        assertClosedOnNode1();

        var request = "(sleep 1; rm broken) & setpriv --reuid=65534 curl -q -sS -m 20 %s || true; wait"
                .formatted(url("web-address"));
        assertThat(node1.output(request)).containsPattern("\\((52|56)\\)");
        node1.await("nft list tables", "moorage_");
        cluster.assertCleanLogs();
    }

    /** Needs no agent. */
    private static void assertClosedOnNode1() {
        assertThat(node1.with("SCRIPT", probes(TARGETS.keySet()))
                        .output("docker exec %s sh -c \"$SCRIPT\" & setpriv --reuid=%d sh -c \"$SCRIPT\"; wait $!"
                                .formatted(
                                        container("blue-root-node1"),
                                        RoleUser.id(RoleUser.of(new Role("blue")))
                                                .orElseThrow())))
                .doesNotContain("reached");
        assertThat(datagramsReceived()).isZero();
    }

    /** Sends to the UDP port of the web server by every way. Nothing listens there, so the kernel counts what arrives. */
    private static int datagramsReceived() {
        var count = inNetwork("shop-web") + "awk '/^Udp: [0-9]/ {print $3}' /proc/net/snmp";
        int before = Integer.parseInt(node1.output(count).strip());
        var published = node1.output("docker port %s 8125/udp".formatted(container("shop-web")))
                .strip()
                .replace(':', '/');
        var send = "setpriv --reuid=65534 bash -c 'echo >/dev/udp/%s; echo >/dev/udp/%s/8125; true'"
                .formatted(published, address("shop-web"));
        node1.output(inNetwork("blue-root-node1") + send);
        cluster.agents().forEach(agent -> agent.output(send));
        return Integer.parseInt(node1.output(count).strip()) - before;
    }

    private static void assertClosedTo(String... clients) {
        Stream.of(clients).parallel().forEach(client -> {
            assertThat(reached(
                            blue,
                            client,
                            TARGETS.keySet().stream()
                                    .filter(target -> !client.endsWith("node2") || !target.endsWith("-private"))
                                    .toList()))
                    .as(client)
                    .isEmpty();
        });
    }

    private static void awaitOwnAccess(String client) {
        awaitReach(shop, client, OWN);
    }

    private static void awaitReach(TestHost owner, String client, List<String> expected) {
        Outages.AWAIT_LONG.until(
                client + " reaches only " + expected, () -> reached(owner, client, OWN), expected::equals);
    }

    private static List<String> reached(TestHost owner, String client, Collection<String> targets) {
        var output = exec(owner, client, probes(targets));
        return targets.stream()
                .filter(target -> output.contains("reached " + target))
                .toList();
    }

    private static String probes(Collection<String> targets) {
        return targets.stream()
                .map(target -> "%s 2>/dev/null && echo reached %s &".formatted(TARGETS.get(target), target))
                .collect(Collectors.joining("\n", PROBE, "\nwait"));
    }

    private static String url(String target) {
        return TARGETS.get(target).replace("web ", "http://").replace(' ', ':');
    }

    /** Waits until a task runs and the script succeeds in it. */
    private static String exec(TestHost owner, String id, String script) {
        return owner.with("SCRIPT", script)
                .await(
                        "moor exec %s -- /bin/sh -c \"$SCRIPT\"; echo script succeeded".formatted(id),
                        "script succeeded");
    }

    private static String container(String id) {
        return inspect(id, ".Id");
    }

    private static String address(String id) {
        return inspect(id, ".NetworkSettings.Networks.moorage0.IPAddress");
    }

    private static String inNetwork(String id) {
        return "nsenter --net --target %s ".formatted(inspect(id, ".State.Pid"));
    }

    private static String inspect(String id, String field) {
        return node1.output(
                        "docker inspect -f '{{%s}} {{.Config.Env}}' $(docker ps -q) | grep -w WORKLOAD=%s | cut -d ' ' -f 1"
                                .formatted(field, id))
                .strip();
    }

    private static String web(String more) {
        return service(
                "shop-web",
                "node1",
                "image: nginx:test\nport: 80\nports: {stats: {port: 8125, protocol: udp}}\nroutes: [web.localhost]\nhealth: {path: /, every: 2s, failures: 0}\nvolumes: {/data: {size: 16MiB}}"
                        + more);
    }

    private static String service(String id, String host, String fields) {
        return definition("service", id, host, fields);
    }

    private static String job(String id, String host, String fields) {
        return definition("job", id, host, fields);
    }

    private static String definition(String kind, String id, String host, String fields) {
        return "moorage: 1\nkind: %1$s\nid: %2$s\ncpus: 0.1\nmem: 256MiB\nenv: {WORKLOAD: %2$s}\nconstraints: [[hostname, IS, %3$s]]\n%4$s\n"
                .formatted(kind, id, host, fields);
    }

    private static void run(TestHost owner, String... definitions) {
        owner.with("FILE", String.join("---\n", definitions)).output("echo \"$FILE\" | moor run --detach -");
    }
}
