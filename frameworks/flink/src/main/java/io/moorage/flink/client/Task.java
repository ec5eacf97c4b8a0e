package io.moorage.flink.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** An engine's task, which reads the records of its engine. */
public record Task(Masters masters, String engine, String id) {
    static final String PATH = "engines/records";

    /** The plugin responds from memory, so a longer silence means that the master is cut off. */
    static final Duration SILENCE = Duration.ofSeconds(5);

    /**
     * What the masters have of a component.
     *
     * @param directory the ID of the engine's directory in the store
     * @param addresses what the leader has published; empty while no task leads
     */
    public record View(String role, String directory, Map<String, String> addresses, Map<String, String> records) {}

    /** Returns the task that this process belongs to. */
    public static Task current() {
        return new Task(Masters.ofThisTask(), variable("CLUSTER_ID"), variable("MESOS_TASK_ID"));
    }

    public static String variable(String name) {
        return Optional.ofNullable(System.getenv(name))
                .orElseThrow(() -> new IllegalStateException(
                        "The variable %s is not set. This library works only in the tasks of an engine."
                                .formatted(name)));
    }

    /** Returns a component's addresses, and its records if they are requested. */
    public View read(String component, boolean records, Duration patience) throws IOException {
        var query =
                "?engine=%s&component=%s&records=%s".formatted(URLEncoder.encode(engine, UTF_8), component, records);
        return Json.read(
                masters.send(
                        new Masters.Request("GET", PATH + query, Optional.empty(), SILENCE), patience, Masters::text),
                View.class);
    }
}
