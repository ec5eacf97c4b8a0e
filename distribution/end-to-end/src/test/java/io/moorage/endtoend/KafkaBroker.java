package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Runs examples/kafka.yaml as the team of a {@link MultiHostCluster}, with a producer and readers outside the cluster.
 * The broker fills a spare host, so faults on the two agents leave it alone. The test's clients reach it through the proxy.
 */
final class KafkaBroker {
    /** The address for the team's tasks. */
    static final String SERVERS = "kafka.moorage:9092";

    private static final String SMALL_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    /** A committed record, and when the reader received it. */
    record Received(Instant at, String value) {}

    private final TestHost team;
    private final Path jars;
    private final Path files;
    private final List<MoorProcess> clients = new ArrayList<>();
    private final Map<String, MoorProcess> readers = new HashMap<>();
    private MoorProcess producer;

    /** Needs a started cluster with a spare host. Each topic has two partitions. */
    KafkaBroker(MultiHostCluster cluster, String... topics) throws IOException, InterruptedException {
        team = cluster.team();
        files = Files.createDirectory(team.home().resolve("kafka"));
        jars = cluster.shared().resolve("kafka-jars");
        var downloaded = MavenJars.download(
                "kafka-4.4.0",
                "org.apache.kafka:kafka_2.13:4.4.0",
                "org.apache.kafka:kafka-tools:4.4.0",
                "org.slf4j:slf4j-simple:1.7.36");
        // The team's user may be unable to read the checkout.
        team.output("cp -r %s %s".formatted(downloaded, jars));
        var host = cluster.spareHosts().getFirst();
        cluster.join(host, "--resources 'cpus:0.5;mem:1024;disk:4096'");
        Files.writeString(
                files.resolve("kafka.yaml"),
                Files.readString(AuthorShell.ROOT.resolve("examples/kafka.yaml"))
                                .replace("-Xmx512m", "-Xmx256m " + SMALL_JVM)
                        + "publish: true\nconstraints: [[hostname, IS, %s]]\n".formatted(host.name()));
        Files.writeString(files.resolve("hosts"), MultiHostCluster.GATEWAY + " kafka.moorage\n");
        try (var in = getClass().getResourceAsStream("/kafka/NumberedRecords.java")) {
            Files.copy(in, files.resolve("NumberedRecords.java"));
        }
        team.output("%s/bin/javac -J-XX:TieredStopAtLevel=1 -proc:none -cp '%s/*' kafka/NumberedRecords.java"
                .formatted(System.getProperty("java.home"), jars));
        team.output(
                "moor run --timeout 200 kafka/kafka.yaml --var JARS=%s || { moor logs /kafka --all-streams | tail -40; false; }"
                        .formatted(jars));
        team.output(client("create " + String.join(" ", topics)));
    }

    /** Starts to write the values 0, 1, 2 and so on as text, without keys. */
    void produce(String topic, int perSecond) throws IOException {
        producer = start("producer", "produce %s %d %s".formatted(topic, perSecond, files.resolve("stop")));
    }

    /** Returns the number of records, all of which Kafka has acknowledged. */
    int stopProducing() throws IOException {
        Files.createFile(files.resolve("stop"));
        Outages.AWAIT_LONG.until("the producer has exited", () -> !producer.alive());
        assertThat(producer.exitCode()).as(producer::output).isZero();
        return Integer.parseInt(linesOf(producer, "produced ").getFirst());
    }

    /** Starts to read a topic from its beginning, with {@code read_committed}. */
    void follow(String topic) throws IOException {
        readers.put(topic, start("reader-" + topic, "follow " + topic));
    }

    /** Returns what {@link #follow} has read so far. */
    List<Received> received(String topic) {
        var reader = readers.get(topic);
        assertThat(reader.alive()).as(reader::output).isTrue();
        return linesOf(reader, "record ").stream()
                .map(line -> line.split(" ", 2))
                .map(parts -> new Received(Instant.ofEpochMilli(Long.parseLong(parts[0])), parts[1]))
                .toList();
    }

    /** Fails unless the values are the numbers below {@code count}, each once and in any order. */
    static void assertExactlyOnce(List<String> values, int count) {
        var times = new HashMap<String, Integer>();
        values.forEach(value -> times.merge(value, 1, Integer::sum));
        var wrong = IntStream.range(0, count)
                .mapToObj(Integer::toString)
                .filter(value -> times.getOrDefault(value, 0) != 1)
                .map(value -> "%s: %d times".formatted(value, times.getOrDefault(value, 0)))
                .toList();
        assertThat(count).isPositive();
        assertThat(wrong.stream().limit(20))
                .as("%d of %d records are lost or repeated", wrong.size(), count)
                .isEmpty();
        assertThat(values.size()).as("records in the output").isEqualTo(count);
    }

    /** Stops the clients. The broker stops with the cluster. */
    void stop() {
        clients.forEach(MoorProcess::killHard);
    }

    /** Leaves out a last line that is still being written. */
    private static List<String> linesOf(MoorProcess client, String prefix) {
        var output = client.output();
        return output.substring(0, output.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    private MoorProcess start(String name, String arguments) throws IOException {
        var process = team.start(name, client(arguments));
        clients.add(process);
        return process;
    }

    private String client(String arguments) {
        return "%s/bin/java -Xmx96m %s -Djdk.net.hosts.file=kafka/hosts -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp 'kafka:%s/*' NumberedRecords %s"
                .formatted(System.getProperty("java.home"), SMALL_JVM, jars, arguments);
    }
}
