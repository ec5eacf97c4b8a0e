package io.moorage.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two roles compete for the CPUs that an idle service has requested. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
class RevocableSharesScenarioTest {
    @Test
    void shouldGiveTheSecondRoleItsShareAndMoveNothingBack() throws Exception {
        try (var cluster = new LocalCluster()) {
            cluster.start(
                    "--runtime", "process",
                    "--resources", "cpus:2;mem:1024",
                    "--set", "reclaim.warm-up=2s",
                    "--fair-share-after", "20");
            cluster.services().create("{\"id\": \"web\", \"cpus\": 1.9, \"mem\": 64, \"cmd\": \"sleep 600\"}");
            cluster.services().awaitRunning("web", 1);
            submit(cluster, "a");
            cluster.await("the first role has all idle CPUs", () -> share(cluster, "a") == 0.9);

            submit(cluster, "b");
            cluster.await(
                    "the second role is blocked",
                    () -> shares(cluster, "b").at("/waiting/0/remedy").asText().equals("blocked"));
            assertThat(moor(cluster, "shares")).containsPattern("\na +90% +[45]\\d(\\.\\d)?%\nb +0% +[45]\\d");
            cluster.await(
                    "explain names the role in the way",
                    () -> moor(cluster, "explain", "job-b")
                            .replaceAll("\\s+", " ")
                            .contains("of framework 'batch' in role 'a' (1.8 cpus"));

            cluster.await("the shares are equal", () -> share(cluster, "a") == 0.45 && share(cluster, "b") == 0.45);
            var nextDelayEnds = Instant.now().plusSeconds(23);
            cluster.await("another delay has passed", () -> Instant.now().isAfter(nextDelayEnds));
            assertThat(evictions(cluster, "a")).isEqualTo(2);
            assertThat(evictions(cluster, "b")).isZero();
            assertThat(shares(cluster, "a").at("/waiting/0/remedy").asText()).isEqualTo("at-fair-share");
        }
    }

    @Test
    void shouldStartAGangBehindAStreamOfSmallTasks() throws Exception {
        try (var cluster = new LocalCluster()) {
            cluster.start("--runtime", "process", "--resources", "cpus:2;mem:1024");
            cluster.api().post("/moorage/v1/batch", """
                    {"id": "job-a", "role": "a", "array": 1000, "revocable": true, "cpus": 0.5, "mem": 32,
                     "command": "sleep $((MOORAGE_INDEX < 4 ? 3 + 3 * MOORAGE_INDEX : 12))"}""");
            cluster.await("the first role has all CPUs", () -> share(cluster, "a") == 1);

            cluster.api().post("/moorage/v1/batch", """
                    {"id": "job-b", "role": "b", "array": 2, "gang": true, "revocable": true, "cpus": 1, "mem": 32, "command": "sleep 600"}
                    """);
            cluster.await(
                    "resources are held",
                    () -> shares(cluster, "b").at("/waiting/0/remedy").asText().equals("holding"));

            cluster.await("the gang runs", () -> share(cluster, "b") == 1);
            assertThat(evictions(cluster, "a")).isZero();
        }
    }

    private static void submit(LocalCluster cluster, String role) throws IOException {
        cluster.api().post("/moorage/v1/batch", """
                {"id": "job-%s", "role": "%s", "array": 8, "revocable": true, "cpus": 0.45, "mem": 32, "command": "sleep 600"}
                """.formatted(role, role));
    }

    private static JsonNode shares(LocalCluster cluster, String role) {
        return cluster.api().get("/moorage/v1/shares?role=" + role);
    }

    private static double share(LocalCluster cluster, String role) {
        return shares(cluster, role).at("/roles/0/revocableShare").asDouble();
    }

    private static int evictions(LocalCluster cluster, String role) {
        return cluster.api()
                .get("/moorage/v1/batch/job-" + role)
                .path("evictions")
                .asInt();
    }

    private static String moor(LocalCluster cluster, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(arguments));
        command.addAll(List.of("--master", cluster.address()));
        var process = new MoorProcess(cluster.home(), arguments[0], command.toArray(String[]::new));
        assertThat(process.exitCode()).as(process::output).isZero();
        return process.output();
    }
}
