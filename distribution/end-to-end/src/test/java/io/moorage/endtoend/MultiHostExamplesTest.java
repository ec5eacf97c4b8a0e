package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.DIG;
import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples on a {@link MultiHostCluster}, with a team's confined token. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("redis")
class MultiHostExamplesTest {
    /** The engines and Spark suites, {@link StackExampleTest} and {@code NamedVolumeEndToEndTest} run these. */
    private static final Set<String> LONG_EXAMPLES = Set.of(
            "dask.yaml",
            "slurm.yaml",
            "flink.json",
            "hadoop.json",
            "ingress.yaml",
            "kafka.yaml",
            "ray.json",
            "spark-dispatcher.yaml",
            "stack.yaml",
            "volume.yaml");

    private static MultiHostCluster cluster;
    private static TestHost team;
    private static ClusterApi api;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.addPolicy("id_prefixes", "{\"shop\": [\"clock\", \"web-docker\"]}");
        cluster.startWithOneMaster("");
        cluster.startProxy();
        team = cluster.team();
        api = new ClusterApi(cluster.masters().subList(0, 1), cluster::team, cluster::logs);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @TestFactory
    Stream<DynamicTest> shouldRunEveryExample() throws IOException {
        try (var files = Files.list(AuthorShell.ROOT.resolve("examples"))) {
            return files
                    .map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(".*\\.(json|yaml)") && !LONG_EXAMPLES.contains(name))
                    .sorted()
                    .toList()
                    .stream()
                    .map(name -> dynamicTest(name, () -> check(name)));
        }
    }

    private static void check(String example) {
        var run = "moor run --timeout 200 $EXAMPLES/" + example;
        switch (example) {
            case "best-parameters.yaml" ->
                assertThat(team.output(run + "; moor logs tune--pick")).contains("best of 12:", "RATE=0.4 ROUNDS=8");
            case "ci-pipeline.yaml" ->
                assertThat(team.output(run + "; moor batch outputs ci--package 0 | tar -xO | tar -xzO TESTED"))
                        .contains("square of 1: 1", "square of 4: 16");
            case "crash-loop.json" -> checkFailure(example, "crash-loop", "exit code 3");
            case "custom-engine.yaml" -> checkEngine(run);
            case "gang.yaml" ->
                assertThat(team.output(run + "; moor logs ring"))
                        .contains("rank 0 of 4: the sum is 10", "rank 3 of 4: the sum is 10");
            case "nightly.json" -> checkCronJob(run);
            case "pod.json" -> checkPod(runVisibleInDns(example));
            case "pool.yaml" -> checkPool(run);
            case "revocable.json" ->
                assertThat(team.output(run + "; moor logs spare"))
                        .contains("task 0 has OOM score 1000", "task 3 has OOM score 1000");
            case "shop.yaml" -> checkShop();
            case "sweep.json" ->
                assertThat(team.output(run + "; moor batch logs sweep 99")).contains("square of 99: 9801");
            case "too-big.json" -> checkFailure(example, "too-big", "100000");
            case "web-autoscale.json" -> checkProxy(run);
            case "web-docker.json" -> checkContainers(runVisibleInDns(example));
            case "web.json" -> checkLoopbackServer(run);
            default -> throw new AssertionError("Add a check for examples/" + example);
        }
    }

    private static String runVisibleInDns(String example) {
        return "sed 's/^  \"id\"/  \"visibleTo\": \"*\", \"id\"/' $EXAMPLES/%1$s > %1$s; moor run --timeout 200 %1$s"
                .formatted(example);
    }

    private static void checkFailure(String example, String app, String cause) {
        var result = team.with("MOOR_WATCH", "60s").run("moor run $EXAMPLES/" + example);
        api.remove("/v2/apps/" + app);

        assertThat(result.output()).contains(cause);
        assertThat(result.exitCode()).isEqualTo(1);
    }

    private static void checkEngine(String run) {
        cluster.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        var hint = team.output(run)
                .lines()
                .filter(line -> line.contains(" -- curl "))
                .findFirst()
                .orElseThrow();

        assertThat(team.output(hint.substring(hint.indexOf("moor exec")))).contains("Hello from files");
        assertThat(team.run("curl -sS --connect-timeout 1 " + hint.substring(hint.indexOf("http:")))
                        .output())
                .contains("(28)");
        team.output("moor rm files --purge --yes");
    }

    private static void checkCronJob(String run) {
        team.output(run);
        assertThat(api.send("PUT", "/v1/scheduler/job/nightly", "").ok()).isTrue();

        team.await("moor logs nightly", "Filesystem");
    }

    private static void checkPod(String run) {
        team.output(run);

        team.await(request("clock", "-i"), "200 OK", " UTC ");
        api.remove("/v2/pods/clock");
    }

    private static void checkPool(String run) {
        assertThat(team.run(run).output()).contains("No plugin that you may use serves it");
        cluster.operator().output(run);
        api.create("/moorage/v1/batch", """
                {"id": "rented", "tasks": ["echo in the cloud"], "cpus": 1, "mem": 32, "constraints": [["rack", "IS", "cloud"]]}""");
        team.await("moor logs rented", "in the cloud");
        assertThat(cluster.operator().output("moor describe burst; moor rm burst"))
                .containsPattern("burst-\\S+ +small");
    }

    private static void checkShop() {
        team.output("echo sesame | moor secret set redis-password");
        team.output(
                "sed -e 's/DNS_HOST: .*/DNS_HOST: %s/' -e '/^role:/a visibleTo: \"*\"' $EXAMPLES/shop.yaml > shop.yaml"
                        .formatted(GATEWAY));
        team.output("moor run --timeout 200 shop.yaml");
        team.await(DIG + "SRV _web-shop._tcp.marathon.mesos", "marathon");

        assertThat(team.output(request("web-shop", ""))).isEqualTo("Visit 1\n");
        assertThat(team.output(request("web-shop", ""))).isEqualTo("Visit 2\n");
        api.remove("/v2/groups/shop");
    }

    private static void checkProxy(String run) {
        team.output(run);

        team.await("curl -sS -H 'Host: shop.localhost' %s:8000".formatted(GATEWAY), "stdout");
        team.await("curl -sS %s:10080".formatted(GATEWAY), "stdout");
        assertThat(team.output("moor logs shop")).contains("\"GET / HTTP/1.1\" 200", GATEWAY);
        api.remove("/v2/apps/shop");
    }

    private static void checkContainers(String run) {
        team.output(run);
        api.awaitHealthy("web-docker", 2);

        team.await(request("web-docker", ""), "Served by busybox");
        assertThat(team.output("moor exec web-docker -- /bin/busybox cat /www/index.html"))
                .contains("Served by busybox");
        api.remove("/v2/apps/web-docker");
    }

    private static void checkLoopbackServer(String run) {
        team.output(run);
        api.awaitHealthy("web", 2);

        assertThat(team.output("moor logs web")).contains("Serving");
        assertThat(team.output("moor exec web -- id -u")).containsPattern("(?m)^(19|20)\\d{8}$");
        api.remove("/v2/apps/web");
    }

    /** Returns a script that finds one instance of a service in DNS and requests its page. */
    private static String request(String name, String curlFlags) {
        return "read -r _ _ port host < <(%s SRV _%s._tcp.marathon.mesos); curl -sS %s $(%s $host):$port"
                .formatted(DIG, name, curlFlags, DIG);
    }
}
