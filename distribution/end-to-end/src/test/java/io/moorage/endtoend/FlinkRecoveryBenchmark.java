package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints how long a Flink job writes nothing new after its JobManager is killed, with Moorage's high availability and with Flink's
 * ZooKeeper mode. The engines run one after another on a cluster with TLS. It asserts no time.
 */
@Tag("engines")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class FlinkRecoveryBenchmark {
    private static final int ROUNDS = Integer.parseInt(System.getenv().getOrDefault("ENGINE_BENCH_PAIRS", "3"));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private MultiHostCluster cluster;
    private FlinkStream flink;
    private MoorProcess zooKeeper;

    private record Beat(String attempt, long millis, long number) {}

    @AfterEach
    void stop() throws Exception {
        if (zooKeeper != null) {
            zooKeeper.killHard();
        }
        cluster.stop();
    }

    @Test
    void shouldResumeFromACheckpointInEveryMode() throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.configure("--resources 'cpus:8;mem:16384;disk:8192'", "");
        cluster.startWithOneMaster("--archive " + Files.createDirectory(directory.resolve("store")));
        cluster.operator().await("moor agents", "node1", "node2");
        flink = new FlinkStream(cluster);
        startZooKeeper();
        var seconds = new LinkedHashMap<String, List<Double>>();
        for (var id : List.of("moorage", "zookeeper", "standby")) {
            start(id);
            seconds.put(id, new ArrayList<>());
            for (int round = 0; round < ROUNDS; round++) {
                seconds.get(id).add(measure(id));
                System.out.println("Seconds until output resumes: " + seconds);
            }
            cluster.team().output("moor rm --force --purge --yes " + id);
        }
        System.out.println("Load average: " + Files.readString(Path.of("/proc/loadavg")));
    }

    /** A short tick lets a session expire on time. */
    private void startZooKeeper() throws IOException, InterruptedException {
        var jars = MavenJars.download(
                "zookeeper-3.9.6",
                "org.apache.zookeeper:zookeeper:3.9.6",
                "io.dropwizard.metrics:metrics-core:4.2.40",
                "org.xerial.snappy:snappy-java:1.1.10.12");
        cluster.team().output("mkdir -m 777 " + files());
        zooKeeper = cluster.team()
                .start(
                        "zookeeper",
                        "%s/bin/java -Xmx128m -Dzookeeper.admin.enableServer=false -cp '%s/*' org.apache.zookeeper.server.ZooKeeperServerMain 2181 zookeeper 250"
                                .formatted(System.getProperty("java.home"), jars));
    }

    /** The engine {@code standby} has a second JobManager, which waits in ZooKeeper's election. */
    private void start(String id) throws IOException {
        var config = id.equals("moorage") ? "" : """
                , high-availability.type: zookeeper, high-availability.zookeeper.quorum: "%s:2181",
                    high-availability.zookeeper.client.session-timeout: 5s, high-availability.cluster-id: %s,
                    high-availability.jobmanager.port: "{{PORT_RPC}}", high-availability.storageDir: "file://%3$s",
                    execution.checkpointing.dir: "file://%3$s\"""".formatted(MultiHostCluster.GATEWAY, id, files());
        var standby = !id.equals("standby") ? "" : """
                components:
                  second:
                    after: [jobmanager]
                    command: exec bin/flink jobmanager
                    mem: 1536MiB
                    ports: {rest: 1, blob: 1}
                    config:
                      conf/config.yaml: {jobmanager.rpc.address: "{{IP}}", rest.address: "{{IP}}", rest.port: "{{PORT_REST}}", blob.server.port: "{{PORT_BLOB}}"}
                """;
        var team = cluster.team();
        Files.writeString(team.home().resolve(id + ".yaml"), """
                moorage: 1
                kind: engine
                id: %s
                template: flink
                home: %s
                protected: false
                constraints: [[hostname, IS, node1]]
                env: {JAVA_TOOL_OPTIONS: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC}
                config:
                  conf/config.yaml: {execution.checkpointing.interval: 2s%s}
                %s""".formatted(id, flink.home(), config, standby));
        team.output("moor run --timeout 280 %s.yaml".formatted(id));
        team.output("moor exec -i %s -- bin/submit Beats.java %s <%s"
                .formatted(
                        flink.task(id, "jobmanager"),
                        files().resolve(id + ".log"),
                        Path.of("src/test/resources/flink/Beats.java").toAbsolutePath()));
    }

    private double measure(String id) throws IOException {
        // Scaling forgets earlier failures, which would delay the restart.
        cluster.team().output("moor scale %s 1".formatted(id));
        flink.await("six seconds of output, which include a checkpoint", () -> {
            var beats = beats(id);
            return !beats.isEmpty()
                    && beats.stream()
                                    .filter(beat -> beat.attempt()
                                            .equals(beats.getLast().attempt()))
                                    .count()
                            > 120;
        });
        var attempts = beats(id).stream().map(Beat::attempt).collect(Collectors.toSet());
        var leader = flink.processes(FlinkStream.JOB_MANAGER).stream()
                .filter(process -> FlinkStream.commandLine(process).contains("/executors/" + id + "."))
                .findFirst()
                .orElseThrow();
        long killedAt = System.currentTimeMillis();
        leader.destroyForcibly();
        flink.await("new output", () -> !attempts.contains(beats(id).getLast().attempt()));
        var first = beats(id).stream()
                .filter(beat -> !attempts.contains(beat.attempt()))
                .findFirst()
                .orElseThrow();
        assertThat(first.number()).as("the first number after the restart").isGreaterThan(1);
        cluster.team().output("moor run --timeout 280 %s.yaml".formatted(id));
        return (first.millis() - killedAt) / 1000.0;
    }

    private Path files() {
        return cluster.shared().resolve("recovery");
    }

    private List<Beat> beats(String id) throws IOException {
        var file = files().resolve(id + ".log");
        return !Files.exists(file)
                ? List.of()
                : Files.readAllLines(file).stream()
                        .map(line -> line.split(" ", -1))
                        .map(parts -> new Beat(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2])))
                        .toList();
    }
}
