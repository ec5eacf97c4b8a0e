package io.moorage.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.plugin.podman.PodmanStore;
import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plugin podman in a cluster, through the CLI. */
@Tag("gate")
@Tag("podman")
@Tag("root")
class PodmanClusterTest {
    private static final String TASK =
            "moorage: 1\nruntime: podman\nimage: %s\ncpus: 0.1\nmem: 32MiB\n".formatted(PodmanStore.IMAGE);

    private PodmanStore store;
    private PrivateCluster cluster;

    @BeforeEach
    void start() throws IOException {
        store = new PodmanStore();
        cluster = new PrivateCluster();
    }

    @AfterEach
    void stop() throws Exception {
        try {
            cluster.stop();
        } finally {
            store.close();
        }
    }

    @Test
    void shouldRunServicesAndJobsThroughARestartAndAnUpgrade() throws Exception {
        var web = definition("web", """
                kind: service
                command: mkdir /www; echo hello >/www/index.html; echo serving; httpd -f -p 8080 -h /www
                port: 8080
                health: {command: test -e /www/index.html}
                stopTimeout: 5s
                """);
        assertThatThrownBy(() -> moor("run", web))
                .hasMessageContaining("Cannot use runtime 'podman': no agent has it. Choose one of docker, process,");

        cluster.install("podman", "options=" + store.options());
        PrivateCluster.AWAIT.until(
                "the master knows the runtime", () -> moor("agents").contains("podman"));
        moor("run", web);
        var task = cluster.awaitHealthy("web").at("/app/tasks/0");
        assertThat(cluster.curl(
                        PrivateCluster.AGENT_IP + ":" + task.at("/ports/0").asInt()))
                .isEqualTo("hello");
        assertThat(moor("logs", "web")).contains("serving");
        assertThat(cluster.exec("web", "cat /www/index.html")).containsExactly("hello");
        assertThatThrownBy(() -> moor("plugin", "remove", "podman"))
                .hasMessageContaining("Tasks still use its runtime 'podman'");
        assertThatThrownBy(() -> moor(
                        "run", definition("team", "kind: service\ncommand: 'true'\nuser: '1900000001:1900000001'\n")))
                .hasMessageContaining("runtime 'podman' cannot confine the tasks of teams");

        moor("run", "--detach", definition("job", """
                kind: job
                command: cd $MESOS_SANDBOX; wget -qO- web.moorage:8080 >answer || (sleep 3; wget -qO- web.moorage:8080 >answer); mv answer job.report; until [ -e go ]; do sleep 0.1; done; exit 42
                """));
        assertThat(cluster.report("job")).containsExactly("hello");
        var sandbox = Path.of(cluster.run(List.of("find", cluster.home.toString(), "-name", "job.report")))
                .getParent();
        cluster.restart(() -> {
            Files.createFile(sandbox.resolve("go"));
            Await.until("the job has exited", () -> containers("{{.ExitCode}}").contains("42"));
            return true;
        });
        PrivateCluster.AWAIT.until(
                "the job's exit code is known", () -> moor("explain", "job"), text -> text.contains("code 42"));

        moor("plugin", "restart", "podman");
        assertThat(cluster.awaitHealthy("web").at("/app/tasks/0/id")).isEqualTo(task.path("id"));
        assertThat(cluster.exec("web", "echo again")).containsExactly("again");

        cluster.reset();
        Await.until("no container is left", () -> containers("{{.ID}}").isEmpty());
    }

    /** Podman must see the containers' network namespaces, which only the cluster's mount namespace has. */
    private String containers(String format) throws Exception {
        return cluster.run(List.of(("podman," + store.options() + ",ps,--all,--format=" + format).split(",", -1)));
    }

    private String definition(String id, String fields) throws IOException {
        return Files.writeString(cluster.home.resolve(id + ".yaml"), TASK + "id: " + id + "\n" + fields)
                .toString();
    }

    private String moor(String... arguments) throws Exception {
        return cluster.run(MoorProcess.command(List.of(), List.of(arguments)));
    }
}
