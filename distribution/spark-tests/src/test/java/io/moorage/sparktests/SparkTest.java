package io.moorage.sparktests;

import static io.moorage.sparktests.Application.SUMS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.launch.Evictions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Both Spark versions on real processes. Starting Spark is expensive, so each application covers several features. */
@Tag("full")
@Tag("spark")
class SparkTest {
    private static final String RESOURCES = "cpus:4;mem:8192";

    @TempDir
    private Path directory;

    private Cluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new Cluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldComputeKnownResultsAndSurviveFailures(Spark spark) throws Exception {
        var agent = cluster.addAgent("process", RESOURCES);
        try (var app = new Application(spark, cluster, directory)) {
            assertThat(app.run("shuffle")).isEqualTo(SUMS);
            assertThat(app.run("sql")).isEqualTo(SUMS);
            assertThat(app.run("streaming")).isEqualTo("[('a', 3), ('b', 2)]");
            var first = onlyExecutor(app);

            hold(app, "master", 2);
            cluster.killMaster();
            release(app, "master");
            cluster.startMaster();
            assertThat(onlyExecutor(app).get("id")).isEqualTo(first.get("id"));

            hold(app, "executor", 2);
            agent.killDescendant("CoarseGrainedExecutorBackend");
            release(app, "executor");
            var second = onlyExecutor(app);
            assertThat(second.get("id")).isNotEqualTo(first.get("id"));

            hold(app, "agent", 2);
            agent.close();
            cluster.addAgent("process", RESOURCES);
            release(app, "agent");
            assertThat(cluster.running()).anyMatch(task -> !task.get("slave_id").equals(second.get("slave_id")));

            app.stop();
            assertThat(cluster.lists("completed_frameworks")).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldScaleFromZeroToThreeAndBackOnResourcesOfItsRole(Spark spark) throws Exception {
        cluster.addAgent("process", "cpus(analytics):4;mem:8192");
        try (var app = new Application(
                spark,
                cluster,
                directory,
                spark.roleProperty + "=analytics",
                "spark.cores.max=4",
                "spark.dynamicAllocation.enabled=true",
                "spark.dynamicAllocation.maxExecutors=3",
                "spark.dynamicAllocation.executorIdleTimeout=2s",
                "spark.dynamicAllocation.shuffleTracking.timeout=2s")) {
            app.process.await("a registered framework", () -> cluster.lists("frameworks"));
            assertThat(cluster.tasks()).isEmpty();

            hold(app, "scale", 4);
            app.process.await("three executors", () -> cluster.running().size() == 3);
            assertThat(cluster.running())
                    .extracting(task -> task.path("role").asText())
                    .containsOnly("analytics");
            release(app, "scale");

            app.process.await("no executors", () -> cluster.running().isEmpty());
            app.stop();
        }
    }

    /** The image borrows the host's programs through volumes, so that the test needs no registry. */
    @ParameterizedTest
    @CsvSource({"V3, docker", "V3, mesos", "V4, docker"})
    @Tag("docker")
    void shouldRunExecutorsInAnImage(Spark spark, String containerizer) throws Exception {
        cluster.addAgent("docker", RESOURCES);
        var image = "moorage-spark-test:" + UUID.randomUUID();
        var content = Files.createDirectories(directory.resolve("image/tmp")).getParent();
        Files.writeString(content.resolve("marker"), image);
        Files.writeString(
                content.resolve("Dockerfile"),
                "FROM scratch\nCOPY . /\nENV JAVA_HOME=%s SPARK_HOME=%s\n".formatted(Spark.javaHome(), spark.home()));
        var volumes = Stream.of(
                        "/usr",
                        "/bin",
                        "/lib",
                        "/lib64",
                        "/etc",
                        Spark.javaHome(),
                        spark.home().toString())
                .filter(path -> Files.exists(Path.of(path)))
                .map(path -> path + ":" + path + ":ro")
                .collect(Collectors.joining(","));
        Child.run(content, "docker", "build", "--tag", image, ".");
        try (var app = new Application(
                spark,
                cluster,
                directory,
                "spark.mesos.containerizer=" + containerizer,
                spark.dockerPrefix + "image=" + image,
                spark.dockerPrefix + "volumes=" + volumes)) {
            assertThat(app.run("on_executor cat /marker")).isEqualTo("['" + image + "']");
            app.stop();
        } finally {
            Child.run(
                    content,
                    "sh",
                    "-c",
                    "docker ps -aq -f ancestor=$0 | xargs -r docker rm -f; docker rmi -f $0",
                    image);
        }
    }

    @Test
    void shouldFailWithTheReasonIfExecutorsCannotStart() throws Exception {
        cluster.addAgent("process", RESOURCES);
        try (var app = new Application(
                Spark.V4, cluster, directory, "spark.moorage.executor.home=" + directory.resolve("missing"))) {
            app.submit("shuffle");

            app.process.expectExit(1);

            assertThat(app.process.output()).contains("Cannot run executors", "moor logs --stderr");
        }
    }

    /** One failure of a task or an executor would end this application. A lower quota limit causes each eviction. */
    @Test
    void shouldCountNoEvictionAsAFailureAndUseRegularResourcesAfterThree() throws Exception {
        cluster.addAgent("process", RESOURCES);
        try (var app = new Application(
                Spark.V4,
                cluster,
                directory,
                "spark.moorage.role=analytics",
                "spark.moorage.executor.revocable=true",
                "spark.authenticate=true",
                "spark.authenticate.secret=test",
                "spark.task.maxFailures=1",
                "spark.executor.maxNumFailures=1")) {
            var reached = directory.resolve("evicted.reached");
            hold(app, "evicted", 2);
            for (int eviction = 0; eviction < 3; eviction++) {
                assertThat(isRevocable(onlyExecutor(app))).isTrue();
                var seen = Instant.now();
                app.process.await("a run whose eviction counts", () -> Evictions.counts(seen, Instant.now()));
                cluster.limitCpus("analytics", 0.5);
                app.process.await("an eviction", () -> cluster.running().isEmpty());
                Files.delete(reached);
                cluster.limitCpus("analytics", 4);
                app.process.await("a task on the new executor", () -> Files.exists(reached));
            }
            assertThat(isRevocable(onlyExecutor(app))).isFalse();
            release(app, "evicted");
            // The race with a Python worker's exit is rare, so also check that the agent's SIGTERM cannot reach one.
            assertThat(app.run("session_leader")).isEqualTo("java");
            app.stop();
        }
    }

    private boolean isRevocable(JsonNode task) throws Exception {
        return cluster.get("/moorage/v1/lists/tasks?q=" + task.path("id").asText())
                .at("/items/0/revocable")
                .asBoolean();
    }

    private JsonNode onlyExecutor(Application app) throws Exception {
        app.process.await("one executor", () -> cluster.running().size() == 1);
        return cluster.running().getFirst();
    }

    private void hold(Application app, String gate, int partitions) throws Exception {
        app.submit("gated_shuffle " + gate + " " + partitions);
        app.process.await("a task at gate " + gate, () -> Files.exists(directory.resolve(gate + ".reached")));
    }

    private void release(Application app, String gate) throws Exception {
        Files.createFile(directory.resolve(gate + ".open"));
        assertThat(app.result()).isEqualTo(SUMS);
    }
}
