package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.endtoend.FaultClient.Response;
import io.moorage.testing.Keepers;
import io.moorage.testing.SeaweedFs;
import io.moorage.testing.VirtualMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A cluster from {@code moor setup} and the release archive. Two masters, an agent and an ingress run in network namespaces. The
 * third master and the second agent run under systemd in a virtual machine, which shares only the network and an S3 store with them.
 */
final class GuestCluster {
    static final String GUEST = "guest";

    private static final List<String> NAMES = List.of("master1", "master2", "node1", "edge");
    private static final String ROUTER = CabledHosts.MASTER;
    private static final String GUEST_ADDRESS = CabledHosts.address(NAMES.size());
    private static final String JAVA_OPTIONS = "-Xmx512m -XX:TieredStopAtLevel=1";

    private static final String AGENT_FLAGS =
            " --no-firewall --set agent.runtime=process --set 'agent.resources=cpus:4;mem:2048;disk:4096'";

    private static final String PREPARE_GUEST = """
            echo %1$s >/etc/hostname
            echo '%2$s %1$s' >>/etc/hosts
            cat >/etc/systemd/system/network.service <<END
            [Unit]
            Before=network-online.target moorage-master.service moorage-agent.service
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=ip address add %2$s/32 dev vec0
            ExecStart=ip link set vec0 up
            ExecStart=ip route add default via %3$s dev vec0 onlink
            END
            mkdir /etc/systemd/journald.conf.d
            printf '[Journal]\\nForwardToConsole=yes' >/etc/systemd/journald.conf.d/console.conf
            systemctl add-wants multi-user.target network.service
            printf '%%s\\n' MOOR_NO_CACHE=1 'MOOR_JAVA_OPTS=%4$s' | tee /etc/default/moorage-{master,agent}
            """.formatted(GUEST, GUEST_ADDRESS, ROUTER, JAVA_OPTIONS);

    final TestHost master1;
    final TestHost master2;
    final TestHost edge;
    /** Only names the guest for {@link #api}. Its commands run through {@link #guest}. */
    final TestHost guestMaster;

    final VirtualMachine guest;
    final SupervisedServices services = new SupervisedServices();
    final ClusterApi api;

    private final Path directory;
    private final CabledHosts namespaces;
    private final TestHost node1;
    private TestHost team;
    private SeaweedFs store;

    GuestCluster(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        namespaces = new CabledHosts(NAMES.toArray(String[]::new));
        new FaultNetwork(namespaces.namespacePrefix(), NAMES).heal();
        master1 = host(0);
        master2 = host(1);
        node1 = host(2);
        edge = host(3);
        team = host("laptop", FaultNetwork.ROUTER, ROUTER);
        guestMaster = host(GUEST, FaultNetwork.ROUTER, GUEST_ADDRESS);
        guest = VirtualMachine.onTap(guestMaster.home(), team.namespace(), GUEST);
        api = new ClusterApi(List.of(master1, master2, guestMaster), this::team, services::logs);
    }

    private TestHost host(int number) throws IOException {
        return host(NAMES.get(number), NAMES.get(number), CabledHosts.address(number));
    }

    private TestHost host(String name, String namespace, String address) throws IOException {
        return new TestHost(
                name,
                address,
                Path.of("/run/netns", namespaces.namespacePrefix() + namespace),
                Files.createDirectories(directory.resolve(name)),
                Map.of(
                        "PATH",
                        directory.resolve("release") + ":" + System.getenv("PATH"),
                        "MOOR_JAVA_OPTS",
                        JAVA_OPTIONS,
                        "MOOR_NO_CACHE",
                        "1",
                        "MOOR_WATCH",
                        "0s"));
    }

    void start() throws IOException, InterruptedException {
        team.output("mkdir ../release; tar -xzf %s -C ../release --strip-components 1"
                .formatted(UnpackedArchive.build(directory)));
        team.output("ip tuntap add %1$s mode tap; ip link set %1$s up; ip route add %2$s dev %1$s src %3$s"
                .formatted(GUEST, GUEST_ADDRESS, ROUTER));
        var lines = services.setUp(
                        master1, "moor setup master --no-firewall --invite master,agent,ingress" + startStore())
                .required("join");
        master1.output("cp .moor/authorities/* ../authority.pem");
        team = team.with("CURL_CA_BUNDLE", directory.resolve("authority.pem").toString());
        awaitReady(master1);
        master1.output("moor token create admin --admin --save");
        services.setUp(master2, lines.requiredAt("/master/0").asText());
        services.setUp(node1, lines.requiredAt("/agent/0").asText() + AGENT_FLAGS + " --set agent.hostname=node1");
        services.setUp(edge, lines.requiredAt("/ingress/0").asText());
        // The cluster has no leader for a few seconds while the second master joins.
        awaitReady(master2);
        awaitReady(master1);
        team.output(Json.read(master1.output("moor team add shop --host shop.test -o json"))
                .required("command")
                .asText());
        team = team.with(
                "MOOR_TOKEN",
                master1.output("moor token create tests --role shop 2>/dev/null")
                        .strip());
        joinNewGuest();
    }

    private void awaitReady(TestHost master) {
        team.await("curl -sS -i https://%s/moorage/v1/ready".formatted(MultiHostCluster.endpoint(master)), " 200 ");
    }

    /** Returns the flags of the first master. */
    private String startStore() throws IOException {
        store = new SeaweedFs(directory.resolve("s3"));
        team.start("store", "socat TCP-LISTEN:9000,bind=%s,fork UNIX-CONNECT:../s3/s3.sock".formatted(ROUTER));
        var settings = new TreeMap<>(store.settings());
        settings.put("endpoint", "http://%s:9000".formatted(ROUTER));
        return " --store s3://%s/moorage".formatted(SeaweedFs.BUCKET)
                + settings.entrySet().stream()
                        .map(setting -> " --set master.plugin.s3." + setting)
                        .collect(Collectors.joining());
    }

    /** Boots the guest with an empty disk, and runs the line that a master prints for further masters. */
    void joinNewGuest() throws IOException, InterruptedException {
        guest.start();
        guest.copy(directory.toString(), "/root", "release");
        guest.run(PREPARE_GUEST);
        guest.reboot();
        var line = Json.read(master1.output("moor setup --invite master --root root --output json"))
                .requiredAt("/join/master/0")
                .asText();
        guest.run("MOOR_NO_CACHE=1 /root/release/" + line.replace("setup master", "setup master agent") + AGENT_FLAGS
                + "; sync");
    }

    /** Waits until the three masters are ready and exactly the two agents are connected, and returns the guest's agent ID. */
    String awaitWhole() {
        for (var master : List.of(master1, master2, guestMaster)) {
            Outages.AWAIT_LONG.until(
                    master.name() + " is ready", () -> api.send(master, "GET", "/moorage/v1/ready", ""), Response::ok);
        }
        var agents = api.await(
                "/master/slaves",
                "two active agents",
                state -> state.path("slaves")
                                .valueStream()
                                .filter(agent -> agent.path("active").asBoolean())
                                .count()
                        == 2);
        return agents.path("slaves")
                .valueStream()
                .filter(agent -> agent.path("hostname").asText().equals(GUEST))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
    }

    /** Makes the guest's master the leader: only it has the newest change when the other two restart. */
    void electGuest() throws IOException {
        var leader = api.leader();
        if (!leader.equals(guestMaster)) {
            var standby = leader.equals(master1) ? master2 : master1;
            services.kill(standby);
            team.output("echo %s | moor secret set election -m https://%s"
                    .formatted(UUID.randomUUID(), MultiHostCluster.endpoint(leader)));
            services.kill(leader);
            services.startAgain(standby);
            api.leader();
            services.startAgain(leader);
            awaitWhole();
        }
        assertThat(api.leader()).isEqualTo(guestMaster);
    }

    /** Returns a shell with a confined token. */
    TestHost team() {
        return team;
    }

    /** Stops everything, also after a failed start. The logs stay, and the guest's are in its console.log. */
    void stop() throws IOException, InterruptedException {
        services.stop();
        Keepers.endBelow(directory);
        guest.stop();
        namespaces.close();
        if (store != null) {
            store.close();
        }
    }
}
