package io.moorage.benchmarks.offers;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;

/**
 * YARN's CapacityScheduler in a process of its own. Its 120 jars are no dependency of anything here: the first time Maven fetches them, some 85
 * MB, into a folder that is kept. What drives it is a source that the JDK compiles as it starts.
 */
final class YarnProcess implements AutoCloseable {
    static final String VERSION = "3.5.0";

    private static final String SOURCE = "YarnPeer.java";
    private static final String POM = "yarn-pom.xml";

    private final Process process;
    private final BufferedReader answers;
    private final OutputStream questions;
    private final Path log;

    /** What one round placed and took. */
    record Round(long containers, long cpuNanos) {}

    private YarnProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
        answers = process.inputReader(StandardCharsets.UTF_8);
        questions = process.getOutputStream();
    }

    static YarnProcess start(Invocation invocation, PlacementBenchmark.Load load)
            throws IOException, InterruptedException {
        var folder = Files.createDirectories(invocation.moorHome().resolve("peers/yarn-" + VERSION));
        for (var file : List.of(SOURCE, POM)) {
            try (var resource = Objects.requireNonNull(YarnProcess.class.getResourceAsStream(file))) {
                Files.copy(resource, folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        var jars = folder.resolve("lib");
        if (!Files.isDirectory(jars)) {
            invocation.err().println("downloading the YARN scheduler (85 MB) to '%s'".formatted(folder));
            fetch(folder, jars);
        }
        var log = folder.resolve("log");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx4g",
                        "-cp",
                        jars + "/*",
                        folder.resolve(SOURCE).toString(),
                        Integer.toString(load.agents()),
                        Integer.toString(load.frameworks()),
                        Integer.toString(PlacementBenchmark.ROLES),
                        Integer.toString(PlacementBenchmark.PER_AGENT))
                .redirectError(log.toFile())
                .start();
        var started = new YarnProcess(process, log);
        started.line(); // it is ready
        return started;
    }

    /** Into a folder that takes its name only when all is there. */
    private static void fetch(Path folder, Path jars) throws IOException, InterruptedException {
        var coming = folder.resolve("coming");
        var log = folder.resolve("maven.log");
        var maven = new ProcessBuilder(
                        "mvn",
                        "-B",
                        "-f",
                        folder.resolve(POM).toString(),
                        "dependency:copy-dependencies",
                        "-DincludeScope=runtime",
                        "-DoutputDirectory=" + coming)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        if (maven.start().waitFor() != 0) {
            throw FailedException.refused(
                    "Cannot download the YARN scheduler.",
                    "See the Maven output in '%s'.".formatted(log),
                    "Fix the error reported there, or run the benchmark without --peer.");
        }
        Files.move(coming, jars, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Each node heartbeats once. */
    Round round() throws IOException {
        questions.write('\n');
        questions.flush();
        var words = line().split(" ", -1);
        return new Round(Long.parseLong(words[0]), Long.parseLong(words[1]));
    }

    private String line() throws IOException {
        var line = answers.readLine();
        if (line == null) {
            throw FailedException.refused(
                    "The YARN scheduler exited.",
                    "See its output in '%s'.".formatted(log),
                    "YARN needs a JDK, and 4 GB of memory for 10,000 agents.");
        }
        return line;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
