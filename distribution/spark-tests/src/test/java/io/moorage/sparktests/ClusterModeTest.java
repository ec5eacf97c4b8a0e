package io.moorage.sparktests;

import static io.moorage.sparktests.RemoteDriver.PROPERTIES;
import static io.moorage.sparktests.RemoteDriver.SCRIPT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.Keepers;
import io.moorage.testing.Ports;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drivers on agents whose own Java cannot run Spark. */
@Tag("full")
@Tag("spark")
class ClusterModeTest {
    private static final Path EXAMPLES = Path.of("../../examples").toAbsolutePath();
    private static final String AWKWARD = "it's $(touch x) `id` {{PATH}} \\u0041 \"q\" a=b\n#c";

    @TempDir
    private Path directory;

    private Cluster cluster;
    private RemoteDriver driver;

    @BeforeEach
    void start() throws Exception {
        cluster = Cluster.withFrameworks(directory, "--agent-ping-timeout=4");
        driver = new RemoteDriver(directory);
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
        Keepers.endBelow(directory);
    }

    @Test
    void shouldSuperviseASpark4DriverThroughACrashAFailoverAndTheLossOfItsAgent() throws Exception {
        // Only the driver fits on the first agent, and only executors on the second.
        var first = cluster.addTrimmedAgent("cpus:1;mem:2048");
        var id = submit("--supervise", "--conf", "spark.test.note=" + AWKWARD);
        cluster.await("a driver", () -> cluster.running().size() == 1);
        cluster.addTrimmedAgent("cpus:2;mem:1300");
        awaitOnlyAttempt();
        assertThat(spark4(0, "--status", id)).contains("Driver '%s': running".formatted(id));
        assertThat(cluster.output("ps")).contains(id);

        driver.jvm().orElseThrow().destroyForcibly();
        awaitOnlyAttempt();

        var survivor = driver.jvm().orElseThrow();
        cluster.killMaster();
        cluster.startMaster();
        cluster.await("the driver and its executor", () -> cluster.running().size() == 2);
        assertThat(survivor.isAlive()).isTrue();

        // The cut-off driver keeps its connections to the master and to its executor.
        cluster.addTrimmedAgent("cpus:2;mem:4096");
        first.killAlone();
        awaitOnlyAttempt();
        cluster.await("the exit of the cut-off driver", () -> !survivor.isAlive());

        driver.finish();
        cluster.await("a finished job", () -> state(id).equals("succeeded"));
        var result = RemoteDriver.result(cluster.output("batch", "logs", id, "0"));
        assertThat(result.path("sum").asInt()).isEqualTo(499_500);
        assertThat(result.path("arguments")).map(JsonNode::asText).containsExactly(AWKWARD, "", "--verbose");
        assertThat(result.path("note").asText()).isEqualTo(AWKWARD);
        assertThat(spark4(0, "--status", id)).contains("succeeded");
    }

    @Test
    void shouldKillASupervisedDriverAndNotRestartAnUnsupervisedOne() throws Exception {
        cluster.addTrimmedAgent("cpus:2;mem:4096");
        var killed = submit("--supervise");
        awaitOnlyAttempt();
        assertThat(spark4(0, "--kill", killed)).contains("Killed driver '%s'.".formatted(killed));
        cluster.await(
                "no jobs and tasks",
                () -> cluster.running().isEmpty() && applications().isEmpty());
        cluster.await(
                "the job's removal",
                () -> !cluster.get("/moorage/v1/batch").toString().contains(killed));
        assertThat(spark4(1, "--status", killed)).contains("Cannot read the status", "HTTP 404");

        var crashed = submit("--conf", "spark.moorage.driverEnv.JAVA_HOME=/missing");
        awaitOnlyAttempt();
        driver.jvm().orElseThrow().destroyForcibly();
        cluster.await(
                "a failed job without executors",
                () -> state(crashed).equals("failed") && cluster.running().isEmpty());
        assertThat(spark4(0, "--status", crashed)).contains("Driver '%s': failed".formatted(crashed));
    }

    @Test
    void shouldStartASecondSubmissionWithTheSameLeaseOnlyAfterTheFirst() throws Exception {
        cluster.addTrimmedAgent("cpus:4;mem:8192");
        var options = new String[] {
            "--supervise", "--conf", "spark.moorage.driver.lease=orders", "--conf", "spark.test.note=" + AWKWARD
        };
        var first = submit(options);
        awaitOnlyAttempt();

        var second = submit(options);
        cluster.await("a second driver", () -> cluster.running().size() == 3);
        cluster.await(
                "its message", () -> cluster.output("logs", "--stderr", second).contains("Waiting for another driver"));
        assertThat(applications()).hasSize(1);
        spark4(0, "--kill", first);
        awaitOnlyAttempt();

        driver.finish();
        cluster.await("a finished job", () -> state(second).equals("succeeded"));
        var result = RemoteDriver.result(cluster.output("batch", "logs", second, "0"));
        assertThat(result.path("arguments")).map(JsonNode::asText).containsExactly(AWKWARD, "", "--verbose");
        assertThat(result.path("note").asText()).isEqualTo(AWKWARD);
        assertThat(spark4(
                        1,
                        "--driver-class-path",
                        Spark.V4.clientJar().toString(),
                        "--properties-file",
                        PROPERTIES,
                        "--conf",
                        "spark.moorage.driver.lease=orders",
                        SCRIPT,
                        driver.directory.toString()))
                .contains("Cannot use 'spark.moorage.driver.lease' in client mode");
    }

    @Test
    void shouldExplainWhatItCannotSubmit() throws Exception {
        assertThat(spark4(1, "--deploy-mode=cluster", "--conf", "spark.hadoop.fs.s3a.secret.key=hunter2", SCRIPT))
                .contains("Cannot submit 'driver.py': 'spark.hadoop.fs.s3a.secret.key' would be visible")
                .doesNotContain("hunter2", "\tat ");
        assertThat(spark4(1, "--kill", "../agents")).contains("not the ID of a driver");
        assertThat(spark4(1, "--deploy-mode=cluster", "spark-shell")).doesNotContain("Submitted");
        assertThat(cluster.get("/moorage/v1/batch").path("jobs")).isEmpty();

        var withoutHook = List.of("--master", Spark.V4.scheme + cluster.address(), "--deploy-mode=cluster", SCRIPT);
        assertThat(Spark.V4.start(directory, "spark-submit", withoutHook).finish(1))
                .contains("Cluster deploy mode is currently not supported for python applications");
    }

    /** The manual's alternative to cluster mode, with properties that keep Spark on loopback. */
    @Test
    void shouldRunSparkSubmitAsABatchJob() throws Exception {
        cluster.addTrimmedAgent("cpus:2;mem:4096");
        var command = new ArrayList<>(List.of("batch", "run", "--mem", "1408", "--", "env", "-u", "JAVA_HOME"));
        Collections.addAll(command, "SPARK_LOCAL_IP=127.0.0.1", Spark.V4.home() + "/bin/spark-submit");
        Collections.addAll(command, "--master", Spark.V4.scheme + cluster.address(), "--properties-file", PROPERTIES);
        Collections.addAll(command, "--driver-class-path", Spark.V4.clientJar().toString(), EXAMPLES + "/spark.py");

        assertThat(cluster.output(command.toArray(String[]::new))).contains(Application.SUMS);
    }

    @Test
    void shouldSuperviseASpark3DriverWithTheExampleDispatcher() throws Exception {
        int port = Ports.free();
        int ui = Ports.free();
        cluster.addTrimmedAgent("cpus:3;mem:8192;ports:[%d-%1$d,%d-%2$d]".formatted(port, ui));
        var example = Files.readString(EXAMPLES.resolve("spark-dispatcher.yaml"))
                .replace("127.0.0.1:5050", cluster.address())
                .replace("/opt/spark", Spark.V3.home().toString())
                .replaceFirst("# DRIVER_JAR: .*", "DRIVER_JAR: " + Spark.V3.clientJar())
                .replace("hostPort: 31077", "hostPort: " + port)
                .replace("hostPort: 31081", "hostPort: " + ui);
        var file = Files.writeString(directory.resolve("dispatcher.yaml"), example);
        cluster.output("run", "--timeout=240", file.toString());

        var options = List.of("--deploy-mode=cluster", "--supervise", "--conf", "spark.master.rest.enabled=true");
        var submission = new ArrayList<>(options);
        Collections.addAll(submission, "--properties-file", PROPERTIES, SCRIPT, driver.directory.toString());
        var id = RemoteDriver.id(spark3(port, submission));
        awaitOnlyAttempt();
        driver.jvm().orElseThrow().destroyForcibly();
        awaitOnlyAttempt();
        var status = "http://127.0.0.1:%d/v1/submissions/status/%s".formatted(port, id);
        try (var response = URI.create(status).toURL().openStream()) {
            assertThat(response).asString(UTF_8).contains("RUNNING");
        }

        driver.finish();
        var retry = id + "-retry-1";
        cluster.await(
                "a finished driver",
                () -> cluster.tasks().stream()
                        .anyMatch(task -> task.path("id").asText().equals(retry)
                                && task.path("state").asText().equals("TASK_FINISHED")));
        assertThat(RemoteDriver.result(cluster.output("logs", retry))
                        .path("sum")
                        .asInt())
                .isEqualTo(499_500);
    }

    /** Waits for a new attempt, and until the frameworks and executors of the others are gone. */
    private void awaitOnlyAttempt() throws Exception {
        cluster.await("a new attempt", driver::hasNewAttempt);
        assertThat(applications()).containsExactly(driver.framework());
        cluster.await(
                "only the new executor",
                () -> cluster.running().stream()
                        .filter(task -> task.path("name").asText().matches(".*driver\\.py \\d+"))
                        .map(task -> task.path("framework_id").asText())
                        .toList()
                        .equals(List.of(driver.framework())));
    }

    private List<String> applications() throws Exception {
        return cluster.get("/frameworks")
                .path("frameworks")
                .valueStream()
                .filter(framework -> framework.path("name").asText().equals("driver.py"))
                .map(framework -> framework.path("id").asText())
                .toList();
    }

    private String state(String id) throws Exception {
        return cluster.get("/moorage/v1/batch/" + id).path("state").asText();
    }

    private String submit(String... options) throws Exception {
        var arguments = new ArrayList<>(List.of("--deploy-mode=cluster", "--properties-file", PROPERTIES));
        Collections.addAll(arguments, "--conf", "spark.moorage.driverEnv.SPARK_LOCAL_IP=127.0.0.1");
        Collections.addAll(arguments, options);
        Collections.addAll(arguments, SCRIPT, driver.directory.toString(), AWKWARD, "", "--verbose");
        return RemoteDriver.id(spark4(0, arguments.toArray(String[]::new)));
    }

    private String spark4(int exitCode, String... options) throws Exception {
        var arguments = new ArrayList<>(List.of("--master", Spark.V4.scheme + cluster.address()));
        Collections.addAll(arguments, options);
        return Spark.V4
                .start(RemoteDriver.hook(), directory, "spark-submit", arguments)
                .finish(exitCode);
    }

    private String spark3(int port, List<String> options) throws Exception {
        var arguments = new ArrayList<>(List.of("--master", "mesos://127.0.0.1:" + port));
        arguments.addAll(options);
        return Spark.V3.start(directory, "spark-submit", arguments).finish(0);
    }
}
