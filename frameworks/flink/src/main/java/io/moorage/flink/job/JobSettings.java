package io.moorage.flink.job;

import io.moorage.flink.client.Json;
import io.moorage.flink.client.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.JsonNode;

/** The definition's field {@code job}. The task has its files in the sandbox. */
record JobSettings(JsonNode json) {
    private static final Pattern TIME = Pattern.compile("([0-9.]+)(ms|[smhd])");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    static JobSettings ofThisTask() {
        return new JobSettings(Json.tree(Task.variable("JOB")));
    }

    boolean isSql() {
        return json.has("sql");
    }

    /** Returns the jar or the SQL file. */
    Path program() {
        return file(0);
    }

    /** Returns the job's jar if it has one, and then its libraries. */
    List<Path> jars() {
        return IntStream.rangeClosed(isSql() ? 1 : 0, json.path("libraries").size())
                .mapToObj(JobSettings::file)
                .toList();
    }

    private static Path file(int number) {
        return Path.of("job", Integer.toString(number), "content").toAbsolutePath();
    }

    /** Returns the values of the task's variables that are secrets. */
    List<String> secretValues() {
        return json.path("secretVariables")
                .valueStream()
                .map(name -> Task.variable(name.asText()))
                .toList();
    }

    String from() {
        return json.path("from").asText();
    }

    Duration timeout() {
        return Duration.ofMillis(TIME.matcher(json.path("timeout").asText())
                .results()
                .mapToLong(part -> (long) (Double.parseDouble(part.group(1)) * MILLIS.getOrDefault(part.group(2), 0L)))
                .sum());
    }
}
