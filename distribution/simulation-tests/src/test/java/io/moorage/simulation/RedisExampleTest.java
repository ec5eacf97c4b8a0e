package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.cluster.CommandResult;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.kind.KindContract;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example operator for Redis on the simulated cluster, where its commands succeed. */
class RedisExampleTest extends KindContract {
    private static final String CACHE = "/moorage/v1/workloads/redis/cache";
    private static final String SOURCE = "../../examples/RedisOperator.java";
    private static URLClassLoader loader;
    private static SchedulerFactory operator;

    private final SimulatedCluster cluster =
            SimulatedCluster.hosting(operator, List.of(new ServiceSchedulerFactory()), 1);

    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        var classPath = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, "-d", directory.toString(), SOURCE))
                .isZero();
        loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, RedisExampleTest.class.getClassLoader());
        operator = loader.loadClass("demo.RedisOperator")
                .asSubclass(SchedulerFactory.class)
                .getConstructor()
                .newInstance();
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    @BeforeEach
    void addAgents() {
        Stream.of("a", "b", "c").forEach(cluster::addAgent);
        cluster.settle();
    }

    @Test
    void shouldStayShort() throws IOException {
        var lines = Files.readAllLines(Path.of(SOURCE));

        assertThat(lines).hasSizeLessThanOrEqualTo(150);
        assertThat(lines)
                .filteredOn(line -> line.matches("import (io|org|com)\\..*"))
                .hasSizeLessThanOrEqualTo(9);
    }

    @Test
    void shouldHandOverBeforeScalingRemovesThePrimary() {
        create();
        act("switchover", "");
        cluster.settle();
        assertThat(cluster.get(CACHE).json().at("/status/primary").asInt()).isOne();

        cluster.post(CACHE, "{\"count\": 1}");
        cluster.advance(Duration.ofMinutes(1));

        assertThat(cluster.get(CACHE).json().at("/status/primary").asInt()).isZero();
        assertThat(cluster.tasks()).hasSize(1);
        act("switchover", "");
        assertThat(cluster.get(CACHE + "?view=actions").body()).contains("There is no replica");
    }

    @Test
    void shouldKeepThePrimaryIfItsHandOverFails() {
        create();
        cluster.onCommand((task, command) -> new CommandResult(command.get(2).contains("failover") ? 1 : 0, ""));

        act("switchover", "");
        cluster.settle();

        assertThat(cluster.get(CACHE + "?view=actions")
                        .json()
                        .at("/runs/0/state")
                        .asText())
                .isEqualTo("FAILED");
        assertThat(cluster.get(CACHE).json().at("/status/primary").asInt()).isZero();
    }

    @Override
    protected SimulatedResponse request(String method, String pathAndQuery, String body) {
        return cluster.request(method, pathAndQuery, body);
    }

    @Override
    protected void advance() {
        cluster.advance(Duration.ofSeconds(1));
    }

    @Override
    protected void failOver() {
        cluster.restartMaster();
        cluster.settle();
    }

    @Override
    protected String definition() {
        return "{\"moorage\": 1, \"kind\": \"redis\", \"id\": \"cache\", \"mem\": \"64MiB\"}";
    }

    @Override
    protected String changedDefinition() {
        return definition().replace("64MiB", "96MiB");
    }
}
