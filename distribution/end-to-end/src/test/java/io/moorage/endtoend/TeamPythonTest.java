package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A team without Docker runs a script with its own packages on a {@link MultiHostCluster}. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("uv")
class TeamPythonTest {
    private static final String INDEX = MultiHostCluster.GATEWAY + ":8099";

    @Test
    void shouldRunAScriptWithItsPackagesAsAThousandTasks(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        var cluster = new MultiHostCluster(directory);
        var host = cluster.client("index");
        var wheels = new TestWheels(host.home());
        wheels.publish("leaf", "1");
        wheels.publish("model", "1", "leaf");
        var index = host.start("index", "python3 -u -m http.server --bind " + INDEX.replace(':', ' '));
        try {
            cluster.start("--bundles " + Files.createDirectory(directory.resolve("store")), "");
            host.await("curl -sS %s/simple/".formatted(INDEX), "model");
            // This role is not in the launch policy, so it has no grant.
            var team = cluster.tenant("blue");

            team.output("""
                    mkdir project; cd project
                    cat >score.py <<'END'
                    # /// script
                    # dependencies = ["model"]
                    # [[tool.uv.index]]
                    # url = "http://%s/simple"
                    # default = true
                    # ///
                    import os, sys, leaf, model
                    assert os.getuid() != 0 and not os.access(sys.prefix, os.W_OK)
                    print(model.VERSION, leaf.VERSION)
                    END
                    echo '{moorage: 1, kind: job, id: blue-score, workdir: ., python: score.py, command: python score.py, array: 1000, cpus: 0.5}' >job.yaml
                    """.formatted(INDEX));

            var run = team.start("run", "moor run project/job.yaml");
            Await.atMost(Duration.ofMinutes(10)).until("the job has ended", () -> !run.alive());

            assertThat(run.exitCode()).as(run::output).isZero();
            assertThat(run.output()).contains("1000 tasks succeeded");
            var environments = "find .moor -path '*/work/python/*' -name model.py -printf '%h/model.py\\n'";
            for (var agent : cluster.agents()) {
                assertThat(agent.output(environments).lines()).hasSize(1);
            }
            var installed = cluster.agents().getFirst().output("cd; realpath $(%s)".formatted(environments));
            assertThat(cluster.team()
                            .run("moor batch run --constraint hostname:IS:node1 -- cat " + installed.strip())
                            .output())
                    .contains("Permission denied");
            cluster.assertCleanLogs();
        } finally {
            index.stop();
            cluster.stop();
        }
    }
}
