package io.moorage.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One cluster across {@link ThreeSites} that are 40 ms apart. The later tests change the network and the cluster. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("wireguard")
@Tag("pytorch")
@Tag("ray")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MeshTest {
    private static final String SECRET = "text-that-no-site-may-read";
    private static final String FETCH_BY_NAME =
            "moor batch run --constraint hostname:IS:cloud-b -- curl -sSf -m 20 --retry 5 --retry-all-errors web.shop.moorage:8080";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static ThreeSites sites;
    private static MeshCluster cluster;
    private static TestHost shop;
    private static HostDocker docker;

    @BeforeAll
    static void start() throws Exception {
        sites = new ThreeSites(directory);
        cluster = new MeshCluster(sites);
        sites.connect();
        sites.delay();
        // Docker does this to a host, which must not stop a relay.
        sites.office.output("iptables -P FORWARD DROP");
        docker = new HostDocker(sites.cloudA);
        docker.awaitReady();
        cluster.start();
        cluster.startIngress();
        shop = cluster.addTeam("shop");
    }

    @AfterEach
    void heal() {
        sites.heal();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
        docker.stop();
        sites.remove();
    }

    @Test
    @Order(1)
    void shouldServeOtherSitesWithoutPlainTextOnTheWayOrAtTheRelay() throws Exception {
        // given
        var between = sites.internet.start("tcpdump", "tcpdump -Z root --immediate-mode -U -i slow-in -w capture");
        var atRelay = sites.office.start(
                "tcpdump",
                "tcpdump -Z root --immediate-mode -U -w capture -i $(ip -o link | grep -oE 'mesh-[0-9a-f]{8}' | head -1)");
        sites.internet.await("cat tcpdump.log", "listening");
        sites.office.await("cat tcpdump.log", "listening");
        Files.writeString(shop.home().resolve("web.yaml"), """
                moorage: 1
                kind: service
                id: shop/web
                command: echo %s >index.html; exec python3 -m http.server $PORT
                port: 8080
                routes: [shop.test]
                constraints: [[hostname, IS, cloud-a]]
                """.formatted(SECRET));
        shop.output("moor run web.yaml");

        // when a task in the other cloud uses the name
        assertThat(shop.output(FETCH_BY_NAME)).contains(SECRET);
        atRelay.stop();
        assertThat(sites.office
                        .output("tcpdump -nr capture 'udp port 5054' 2>/dev/null | wc -l")
                        .strip())
                .as("relayed packets")
                .isNotEqualTo("0");
        assertThat(captured(sites.office)).doesNotContain(SECRET);

        // when a client uses the ingress, and a host sends text outside the mesh
        sites.office.await("curl -sS -m 5 -H 'Host: shop.test' 127.0.0.1; tail -5 ingress.log", SECRET);
        sites.cloudA.output("echo readable-control >/dev/udp/%s/9".formatted(ThreeSites.OFFICE_ADDRESS));
        sites.internet.await("grep -ac readable-control capture", "1");
        between.stop();
        assertThat(captured(sites.internet)).doesNotContain(SECRET, "HTTP/1.");
        var ping = sites.cloudA.output("ping -qc 5 -i 0.2 " + cluster.address(sites.office));
        assertThat(Double.parseDouble(ping.replaceAll("(?s).* = ([\\d.]+)/.*", "$1")))
                .isGreaterThanOrEqualTo(39);
    }

    @Test
    @Order(2)
    void shouldKeepAnotherTeamOutAlsoWhereTheNetworkDropsTheFirewallsTags() throws IOException {
        sites.drop("tcp flags & (syn | ack) == syn tcp ackseq != 0 tcp dport != 5050");
        var port = sites.cloudA
                .output("ss -Hltnp | grep python3 | grep -oE ':[0-9]+' | head -1")
                .strip();
        var byAddress = "moor batch run --constraint hostname:IS:cloud-b -- sh -c 'curl -s -m 4 %s%s; echo code $?'"
                .formatted(cluster.address(sites.cloudA), port);

        assertThat(shop.output(byAddress)).contains(SECRET, "code 0");
        assertThat(cluster.addTeam("other").output(byAddress))
                .contains("code 28")
                .doesNotContain(SECRET);
    }

    @Test
    @Order(3)
    void shouldReachAContainerInAnotherCloud() throws IOException {
        sites.cloudA.output(
                AuthorShell.ROOT.resolve("examples/build-web-image.sh").toString());
        Files.writeString(shop.home().resolve("image.yaml"), """
                moorage: 1
                kind: service
                id: shop/image
                image: %s
                port: 8080
                health: /
                constraints: [[hostname, IS, cloud-a]]
                """.formatted(MultiHostCluster.IMAGE));
        shop.output("moor run image.yaml");

        assertThat(shop.output(FETCH_BY_NAME.replace("web.shop", "image.shop") + " -i"))
                .contains("200 OK");
    }

    @Test
    @Order(4)
    void shouldTrainAModelInBothClouds() {
        shop.output("cp -r %s training".formatted(AuthorShell.ROOT.resolve("examples/training")));

        var output = shop.output("""
                moor batch run --workdir training --nodes 2 --mem 2048 --output model.pt -e PATH=%s:/usr/bin:/bin \
                  --constraint hostname:UNIQUE --constraint 'hostname:LIKE:cloud-.' \
                  -- sh -c 'echo at $MOORAGE_HOST_IP with $NCCL_SOCKET_IFNAME; exec torchrun train.py'""".formatted(AuthorShell.ROOT.resolve(".build/pytorch/bin")));

        assertThat(output)
                .contains("epoch 10", "Saved model.pt")
                .contains("at %s with =mesh-".formatted(cluster.address(sites.cloudA)))
                .contains("at %s with =mesh-".formatted(cluster.address(sites.cloudB)));
    }

    @Test
    @Order(5)
    void shouldRunARayJobWhoseHeadAndWorkerAreInDifferentClouds() throws IOException {
        Files.writeString(shop.home().resolve("ray.yaml"), """
                moorage: 1
                kind: engine
                id: shop-ray
                template: ray
                home: %s
                components:
                  head: {mem: 2560MiB, constraints: [[hostname, IS, cloud-a]]}
                  worker: {instances: 1, mem: 1GiB, constraints: [[hostname, IS, cloud-b]]}
                """.formatted(
                        AuthorShell.ROOT.resolve(".build/ray").toRealPath()));
        var head = shop.output("moor run ray.yaml").replaceAll("(?s).*moor exec (\\S+) .*", "$1");

        var output = shop.output("""
                moor exec %s -- bin/run ray job submit -- python -c 'import ray
                work = ray.remote(lambda: (ray.util.get_node_ip_address(), bytes(2_000_000)))
                address, data = ray.get(work.remote())
                print("got", len(data), "from", address)'""".formatted(head));

        assertThat(output).contains("got 2000000 from " + cluster.address(sites.cloudB));
        shop.output("moor rm shop-ray");
    }

    @Test
    @Order(6)
    void shouldFindABlockedPortAndAWrongMtu() {
        assertThat(sites.office.run("moor doctor").output())
                .contains("3 members; 4 paths are direct and 2 relayed", "'office' is the only relay");
        assertThat(sites.office.output("moor agents")).contains(cluster.address(sites.cloudA), "1 direct, 1 relayed");

        sites.drop("ip saddr %s udp dport 5053".formatted(sites.publicAddress(sites.cloudA)));
        awaitProblem("Cannot reach the relay");
        assertThat(sites.office.run("moor doctor").output())
                .contains("BAD  mesh     on 'cloud-a': Cannot reach the relay 'office'. Open UDP port 5053");
        sites.heal();
        cluster.awaitPaths(sites.cloudA, 1, 1);

        sites.drop("ip saddr %s udp length > 1400".formatted(sites.publicAddress(sites.cloudA)));
        awaitProblem("'office'");
        assertThat(sites.office.run("moor doctor").output()).contains("on 'cloud-a': The MTU of 1420 is too large");
        assertThat(sites.office.output("moor describe cloud-a")).contains("has problems", "Lower mesh.mtu");
        sites.cloudA.output("moor plugin restart mesh --set mtu=1300 --data root/var/lib/moorage/agent");
        cluster.awaitPaths(sites.cloudA, 1, 1);
        sites.cloudA.output("ping -qc 1 -w 20 -s 1272 -M do " + cluster.address(sites.office));
    }

    @Test
    @Order(7)
    void shouldSwitchPathsUnderAnOpenConnection() throws IOException {
        // given
        var address = cluster.address(sites.cloudB);
        sites.cloudB.start("sink", "iperf3 --server --forceflush --rcv-timeout 100000 --bind " + address);
        sites.cloudB.await("cat sink.log", "listening");
        var stream = sites.cloudA.start("stream", "iperf3 --time 600 --bitrate 100K --length 1K --client " + address);

        // when a port opens, and is then blocked between the clouds
        sites.forward(sites.cloudB, "udp dport 5053");
        cluster.awaitPaths(sites.cloudA, 2, 0);
        cluster.awaitPaths(sites.cloudB, 2, 0);
        sites.drop("ip saddr != %1$s ip daddr != %1$s".formatted(ThreeSites.OFFICE_ADDRESS));
        cluster.awaitPaths(sites.cloudA, 1, 1);
        cluster.awaitPaths(sites.cloudB, 1, 1);

        // then
        sites.cloudB.output(": >sink.log");
        sites.cloudB.await("grep -ac KBytes sink.log | grep -vx 0 && echo flowing", "flowing");
        assertThat(stream.alive()).as(stream::output).isTrue();
        stream.killHard();
    }

    @Test
    @Order(8)
    void shouldReturnAfterARebootWhileTheMasterIsDown() throws IOException {
        // given
        sites.forward(sites.cloudB, "udp dport 5053");
        var ping = "ping -qc 1 -W 2 " + cluster.address(sites.cloudA);
        var key = cluster.member(sites.cloudB).required("publicKey").asText();
        cluster.service("master").killHard();

        // when the agent stops, and its host then loses its network's state
        cluster.service("cloud-b").stop();
        sites.cloudB.await(ping, "1 received");
        sites.cloudB.output("ip -o link | grep -oE ' mesh-[0-9a-z]+' | xargs -n1 ip link delete");
        assertThat(sites.cloudB.run(ping).output()).contains("No route to host");
        cluster.service("cloud-b").startAgain();

        // then
        sites.cloudB.await(ping, "1 received");
        cluster.service("master").startAgain();
        cluster.awaitMaster();
        cluster.awaitPaths(sites.cloudB, 2, 0);
        assertThat(cluster.member(sites.cloudB).required("publicKey").asText()).isEqualTo(key);
        var privateKey = sites.cloudB.output("cat root/var/lib/moorage/agent/extensions/state/mesh/private-key");
        assertThat(sites.office
                        .with("KEY", privateKey.strip())
                        .run("grep -rqaF \"$KEY\" .")
                        .exitCode())
                .isEqualTo(1);
    }

    @Test
    @Order(9)
    void shouldShutOutAHostThatIsMarkedGoneThoughItKeepsItsKey() throws IOException {
        // given
        var member = cluster.member(sites.cloudB);
        var ping = "ping -qc 3 -i 0.3 -W 2 %s || ping -qc 3 -i 0.3 -W 2 %s"
                .formatted(cluster.address(sites.cloudA), cluster.address(sites.office));
        sites.cloudB.output(ping);
        cluster.service("cloud-b").killHard();

        // when
        sites.office.output("moor mark-gone " + member.required("agentId").asText());
        cluster.awaitPaths(sites.cloudA, 1, 0);
        cluster.awaitPaths(sites.office, 1, 0);

        // then
        assertThat(sites.cloudB.run(ping).exitCode()).isEqualTo(1);
        cluster.service("cloud-b").startAgain();
        sites.cloudB.await("ip -o link | grep -c mesh-", "0");
    }

    private static void awaitProblem(String text) {
        Outages.AWAIT.until(
                "cloud-a reports a problem",
                () -> Json.compact(cluster.member(sites.cloudA).path("problems")),
                problems -> problems.contains(text));
    }

    private static String captured(TestHost host) throws IOException {
        return Files.readString(host.home().resolve("capture"), ISO_8859_1);
    }
}
