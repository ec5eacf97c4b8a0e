package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool of the provider {@code local} under {@code moor up}, with real agents. */
@Tag("full")
@Tag("scenarios")
class LocalProviderClusterTest {
    private static final String TASK = "76543";

    @Test
    void shouldKeepAMachineThroughACrashAndEndItWithMoorDown() throws IOException {
        try (var cluster = new LocalCluster().start("--runtime", "process")) {
            var agent = rent(cluster);
            var task = Processes.find(cluster.data(), TASK).orElseThrow();

            cluster.kill();
            cluster.startAgain();
            cluster.await(
                    "both agents are connected",
                    () -> cluster.api()
                            .get("/slaves")
                            .findValues("active")
                            .toString()
                            .equals("[true, true]"));
            assertThat(agents()).contains(agent);
            assertThat(Processes.find(cluster.data(), TASK)).contains(task);

            cluster.run("down");
            assertThat(agents()).doesNotContain(agent);
            assertThat(Processes.withArgument(TASK)).doesNotContain(task);
        }
    }

    @Test
    void shouldJoinWithATokenAndLeaveNothingWhenThePoolIsRemoved() throws IOException {
        try (var cluster = new LocalCluster()) {
            var secret = cluster.home().resolve("secret").toString();
            cluster.run("cluster", "init", "--cluster-secret", secret);
            cluster.start("--runtime", "process", "--cluster-secret", secret);
            cluster.run("token", "create", "operator", "--admin", "--save", "--secret", secret);
            var agent = rent(cluster);
            var task = Processes.find(cluster.data(), TASK).orElseThrow();

            cluster.run("rm", "burst");

            var machines = cluster.data().resolve("master/machines").toFile();
            Await.until("only the machine's record is left", () -> machines.list().length == 1);
            assertThat(agents()).doesNotContain(agent);
            assertThat(Processes.withArgument(TASK)).doesNotContain(task);
        }
    }

    @Test
    void shouldRequireAuthenticationOnMachinesIfTheMasterDoes() throws IOException {
        try (var cluster = new LocalCluster().start("--runtime", "process", "--authenticate")) {
            cluster.run("token", "create", "operator", "--admin", "--save");

            var agent = rent(cluster);
            assertThat(Processes.withArgument("--authenticate")).contains(agent);
        }
    }

    /** Runs a service that only the pool's machine can run, and returns that machine's agent. */
    private static ProcessHandle rent(LocalCluster cluster) throws IOException {
        var pool = Files.writeString(cluster.home().resolve("pool.json"), """
                {"kind": "pool", "id": "burst", "provider": "local", "min": 1, "max": 1, "attributes": {"rack": "12e4"},
                 "types": [{"name": "small", "resources": {"cpus": 1, "mem": 256}, "pricePerHour": 1}]}""");
        var service = Files.writeString(cluster.home().resolve("service.json"), """
                {"id": "/web", "cmd": "exec sleep %s", "cpus": 0.1, "mem": 32, "constraints": [["rack", "CLUSTER", "12e4"]]}""".formatted(TASK));
        cluster.run("run", pool.toString());
        cluster.run("run", service.toString());
        Await.until("the task runs", () -> Processes.find(cluster.data(), TASK).isPresent());
        var up = ProcessHandle.of(Long.parseLong(
                Files.readString(cluster.data().resolve("up.pid")).strip()));
        return agents().stream()
                .filter(agent -> agent.parent().equals(up))
                .findFirst()
                .orElseThrow();
    }

    private static List<ProcessHandle> agents() {
        return Processes.withArgument("--text-attribute=rack=12e4");
    }
}
