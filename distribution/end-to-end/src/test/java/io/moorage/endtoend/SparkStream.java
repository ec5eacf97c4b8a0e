package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The team's supervised Spark driver with a lease, which runs {@code spark_stream.py}. A directory stands for a network file system. */
final class SparkStream {
    private static final String VERSION = "4.3.0";
    private static final String SMALL_JVM =
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    /** One run of the driver. */
    record Run(String address, long pid) {}

    private final Path directory;

    SparkStream(MultiHostCluster cluster) throws IOException, InterruptedException {
        directory = Files.setPosixFilePermissions(
                Files.createDirectory(cluster.shared().resolve("stream")),
                PosixFilePermissions.fromString("rwxrwxrwx"));
        try (var in = getClass().getResourceAsStream("/kafka/spark_stream.py")) {
            Files.copy(in, directory.resolve("spark_stream.py"));
        }
        var connector =
                MavenJars.download("spark-kafka-" + VERSION, "org.apache.spark:spark-sql-kafka-0-10_2.13:" + VERSION);
        var masters = cluster.masters().stream().map(MultiHostCluster::endpoint).collect(Collectors.joining(","));
        Files.writeString(
                cluster.team().home().resolve("spark.properties"), """
                spark.master spark+moorage://https://%1$s
                spark.moorage.principal developer
                spark.moorage.secretFile token
                spark.moorage.driver.tokenSecret spark-token
                spark.moorage.driver.lease numbers
                spark.moorage.driver.leaseTimeout 45s
                spark.moorage.executor.stopTimeout 30s
                spark.executor.instances 1
                spark.ui.enabled false
                spark.driver.memory 512m
                spark.executor.memory 512m
                spark.driver.extraClassPath %2$s/jars/*
                spark.executor.extraClassPath %2$s/jars/*
                spark.driver.extraJavaOptions %3$s
                spark.executor.extraJavaOptions %3$s
                """.formatted(masters, directory, SMALL_JVM));
        cluster.team()
                .with("SPARK_HOME", install().toString())
                .with(
                        "JAVA_HOME",
                        Objects.requireNonNull(System.getenv("SPARK_JAVA_HOME"), "Set SPARK_JAVA_HOME to Java 17."))
                .with("SPARK_LOCAL_IP", MultiHostCluster.GATEWAY)
                .with(
                        "SPARK_SUBMIT_OPTS",
                        SMALL_JVM + " -javaagent:"
                                + AuthorShell.ROOT.resolve("frameworks/spark/target/moorage-spark.jar"))
                .output("""
                        mkdir %1$s/jars; cp %2$s/{spark-*kafka,kafka-clients,commons-pool2}*.jar %1$s/jars
                        echo "$MOOR_TOKEN" | tee token | moor secret set spark-token
                        "$SPARK_HOME/bin/spark-submit" --properties-file spark.properties --deploy-mode cluster --supervise \\
                          %1$s/spark_stream.py %1$s""".formatted(directory, connector));
    }

    /** Shares the installation with the module spark-tests. */
    private static Path install() throws IOException, InterruptedException {
        var cache = Files.createDirectories(AuthorShell.ROOT.resolve(".build/spark"));
        var script = """
                [ -e pyspark-$0 ] || {
                  python3 -m pip install --upgrade --no-deps --no-compile --target=stream-$0 pyspark==$0 && mv -T stream-$0 pyspark-$0
                } || [ -e pyspark-$0 ]""";
        var log = cache.resolve("stream.log");
        var pip = new ProcessBuilder("sh", "-c", script, VERSION)
                .directory(cache.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        int exitCode = pip.start().waitFor();
        assertThat(exitCode).as(Files.readString(log)).isZero();
        return cache.resolve("pyspark-" + VERSION + "/pyspark");
    }

    /** Returns the run of each sign of life, in order. A driver gives five in a second. */
    List<Run> signsOfLife() throws IOException {
        var file = directory.resolve("alive");
        var text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", 2))
                .map(words -> new Run(words[0], Long.parseLong(words[1])))
                .toList();
    }

    /** Returns the lines of the files in the sink's commit log, which is what a reader in Spark sees. */
    List<String> committed() throws IOException {
        var log = directory.resolve("output/_spark_metadata");
        if (!Files.isDirectory(log)) {
            return List.of();
        }
        // A compacted batch repeats the files of the earlier ones.
        var files = new TreeSet<String>();
        try (var batches = Files.newDirectoryStream(log, "[0-9]*")) {
            for (var batch : batches) {
                Files.readAllLines(batch).stream()
                        .skip(1)
                        .forEach(entry ->
                                files.add(Json.read(entry).required("path").asText()));
            }
        }
        var values = new ArrayList<String>();
        for (var file : files) {
            values.addAll(Files.readAllLines(Path.of(URI.create(file))));
        }
        return values;
    }
}
