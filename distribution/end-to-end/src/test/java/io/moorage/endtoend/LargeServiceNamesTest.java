package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services with more instances than an agent's sample, on a real master and agent in a network namespace. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("hosts")
class LargeServiceNamesTest {
    @SuppressWarnings("InlineFormatString") // A definition is easier to read on its own.
    private static final String SERVER = """
            {"id": "/%s", "instances": 6, "cpus": 0.01, "mem": 16,
             "cmd": "exec busybox nc -ll -p $PORT0 -e echo $PORT0",
             "portDefinitions": [{"port": 0, "labels": {"VIP_0": "any:7000"}}]}""";

    /** It connects to each service that a file in its sandbox asks for. */
    private static final String CLIENT = """
            {"moorage": 1, "kind": "service", "id": "client", "cpus": 0.1,
             "files": {"peers": {"text": "{{range /listed}}{{.port}}\\n{{end}}"}},
             "command": "while sleep 0.1; do for s in used unused; do \
            [ -e $s ] && busybox nc $s.moorage 7000 </dev/null >>$s; done; done"}""";

    @Test
    void shouldFollowOnlyUsedServicesThroughAnAgentRestartAndAMasterOutage() throws Exception {
        try (var hosts = new CabledHosts();
                var cluster = new LocalCluster("marathon-like").inside(hosts.on("master"))) {
            // given
            cluster.startMasterAndAgent("--runtime", "process", "--resources", "cpus:4;mem:4096");
            for (var id : List.of("used", "unused", "listed")) {
                cluster.services().create(SERVER.formatted(id));
                cluster.services().awaitRunning("/" + id, 6);
            }
            cluster.api().put("/moorage/v1/workloads/service", CLIENT);
            var sandbox = cluster.sandbox(
                    cluster.services().awaitRunning("/client", 1).first());
            awaitInstances(cluster, sandbox.resolve("peers"), 6);
            cluster.await(
                    "only the file's service is whole", () -> routed(cluster).equals(List.of(4L, 4L, 6L)));

            // when a task connects, then it reaches all instances
            var used = Files.createFile(sandbox.resolve("used"));
            awaitInstances(cluster, used, 6);

            // when the agent restarts, then it still follows both services
            cluster.agent().killHard();
            cluster.agent().startAgain();
            for (var id : List.of("used", "listed")) {
                cluster.api().put("/v2/apps/%s?force=true".formatted(id), "{\"instances\": 7}");
            }
            awaitInstances(cluster, used, 7);
            awaitInstances(cluster, sandbox.resolve("peers"), 7);
            assertThat(routed(cluster)).containsExactly(4L, 7L, 7L);

            // when the first connection comes without a master, then the sample serves it until one returns
            cluster.master().killHard();
            var unused = Files.createFile(sandbox.resolve("unused"));
            awaitInstances(cluster, unused, 4);
            cluster.master().startAgain();
            awaitInstances(cluster, unused, 6);
        }
    }

    private static void awaitInstances(LocalCluster cluster, Path file, int count) {
        cluster.await(
                "%s has %d instances".formatted(file, count),
                () -> Set.copyOf(Files.readAllLines(file)).size() == count);
    }

    /** Returns how many instances the forwarder has of each service, fewest first. */
    private static List<Long> routed(LocalCluster cluster) throws IOException {
        return Files.readAllLines(cluster.agentData().resolve("names/table")).stream()
                .filter(line -> line.matches("route \\S+:7000( .*)?"))
                .map(line -> line.chars().filter(c -> c == ' ').count() - 1)
                .sorted()
                .toList();
    }
}
