package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.endtoend.HistoryEvent.Restore;
import io.moorage.endtoend.HistoryEvent.Write;
import io.moorage.testing.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Injects the faults of {@link MasterFaultsTest} and {@link RareMasterFaultsTest}. It is a process of its own, so that it can run in
 * the router's namespace.
 */
final class FaultDriver {
    /** The faults that CI injects. */
    static final List<Fault> COMMON = List.of(
            Fault.LEADER_KILLED,
            Fault.LEADER_PAUSED,
            Fault.LEADER_PARTITIONED,
            Fault.LEADER_DISK_LOST,
            Fault.ALL_MASTERS_KILLED);

    static final List<Fault> RARE = List.of(
            Fault.LEADER_STOPPED,
            Fault.STANDBY_KILLED,
            Fault.STANDBY_PARTITIONED,
            Fault.STANDBY_DISK_LOST,
            Fault.LEADER_CANNOT_SEND,
            Fault.LEADER_CANNOT_RECEIVE,
            Fault.ALL_MASTER_DISKS_LOST);

    private final Path home;
    private final History history = new History();
    private final FaultNetwork network;
    private final FaultCluster cluster;
    private final FaultClient client;
    private final ClientLoad load;
    private final RecordedTasks tasks;

    private FaultDriver(Path home, String namespacePrefix) throws Exception {
        this.home = home;
        network = new FaultNetwork(namespacePrefix);
        cluster = new FaultCluster(home, network);
        client = cluster.start();
        load = new ClientLoad(client, history);
        tasks = new RecordedTasks(home, client, history);
    }

    /** Takes a directory, the prefix of the namespaces, and the faults in order. */
    public static void main(String[] arguments) throws Exception {
        DriverProcess.cleanUpOnExit();
        new FaultDriver(Path.of(arguments[0]), arguments[1])
                .run(Stream.of(arguments).skip(2).map(Fault::valueOf).toList());
        System.exit(0);
    }

    private void run(List<Fault> faults) throws Exception {
        tasks.scheduleCron(awaitService(FaultNetwork.MASTERS));
        load.start();
        try {
            awaitRecovery();
            for (var fault : faults) {
                var start = Instant.now();
                inject(fault, client.leader(FaultNetwork.MASTERS));
                awaitRecovery();
                tasks.awaitRuns(start);
            }
            load.stop();
            FaultCluster.await(
                    "the final read succeeds",
                    () -> FaultNetwork.MASTERS.stream().allMatch(load::read));
        } finally {
            tasks.finish();
            Files.write(
                    home.resolve("history"),
                    history.events().stream().map(Object::toString).toList());
        }
        var events = history.events();
        log("Checking "
                + events.stream()
                        .collect(Collectors.groupingBy(
                                event -> event instanceof Write write
                                        ? write.outcome().name()
                                        : event.getClass().getSimpleName(),
                                Collectors.counting())));
        assertThat(HistoryChecker.check(events)).isEmpty();
    }

    private void inject(Fault fault, int leader) throws Exception {
        log(fault + " while master " + leader + " leads");
        var standbys = FaultNetwork.others(leader);
        // A restore is documented to repeat the batch tasks that started after the backup.
        if (fault != Fault.ALL_MASTER_DISKS_LOST) {
            tasks.submitBatch(leader);
        }
        load.write(leader);
        int victim = fault.name().startsWith("STANDBY_") ? standbys.getFirst() : leader;
        var others = FaultNetwork.others(victim);
        switch (fault) {
            case LEADER_KILLED, STANDBY_KILLED -> {
                cluster.master(victim).killHard();
                awaitService(others);
                cluster.restart(victim);
            }
            case LEADER_STOPPED -> {
                cluster.master(victim).stop();
                awaitService(others);
                cluster.restart(victim);
            }
            case LEADER_PAUSED -> {
                cluster.master(victim).signal("STOP");
                awaitService(others);
                cluster.master(victim).signal("CONT");
                load.read(victim);
            }
            case LEADER_PARTITIONED, STANDBY_PARTITIONED -> {
                network.isolate(victim);
                serveAndHeal(victim);
            }
            case LEADER_CANNOT_SEND -> {
                network.drop(List.of(victim), others);
                serveAndHeal(victim);
            }
            case LEADER_CANNOT_RECEIVE -> {
                network.drop(others, List.of(victim));
                serveAndHeal(victim);
            }
            case LEADER_DISK_LOST, STANDBY_DISK_LOST -> {
                cluster.master(victim).killHard();
                cluster.wipe(victim);
                cluster.startMaster(victim, " --join " + FaultNetwork.address(others.getFirst()));
                awaitService(others);
            }
            case ALL_MASTERS_KILLED -> {
                killAll();
                for (int master : FaultNetwork.MASTERS) {
                    cluster.restart(master);
                }
                awaitService(FaultNetwork.MASTERS);
            }
            case ALL_MASTER_DISKS_LOST -> loseDisksAndRestore();
            default -> throw new IllegalArgumentException("Cannot inject '%s' into three masters.".formatted(fault));
        }
        fault.record();
    }

    private void serveAndHeal(int isolated) throws Exception {
        awaitService(FaultNetwork.others(isolated));
        assertThat(client.send(isolated, "GET", "/moorage/v1/state", "").status())
                .as("a read of the isolated master")
                .isEqualTo(503);
        network.heal();
    }

    private void killAll() throws InterruptedException {
        for (int master : FaultNetwork.MASTERS) {
            cluster.master(master).killHard();
        }
    }

    private void loseDisksAndRestore() throws Exception {
        long backupStart = history.now();
        cluster.awaitMoor("backup ~/backup");
        tasks.awaitRuns(Instant.now());
        killAll();
        for (int master : FaultNetwork.MASTERS) {
            cluster.wipe(master);
        }
        cluster.moor("restore ~/backup --data ~/m0 --recovery-key ~/recovery.key");
        history.add(new Restore(backupStart, history.now()));
        cluster.startMaster(0, "");
        // The store with the revocations is lost, so the backup's tokens are suspended.
        client.useToken(cluster.createTokens());
        FaultCluster.await(
                "the agent rejoins",
                () -> restoreReport().path("connectedAgents").asInt() == 1);
        cluster.moor("restore --confirm " + restoreReport().path("code").asText());
        for (int master : FaultNetwork.others(0)) {
            int logged = cluster.master(master).output().length();
            cluster.startMaster(master, " --join " + FaultNetwork.address(0));
            FaultCluster.await(
                    "the new master listens",
                    () -> cluster.master(master).output().indexOf("Master listening", logged) >= 0);
            cluster.awaitMoor("masters add " + FaultNetwork.address(master));
        }
        awaitService(FaultNetwork.MASTERS);
        tasks.awaitRuns(Instant.now());
    }

    private JsonNode restoreReport() {
        return Json.read(cluster.moor("restore --status -o json"));
    }

    /** Waits until one of the masters leads, acknowledges a write and launches a task, and returns that master. */
    private int awaitService(List<Integer> masters) {
        int leader = client.leader(masters);
        FaultCluster.await("a write is acknowledged", () -> load.write(leader));
        tasks.runApp(leader);
        log("  master " + leader + " launched a task");
        return leader;
    }

    private void awaitRecovery() {
        for (int master : FaultNetwork.MASTERS) {
            FaultCluster.await("master " + master + " serves", () -> load.read(master) && load.write(master));
        }
        FaultCluster.await(
                "every master has the whole log",
                () -> client.get(0, "/moorage/v1/masters")
                        .filter(json -> json.findValuesAsText("lag").equals(List.of("0", "0", "0")))
                        .isPresent());
        for (var path : ClientLoad.TASK_PATHS) {
            FaultCluster.await(path + " is served", () -> load.readTasks(client.leader(FaultNetwork.MASTERS), path));
        }
        FaultCluster.await("both standbys name the leader", () -> {
            int leader = client.leader(FaultNetwork.MASTERS);
            return FaultNetwork.others(leader).stream()
                    .allMatch(master -> client.get(master, "/moorage/v1/ready")
                            .filter(ready -> ready.path("leader").asText().endsWith(FaultNetwork.address(leader)))
                            .isPresent());
        });
        log("  all masters serve");
        FaultCluster.await(
                "both standbys have a current copy",
                () -> FaultNetwork.others(client.leader(FaultNetwork.MASTERS)).stream()
                        .allMatch(master -> client.send(master, "GET", "/metrics/prometheus", "")
                                .body()
                                .contains("\nmoorage_standby_current 1")));
    }

    private void log(String message) {
        System.out.printf("%s %7d %s%n", Instant.now(), history.now(), message);
    }
}
