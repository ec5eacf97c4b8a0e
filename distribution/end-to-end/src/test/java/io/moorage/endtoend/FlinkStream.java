package io.moorage.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A team's SQL job on a {@link MultiHostCluster}. For each number in the topic {@code in}, it writes {@code NUMBER,COUNT,VERSION} to
 * {@code out}. The count is that of the numbers so far with the same remainder by {@link #KEYS}, so it shows the job's state.
 */
final class FlinkStream {
    static final String JOB_MANAGER = "StandaloneSessionClusterEntrypoint";
    static final int KEYS = 4;
    static final String PATH = "/moorage/v1/workloads/engine/stream";

    private final MultiHostCluster cluster;
    private final TestHost team;
    private final Path home;

    FlinkStream(MultiHostCluster cluster) throws IOException, InterruptedException {
        this.cluster = cluster;
        team = cluster.team();
        home = cluster.shared().resolve("flink");
        var artifacts = Stream.concat(
                Stream.of("org.slf4j:slf4j-simple:1.7.36"),
                Stream.of(
                                "clients",
                                "streaming-java",
                                "connector-files",
                                "runtime-web",
                                "table-api-java-bridge",
                                "table-planner-loader",
                                "table-runtime",
                                "csv")
                        .map("org.apache.flink:flink-%s:2.3.0"::formatted));
        // The team's user may be unable to read the checkout.
        team.output("mkdir %1$s; cp -r %2$s %1$s/lib; cp %3$s/flink-sql-connector-kafka-*.jar kafka.jar"
                .formatted(
                        home,
                        MavenJars.download("flink-2.3.0", artifacts.toArray(String[]::new)),
                        MavenJars.download(
                                "flink-kafka-5.0.0", "org.apache.flink:flink-sql-connector-kafka:5.0.0-2.2")));
    }

    Path home() {
        return home;
    }

    /** Writes the definition. A version without state cannot start from the savepoint of one that has it. */
    void write(String version, boolean withState) throws IOException {
        var count = withState ? "COUNT(*) OVER (PARTITION BY MOD(n, %d) ORDER BY seen)".formatted(KEYS) : "n";
        Files.writeString(team.home().resolve("stream.sql"), """
                CREATE TABLE numbers (n BIGINT, seen AS PROCTIME()) WITH (
                  'connector' = 'kafka', 'topic' = 'in', 'properties.bootstrap.servers' = '${env.KAFKA}',
                  'scan.startup.mode' = 'earliest-offset', 'format' = 'csv');
                CREATE TABLE counts (n BIGINT, so_far BIGINT, tag STRING) WITH (
                  'connector' = 'kafka', 'topic' = 'out', 'properties.bootstrap.servers' = '${env.KAFKA}', 'format' = 'csv',
                  'sink.delivery-guarantee' = 'exactly-once', 'sink.transactional-id-prefix' = 'stream');
                INSERT INTO counts SELECT n, %s, '%s' FROM numbers;
                """.formatted(count, version));
        Files.writeString(team.home().resolve("stream.yaml"), """
                moorage: 1
                kind: engine
                id: stream
                template: flink
                home: %s
                job: {sql: stream.sql, libraries: [kafka.jar]}
                env: {KAFKA: "%s", JAVA_TOOL_OPTIONS: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC}
                config:
                  conf/config.yaml: {execution.checkpointing.interval: 3s}
                components:
                  taskmanager: {cpus: 2}
                """.formatted(home, KafkaBroker.SERVERS));
    }

    /** Returns the JVMs of this cluster whose main class has the text in its name, the oldest first. */
    List<ProcessHandle> processes(String mainClass) {
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    var command = commandLine(process);
                    return command.contains(
                                    "-Djava.io.tmpdir=" + cluster.shared().getParent() + "/")
                            && command.contains(mainClass);
                })
                .sorted(Comparator.comparing(
                        process -> process.info().startInstant().orElse(Instant.EPOCH)))
                .toList();
    }

    /** Returns the ID of the running task of an engine's component. */
    String task(String engine, String component) {
        return new ClusterApi(cluster)
                .read("/moorage/v1/workloads/engine/" + engine)
                .path("tasks")
                .valueStream()
                .filter(task -> task.path("component").asText().equals(component)
                        && task.path("state").asText().equals("TASK_RUNNING"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
    }

    /** Returns the agent on which such a JVM runs. */
    TestHost hostOf(ProcessHandle process) {
        return cluster.agents().stream()
                .filter(agent -> commandLine(process).contains(agent.home() + "/"))
                .findFirst()
                .orElseThrow();
    }

    /** The JDK reads only the first page of a command line. */
    static String commandLine(ProcessHandle process) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + process.pid() + "/cmdline")), UTF_8);
        } catch (IOException exited) {
            return "";
        }
    }

    /** Waits for a condition. A failure shows the engine and the latest logs. */
    void await(String what, Callable<Boolean> condition) {
        Await.atMost(Duration.ofMinutes(4))
                .reporting(() -> cluster.operator()
                        .run(
                                "moor ps; moor describe stream; find ../node? -name stderr -o -name stdout | xargs -r ls -tr | tail -6 | xargs -r tail -n 15")
                        .output())
                .until(what, condition);
    }
}
