package io.moorage.sparktests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** A running {@code spark-submit jobs.py}. */
final class Application implements AutoCloseable {
    /** The numbers below 1,000, summed by their remainder modulo 3. */
    static final String SUMS = "[(0, 166833), (1, 166167), (2, 166500)]";

    static final Path SOURCES = Path.of("src/test/python").toAbsolutePath();

    /** A traceback quotes the line that prints results. */
    private static final Pattern RESULT = Pattern.compile("(?<!\")result: (.*)\n");

    final Child process;
    private final Path directory;
    private int submitted;

    Application(Spark spark, Cluster cluster, Path directory, String... properties) throws Exception {
        this(spark, spark.scheme + cluster.address(), directory, properties);
    }

    Application(Spark spark, String master, Path directory, String... properties) throws Exception {
        this(List.of(), spark, master, directory, SOURCES.resolve("spark.properties"), properties);
    }

    Application(List<String> launcher, Spark spark, String master, Path directory, Path defaults, String... properties)
            throws Exception {
        this.directory = directory;
        var arguments = new ArrayList<>(List.of(
                "--master", master, "--driver-class-path", spark.clientJar().toString()));
        Collections.addAll(arguments, "--properties-file", defaults.toString());
        for (var property : properties) {
            Collections.addAll(arguments, "--conf", property);
        }
        arguments.add(SOURCES + "/jobs.py");
        process = spark.start(launcher, directory, "spark-submit", arguments);
    }

    String run(String job) throws Exception {
        submit(job);
        return result();
    }

    void submit(String job) throws IOException {
        submitted++;
        Files.move(Files.writeString(directory.resolve("job.new"), job), directory.resolve("job-" + submitted));
    }

    void stop() throws Exception {
        submit("stop");
        process.expectExit(0);
    }

    String result() throws Exception {
        process.await("the result of job " + submitted, () -> results().size() == submitted);
        return results().getLast();
    }

    private List<String> results() throws IOException {
        return RESULT.matcher(process.output())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Override
    public void close() {
        process.close();
    }
}
