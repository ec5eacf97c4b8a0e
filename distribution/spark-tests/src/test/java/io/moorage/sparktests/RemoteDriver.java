package io.moorage.sparktests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The test's side of {@code driver.py}, whose attempts run on agents and report through a directory. */
final class RemoteDriver {
    static final String SCRIPT = Application.SOURCES.resolve("driver.py").toString();
    static final String PROPERTIES =
            Application.SOURCES.resolve("spark.properties").toString();

    final Path directory;
    private final List<String> attempts = new ArrayList<>();

    RemoteDriver(Path parent) throws IOException {
        directory = Files.setPosixFilePermissions(
                Files.createTempDirectory(parent, "driver"), PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** Returns the launcher that enables cluster mode in Spark 4, as the manual does. */
    static List<String> hook() {
        return List.of("env", "SPARK_SUBMIT_OPTS=-XX:TieredStopAtLevel=1 -javaagent:" + Spark.V4.clientJar());
    }

    /** Returns the ID of the driver in the output of spark-submit. */
    static String id(String output) {
        return find("(driver-[a-z0-9-]+)", output);
    }

    static JsonNode result(String log) throws IOException {
        return new ObjectMapper().readTree(find("result: (.*)", log));
    }

    /** Returns whether a further attempt has a task on an executor. */
    boolean hasNewAttempt() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".reached"))
                    .map(name -> name.replace(".reached", ""))
                    .filter(id -> !attempts.contains(id))
                    .findFirst()
                    .map(attempts::add)
                    .orElse(false);
        }
    }

    /** Returns the framework ID of the latest attempt. */
    String framework() {
        return attempts.getLast();
    }

    Optional<ProcessHandle> jvm() throws IOException {
        return ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve(framework() + ".pid"))));
    }

    void finish() throws IOException {
        Files.createFile(directory.resolve("open"));
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("No match of %s in:%n%s".formatted(pattern, text)))
                .group(1);
    }
}
