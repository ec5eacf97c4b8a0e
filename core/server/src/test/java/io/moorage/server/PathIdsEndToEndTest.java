package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.Terminal;
import io.moorage.testing.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The everyday commands for workloads with IDs such as {@code shop/nightly}, on a real master and agent. */
@Tag("system")
class PathIdsEndToEndTest {
    @Test
    void shouldRunInspectAndRemoveEachKind() throws Exception {
        try (var cluster = new LocalCluster("batch", "chronos-like", "engines").start()) {
            run(cluster, "kind: job, id: shop/sweep, array: 2, outputs: out, command: 'echo $MOORAGE_JOB | tee out'");
            run(cluster, "kind: job, id: shop/nightly, schedule: '@yearly', command: 'echo $MOORAGE_JOB'");
            run(
                    cluster,
                    "kind: engine, id: shop/toy, template: {components: {head: {command: 'echo $CLUSTER_ID; sleep 600'}}}");
            moor(cluster, "jobs", "shop/nightly", "--now");
            cluster.await(
                    "the run has succeeded",
                    () -> cluster.api()
                                    .get("/v1/scheduler/job/shop%2Fnightly")
                                    .path("successCount")
                                    .asInt()
                            == 1);

            var saved = cluster.home().resolve("saved");
            moor(cluster, "batch", "outputs", "shop/sweep", "--to", saved.toString());
            assertThat(saved.resolve("1/out")).hasContent("shop/sweep");
            assertThat(moor(cluster, "batch", "status", "shop/sweep")).contains("succeeded");
            assertThat(moor(cluster, "batch", "run", "--id=shop/once", "--cpus=0.1", "--", "echo", "ran"))
                    .isEqualTo("ran\n");
            assertThat(python(cluster)).isEqualTo("succeeded shop/py\n");
            assertThat(explainOversizedEngine(cluster, "shop/big")).isEqualTo(explainOversizedEngine(cluster, "big"));
            assertThat(moor(cluster, "describe", "nightly")).contains("shop/nightly");
            for (var id : new String[] {"shop/sweep", "shop/nightly", "shop/toy"}) {
                assertThat(moor(cluster, "ps")).contains(id);
                assertThat(moor(cluster, "describe", id)).contains(id);
                assertThat(moor(cluster, "explain", id)).contains(id);
                assertThat(moor(cluster, "logs", id)).contains(id + "\n");
                moor(cluster, "rm", id);
                cluster.await(id + " is gone", () -> !moor(cluster, "ps").contains(id));
            }
        }
    }

    private static String python(LocalCluster cluster) throws Exception {
        var script = """
                import moorage, sys
                job = moorage.Client(sys.argv[1]).submit('echo $MOORAGE_JOB', id='shop/py', cpus=0.1, mem=32)
                print(job.wait().state, *job.logs(), end='')
                job.cancel()
                """;
        var builder = new ProcessBuilder("python3", "-B", "-c", script, cluster.url()).redirectErrorStream(true);
        builder.environment().putAll(cluster.environment());
        builder.environment().put("PYTHONPATH", "../../distribution/python/src");
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Returns the first cause, which the master finds by the ID of the engine's demand. */
    private static String explainOversizedEngine(LocalCluster cluster, String id) throws Exception {
        var file = Files.writeString(
                cluster.home().resolve("big.yaml"),
                "{moorage: 1, kind: engine, id: %s, cpus: 9999, template: {components: {head: {command: x}}}}"
                        .formatted(id));
        Terminal.at(cluster).run("run", file.toString(), "--detach");
        return cluster.awaitPresent(
                id + " lacks CPUs",
                () -> Optional.of(cluster.api()
                                .get("/moorage/v1/explain/workloads/engine/" + id)
                                .at("/causes/0/message")
                                .asText())
                        .filter(message -> message.contains("999")));
    }

    private static void run(LocalCluster cluster, String fields) throws Exception {
        var file = Files.writeString(
                cluster.home().resolve("workload.yaml"), "{moorage: 1, cpus: 0.1, mem: 32MiB, %s}".formatted(fields));
        moor(cluster, "run", file.toString());
    }

    private static String moor(LocalCluster cluster, String... arguments) {
        var result = Terminal.at(cluster).run(arguments);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }
}
