package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** License seats, with real processes on three agents. */
@Tag("gate")
class ClusterResourceEndToEndTest {
    private static final int TASKS = 200;
    private static final int SEATS = 20;
    private static final String JOB = """
            {"id": "%s", "command": "echo from $(date +%%s%%N); sleep 2; echo to $(date +%%s%%N)", "array": %d,
             "cpus": 0.01, "mem": 16, "resources": {"%s": %d}}""";

    @Test
    void shouldNeverLetTwoHundredTasksHoldMoreThanTwentySeats(@TempDir Path directory) throws IOException {
        try (var cluster = new LocalCluster("batch").start("--agents", "3")) {
            var api = cluster.api();
            cluster.run("resource", "set", "seats", Integer.toString(SEATS));
            assertThatThrownBy(() -> api.post("/moorage/v1/batch", JOB.formatted("typo", 1, "seat", 1)))
                    .hasMessageContaining("Cannot request resource 'seat'")
                    .hasMessageContaining("exist: seats");

            api.post("/moorage/v1/batch", JOB.formatted("sweep", TASKS, "seats", 1));
            cluster.await(
                    "all tasks have succeeded",
                    () -> api.require("/moorage/v1/batch/sweep")
                            .path("state")
                            .asText()
                            .equals("succeeded"));

            var outputs = outputs(cluster.data());
            assertThat(outputs).hasSize(TASKS);
            assertThat(outputs.stream()
                            .map(file -> cluster.data().relativize(file).getName(0))
                            .distinct())
                    .hasSize(3);
            assertThat(mostAtOnce(outputs)).isEqualTo(SEATS);
            assertThat(cluster.run("resource", "list")).containsPattern("seats +20 +0");

            var file = Files.writeString(
                    directory.resolve("one.yaml"),
                    "{moorage: 1, kind: job, id: one, command: 'true', cpus: 0.01, mem: 16MiB, resources: {seats: 1}}");
            assertThat(cluster.run("run", file.toString())).contains("succeeded");

            api.post("/moorage/v1/batch", JOB.formatted("greedy", 1, "seats", SEATS + 1));
            cluster.await(
                    "the wait is explained",
                    () -> cluster.run("explain", "greedy")
                            .contains("cluster resource 'seats' has 0 of 20 in use, and the task needs 21"));
            assertThat(cluster.run("explain", "greedy")).doesNotContain("offers 0 seats");
        }
    }

    private static List<Path> outputs(Path data) throws IOException {
        try (var files = Files.walk(data)) {
            return files.filter(
                            file -> file.endsWith("stdout") && file.toString().contains("/runs/"))
                    .toList();
        }
    }

    /** Counts by the tasks' own clocks, not by the master's account. */
    private static int mostAtOnce(List<Path> outputs) throws IOException {
        var steps = new TreeMap<Long, Integer>();
        for (var file : outputs) {
            for (var line : Files.readAllLines(file)) {
                steps.merge(
                        Long.parseLong(line.substring(line.indexOf(' ') + 1)),
                        line.startsWith("from") ? 1 : -1,
                        Integer::sum);
            }
        }
        int running = 0;
        int most = 0;
        for (int step : steps.values()) {
            running += step;
            most = Math.max(most, running);
        }
        return most;
    }
}
