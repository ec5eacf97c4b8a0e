package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The {@link MultiHostCluster} of a {@link Soak}, with a cloud, and with retention so short that it is reached early. */
final class SoakCluster {
    private static final String AGENT_FLAGS = "--resources 'cpus:4;mem:4096;disk:8192;seats:1'"
            + " --manage-disk --disk-watch-interval 5  --set reclaim.warm-up=5s --gc-disk-headroom 0 --gc-delay ";
    /** Longer than a fault delays the step of a workflow that needs another step's outputs. */
    private static final int SANDBOX_SECONDS = 60;

    private static final String RETENTION = "-Dmoorage.history.maxTasks=100 -Dmoorage.registry.snapshotBytes=262144"
            + " -Dmoorage.history.maxTaskRoles=1000 -Djavax.net.ssl.sessionCacheSize=100";

    private final Path directory;
    private final MultiHostCluster hosts;
    private final SpareCloud cloud;
    private final ClusterApi api;
    private Pebble pebble;

    SoakCluster(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        hosts = new MultiHostCluster(directory, 2);
        cloud = new SpareCloud(directory.resolve("cloud"), hosts);
        api = new ClusterApi(hosts);
    }

    MultiHostCluster hosts() {
        return hosts;
    }

    ClusterApi api() {
        return api;
    }

    /** Starts the servers, and returns the activities for them. */
    List<SoakActivity> start() throws IOException {
        // An agent multiplies the delay by the free share of its disk.
        var disk = Files.getFileStore(directory);
        hosts.configure(AGENT_FLAGS + SANDBOX_SECONDS * disk.getTotalSpace() / disk.getUsableSpace(), RETENTION);
        hosts.addPolicy("notify", "{\"%s\": [\"%s\"]}".formatted(MultiHostCluster.TEAM, SoakNotifications.URL));
        hosts.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(MultiHostCluster.GATEWAY));
        pebble = new Pebble(
                List.of("nsenter", "--net=" + hosts.operator().namespace()),
                directory.resolve("pebble"),
                MultiHostCluster.GATEWAY,
                new InetSocketAddress(MultiHostCluster.GATEWAY, 8000),
                Duration.ofMinutes(15));
        var store = directory.resolve("archive");
        hosts.start(
                "--archive %1$s --backups %1$s %2$s %3$s"
                        .formatted(store, SoakUpkeep.MASTER_FLAGS, String.join(" ", pebble.masterFlags())),
                "--credential credential --https %s:%d".formatted(MultiHostCluster.GATEWAY, SoakSleep.HTTPS_PORT));
        hosts.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        cloud.install("firewall");
        return List.of(
                new SoakServices(api),
                new SoakTraffic(hosts.team()),
                new SoakNames(api, log("name-requests"), hosts.agents()),
                new SoakWrites(api),
                new SoakCron(api, log("cron-runs")),
                new SoakBatch(api, log("batch-runs")),
                new SoakDocker(hosts, api),
                new SoakExecutors(api, directory),
                new SoakReclaim(api, directory.resolve("revocable-runs"), hosts.agents()),
                new SoakHandOver(api, log("workers")),
                new SoakPool(hosts.operator(), api, cloud, log("rented-runs")),
                new SoakVolume(api, log("volume-writes")),
                new SoakReuse(api, log("reuse-runs")),
                new SoakArchive(hosts.team(), api),
                new SoakNotifications(hosts.team(), api, directory.resolve("notifications")),
                new SoakCompose(hosts, api),
                new SoakPortForward(hosts.team()),
                new SoakProtection(hosts, api, log("outsider-requests")),
                new SoakNamedVolume(hosts.team(), api, log("ledger-writes")),
                new SoakSleep(hosts, api, pebble),
                new SoakProjects(hosts),
                new SoakUpkeep(hosts, store, log("token-requests")));
    }

    private RunLog log(String name) throws IOException {
        return new RunLog(directory.resolve(name));
    }

    /** Waits until every master is ready and every permanent agent is connected, and returns the Raft term. */
    long awaitWhole() {
        FaultCluster.await(
                "every master is ready",
                () -> hosts.masters().stream()
                        .allMatch(master ->
                                api.send(master, "GET", "/moorage/v1/ready", "").ok()));
        api.await(
                "/moorage/v1/state",
                "every agent is connected",
                state -> state.path("agents")
                        .valueStream()
                        .filter(agent -> agent.path("connected").asBoolean())
                        .map(agent -> agent.path("hostname").asText())
                        .toList()
                        .containsAll(hosts.agents().stream().map(TestHost::name).toList()));
        var term = api.read("/moorage/v1/masters").path("term").asLong();
        assertThat(term).isPositive();
        return term;
    }

    List<TestHost> standbys(TestHost leader) {
        return hosts.masters().stream().filter(master -> !master.equals(leader)).toList();
    }

    /** Returns the leader, the first standby, the first agent with its keeper, and the proxy. */
    List<WatchedProcess> watched() throws IOException {
        var leader = api.leader();
        var agent = hosts.agents().getFirst();
        var keeper = Path.of(agent.output("find $HOME/.moor -name work -prune -o -name keeper.pid -print")
                .strip());
        return List.of(
                watched("leader", leader),
                watched("standby", standbys(leader).getFirst()),
                watched("agent", agent),
                new WatchedProcess(
                        "keeper", Long.parseLong(Files.readString(keeper).strip()), keeper.getParent()),
                new WatchedProcess("proxy", hosts.proxy().pid(), directory.resolve("proxy")));
    }

    private WatchedProcess watched(String name, TestHost host) {
        return new WatchedProcess(name, hosts.server(host).pid(), host.home().resolve(".moor"));
    }

    /** Also reads the logs of keepers, forwarders and rented machines. No fault of the soak needs an operator. */
    void assertCleanLogs() {
        hosts.assertCleanLogs();
        assertThat(hosts.operator().output("""
                find %s -ignore_readdir_race '(' -name work -o -name docker -o -name run -o -name archive ')' -prune -o \\
                  '(' -name 'keeper*.log' -o -name forwarder.log -o -path '*/disks/*/moor.log' ')' -print0 |
                  xargs -0 awk '/ ERROR |fatal error/ { print FILENAME ": " $0 }'""".formatted(directory)))
                .as("errors in other logs")
                .isEmpty();
    }

    void stop() throws IOException, InterruptedException {
        try {
            // A master that still runs would replace the machines.
            hosts.masters().stream().map(hosts::server).filter(Objects::nonNull).forEach(MoorProcess::killHard);
            cloud.stop();
        } finally {
            hosts.stop();
            if (pebble != null) {
                pebble.close();
            }
        }
    }
}
