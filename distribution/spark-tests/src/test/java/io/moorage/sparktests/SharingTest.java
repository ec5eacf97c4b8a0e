package io.moorage.sparktests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spark beside other roles, on one agent with two CPUs that its executors can fill. */
@Tag("full")
@Tag("spark")
class SharingTest {
    private static final String RESOURCES = "cpus:2;mem:8192";

    @TempDir
    private Path directory;

    @Test
    void shouldHandOverIdleAndBusyExecutorsOfSpark4AndTakeThemBack() throws Exception {
        try (var cluster = Cluster.withFrameworks(directory);
                var app = start(Spark.V4, cluster, "spark.task.maxFailures=1", "spark.executor.maxNumFailures=1")) {
            assertThat(app.run("shuffle")).isEqualTo(Application.SUMS);
            awaitTasks(app, cluster, "spark", 2);

            cluster.client("batch", "run", "--role=batch", "--cpus=2", "--", "true")
                    .expectExit(0);
            assertThat(app.process.output()).contains("Releasing idle executor").doesNotContain("Releasing busy");
            assertThat(cluster.tasks())
                    .filteredOn(task -> role(task).equals("spark"))
                    .hasSize(2);

            // Both executors return for two tasks. A local checkpoint cannot be recomputed, so it must migrate.
            assertThat(app.run("checkpoint")).isEqualTo("True");
            app.submit("meet busy");
            app.process.await("two tasks", () -> reached("busy-0") && reached("busy-1"));
            var batch = cluster.client("batch", "run", "--role=batch", "--cpus=1", "--", "true");
            app.process.await("a release", () -> app.process.output().contains("Releasing busy executor"));
            assertThat(running(cluster, "spark")).hasSize(2);
            Files.createFile(directory.resolve("busy.open"));
            assertThat(app.result()).as("the attempt of each task").isEqualTo("[0, 0]");
            batch.expectExit(0);

            assertThat(app.run("read_checkpoint")).isEqualTo("499500");
            app.stop();
        }
    }

    @Test
    void shouldCountNoPreemptionAsAFailureOfSpark4AndNotAskAFixedCount() throws Exception {
        try (var cluster = Cluster.withFrameworks(directory, "--preempt-after=3");
                var app = start(
                        Spark.V4,
                        cluster,
                        "spark.executor.instances=2",
                        "spark.task.maxFailures=1",
                        "spark.executor.maxNumFailures=1")) {
            holdTwoTasks(app);
            cluster.client("priority", "set", "spark", "0", "--preemptible").expectExit(0);
            cluster.client("priority", "set", "web", "100").expectExit(0);
            cluster.client("quota", "set", "web", "--guarantee", "cpus=1").expectExit(0);

            preemptAndFinish(cluster, app);

            assertThat(app.process.output())
                    .contains("The cluster preempted it")
                    .doesNotContain("Releasing");
        }
    }

    @Test
    void shouldFinishTasksAndMoveDataWhenExecutorsWithAStopTimeoutAreDrainedOrPreempted() throws Exception {
        try (var cluster = Cluster.withFrameworks(directory, "--preempt-after=3");
                var app = start(
                        Spark.V4,
                        cluster,
                        "spark.executor.instances=2",
                        "spark.moorage.executor.stopTimeout=1h",
                        "spark.task.maxFailures=1",
                        "spark.executor.maxNumFailures=1")) {
            // A local checkpoint cannot be recomputed, and no executor outlasts the drain.
            assertThat(app.run("checkpoint")).isEqualTo("True");
            var drained = running(cluster, "spark").getFirst().path("slave_id").asText();
            cluster.addAgent("process", RESOURCES);
            app.submit("meet drain");
            app.process.await("two tasks", () -> reached("drain-0") && reached("drain-1"));
            var drain = cluster.client("drain", drained);
            app.process.await("two stops", () -> stops(app) == 2);
            Files.createFile(directory.resolve("drain.open"));
            assertThat(app.result()).as("the attempt of each task").isEqualTo("[0, 0]");
            drain.expectExit(0);
            assertThat(app.run("read_checkpoint")).isEqualTo("499500");

            app.submit("meet preemption");
            app.process.await("two tasks", () -> reached("preemption-0") && reached("preemption-1"));
            cluster.client("priority", "set", "spark", "0", "--preemptible").expectExit(0);
            cluster.client("priority", "set", "web", "100").expectExit(0);
            cluster.client("quota", "set", "web", "--guarantee", "cpus=1").expectExit(0);
            runService(cluster);
            app.process.await("a third stop", () -> stops(app) == 3);
            Files.createFile(directory.resolve("preemption.open"));
            assertThat(app.result()).as("the attempt of each task").isEqualTo("[0, 0]");
            awaitTasks(app, cluster, "web", 1);
            assertThat(app.run("read_checkpoint")).isEqualTo("499500");

            // An executor that Spark itself kills must not use up the timeout.
            var last =
                    awaitTasks(app, cluster, "spark", 1).getFirst().path("id").asText();
            assertThat(app.run("kill_executor " + last.substring(last.lastIndexOf('.') + 1)))
                    .isEqualTo("True");
            app.process.await(
                    "its exit",
                    () -> cluster.tasks().stream()
                            .anyMatch(task -> task.path("id").asText().equals(last)
                                    && task.path("state").asText().matches("TASK_(KILLED|FINISHED)")));
            app.stop();
        }
    }

    private static long stops(Application app) throws Exception {
        return app.process
                .output()
                .lines()
                .filter(line -> line.contains("is being stopped"))
                .count();
    }

    @Test
    void shouldTakeBackAnExecutorOfSpark3ForARoleBelowItsFairShare() throws Exception {
        try (var cluster = Cluster.withFrameworks(directory, "--fair-share-after=3");
                var app = start(Spark.V3, cluster)) {
            holdTwoTasks(app);
            cluster.client("priority", "set", "spark", "0", "--preemptible").expectExit(0);

            preemptAndFinish(cluster, app);
        }
    }

    @Test
    void shouldEvictARevocableTaskForARevocableExecutorThatReportsDemand() throws Exception {
        try (var cluster = Cluster.withFrameworks(directory, "--fair-share-after=3")) {
            cluster.addAgent("process", RESOURCES);
            var job = Files.writeString(directory.resolve("job.json"), """
                    {"id": "fill", "role": "batch", "array": 2, "revocable": true, "cpus": 1, "mem": 32, "command": "sleep 3000"}
                    """);
            cluster.client("run", "--detach", job.toString()).expectExit(0);
            try (var app = new Application(
                    Spark.V4,
                    cluster,
                    directory,
                    "spark.moorage.role=spark",
                    "spark.cores.max=1",
                    "spark.moorage.executor.revocable=true",
                    "spark.moorage.executor.revocableDemand=true")) {
                // On a busy machine, a revocable executor gets too little CPU for a job.
                awaitTasks(app, cluster, "spark", 1);
                assertThat(cluster.tasks())
                        .filteredOn(task -> role(task).equals("batch"))
                        .extracting(task -> task.path("state").asText())
                        .containsExactlyInAnyOrder("TASK_RUNNING", "TASK_KILLED");
                app.stop();
            }
        }
    }

    @Test
    void shouldKeepTheCpuOfACrashedServiceFromSpark3() throws Exception {
        try (var cluster = Cluster.withFrameworks(directory)) {
            cluster.addAgent("process", RESOURCES);
            runService(cluster).expectExit(0);
            try (var app =
                    new Application(Spark.V3, cluster, directory, "spark.mesos.role=spark", "spark.cores.max=2")) {
                app.submit("gated_shuffle crash 2");
                app.process.await("a task", () -> reached("crash"));
                var first = awaitTasks(app, cluster, "web", 1).getFirst().get("id");

                ProcessHandle.of(Long.parseLong(
                                Files.readString(directory.resolve("pid")).strip()))
                        .orElseThrow()
                        .destroyForcibly();

                app.process.await("a task on the freed CPU", () -> {
                    var tasks = cluster.running();
                    return tasks.size() == 2
                            && tasks.stream().noneMatch(task -> task.get("id").equals(first));
                });
                assertThat(cluster.running()).extracting(SharingTest::role).containsExactlyInAnyOrder("spark", "web");
                Files.createFile(directory.resolve("crash.open"));
                assertThat(app.result()).isEqualTo(Application.SUMS);
                app.stop();
            }
        }
    }

    private void holdTwoTasks(Application app) throws Exception {
        app.submit("gated_shuffle work 2");
        app.process.await("two tasks", () -> reached("work-0") && reached("work-1"));
    }

    private void preemptAndFinish(Cluster cluster, Application app) throws Exception {
        runService(cluster);
        awaitTasks(app, cluster, "web", 1);
        Files.createFile(directory.resolve("work.open"));

        assertThat(app.result()).isEqualTo(Application.SUMS);
        assertThat(cluster.tasks())
                .filteredOn(task -> role(task).equals("spark"))
                .extracting(task -> task.path("state").asText())
                .containsExactlyInAnyOrder("TASK_RUNNING", "TASK_KILLED");
        app.stop();
    }

    private Application start(Spark spark, Cluster cluster, String... properties) throws Exception {
        cluster.addAgent("process", RESOURCES);
        var all = new ArrayList<>(List.of(spark.roleProperty + "=spark", "spark.cores.max=2"));
        all.addAll(List.of(properties));
        return new Application(spark, cluster, directory, all.toArray(String[]::new));
    }

    private Child runService(Cluster cluster) throws Exception {
        var definition = """
                {"id": "svc", "cmd": "echo $$ > %s; exec sleep 3000", "cpus": 1, "mem": 64, "role": "web"}
                """.formatted(directory.resolve("pid"));
        return cluster.client(
                "run",
                Files.writeString(directory.resolve("svc.json"), definition).toString());
    }

    private boolean reached(String gate) {
        return Files.exists(directory.resolve(gate + ".reached"));
    }

    private static List<JsonNode> awaitTasks(Application app, Cluster cluster, String role, int count)
            throws Exception {
        app.process.await(
                count + " tasks in role " + role, () -> running(cluster, role).size() == count);
        return running(cluster, role);
    }

    private static List<JsonNode> running(Cluster cluster, String role) throws Exception {
        return cluster.running().stream()
                .filter(task -> role(task).equals(role))
                .toList();
    }

    private static String role(JsonNode task) {
        return task.path("role").asText();
    }
}
