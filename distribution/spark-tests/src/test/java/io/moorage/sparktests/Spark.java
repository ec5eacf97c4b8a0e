package io.moorage.sparktests;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The tested PySpark releases, which are installed under {@code .build/spark} on first use. */
enum Spark {
    V3("3.5.10", "mesos://", "mesos-driver", "spark.mesos.role", "spark.mesos.executor.docker."),
    V4("4.3.0", "spark+moorage://", "spark", "spark.moorage.role", "spark.moorage.docker.");

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    final String scheme;
    final String roleProperty;
    final String dockerPrefix;
    private final String version;
    private final String module;

    Spark(String version, String scheme, String module, String roleProperty, String dockerPrefix) {
        this.version = version;
        this.scheme = scheme;
        this.module = module;
        this.roleProperty = roleProperty;
        this.dockerPrefix = dockerPrefix;
    }

    /** The system property selects another Java than the 17 that {@code ./moor test} finds. */
    static String javaHome() {
        return Objects.requireNonNull(
                System.getProperty("moorage.test.sparkJava", System.getenv("SPARK_JAVA_HOME")),
                "Set SPARK_JAVA_HOME to Java 17, or run './moor test --full spark'.");
    }

    Path clientJar() {
        return ROOT.resolve("frameworks/%s/target/moorage-%s.jar".formatted(module, module));
    }

    Path home() throws Exception {
        var cache = Files.createDirectories(ROOT.resolve(".build/spark"));
        var installed = cache.resolve("pyspark-" + version);
        // Test classes run in parallel JVMs.
        try (var lock = FileChannel.open(cache.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(installed)) {
                var partial = cache.resolve("partial-" + version);
                Child.run(
                        cache,
                        "python3",
                        "-m",
                        "pip",
                        "install",
                        "--upgrade",
                        "--no-deps",
                        "--no-compile",
                        "--target=" + partial,
                        "pyspark==" + version);
                Files.move(partial, installed);
            }
        }
        return installed.resolve("pyspark");
    }

    /** Starts a script of Spark's {@code bin} directory that listens only on loopback. */
    Child start(Path directory, String script, List<String> arguments) throws Exception {
        return start(List.of(), directory, script, arguments);
    }

    /** Starts the script through a launcher such as {@code env}. */
    Child start(List<String> launcher, Path directory, String script, List<String> arguments) throws Exception {
        var command = new ArrayList<>(launcher);
        command.add(home() + "/bin/" + script);
        command.addAll(arguments);
        return new Child(
                script + "-" + version,
                directory,
                Map.of(
                        "SPARK_HOME",
                        home().toString(),
                        "JAVA_HOME",
                        javaHome(),
                        "SPARK_LOCAL_IP",
                        "127.0.0.1",
                        "SPARK_LOCAL_DIRS",
                        directory.toString()),
                command);
    }
}
