package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.Await;
import io.moorage.testing.StockImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A team without grants sends images of its laptop's Docker to a {@link MultiHostCluster}. The laptop uses the engine of node1, and
 * the tasks run on node2. Each test continues from the previous one.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("nginx")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalImagesTest {
    private static final String WEB = """
            kind: service
            id: shop/web
            image: {local: 'web:dev'}
            port: 80
            health: {command: 'wget -O- 127.0.0.1'}
            """;

    private static MultiHostCluster cluster;
    private static TestHost laptop;
    private static TestHost node2;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.addPolicy("protect_services", "{}");
        cluster.addPolicy("image_users", "[\"*\"]");
        cluster.start("--bundles " + directory.resolve("bundles"), "");
        cluster.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        node2 = cluster.agents().get(1);
        laptop = cluster.team()
                .with(
                        "DOCKER_HOST",
                        cluster.agents().getFirst().output("echo $DOCKER_HOST").strip());
        laptop.output(StockImages.nginx("nginx:test"));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Order(1)
    void shouldRunChangeAndRollBackAServiceAndStoreItsBaseOnce() throws IOException {
        build("first");
        assertThat(laptop.output(run(laptop, WEB) + " --dry-run; moor bundles")).contains("No bundles");
        laptop.output(run(laptop, WEB));
        assertThat(page()).isEqualTo("first");
        assertThat(laptop.output(run(laptop, WEB))).doesNotContain("Exporting");
        long stored = storedBytes();

        build("second");
        laptop.output(run(laptop, WEB));

        assertThat(page()).isEqualTo("second");
        assertThat(storedBytes() - stored).isLessThan(stored / 10);
        assertThat(laptop.output("moor diff shop/web"))
                .containsPattern("\"stored:sha256:\\w{12}\" -> \"stored:sha256:\\w{12}\"");
        assertThat(laptop.output("moor describe shop/web")).containsPattern("stored:sha256:\\w{12}\\b");
        assertThat(laptop.output("moor bundles")).containsPattern("(?s)(stored:sha256:\\w{64} +shop [^\n]* yes.*){2}");
        assertThat(node2.output("docker images --format '{{.Repository}}'").lines())
                .doesNotContain("web");

        node2.output("docker rmi $(docker images -q) || true");
        laptop.output("moor rollback shop/web");
        assertThat(page()).isEqualTo("first");
    }

    @Test
    @Order(2)
    void shouldKeepTheImageFromAnotherTeam() throws IOException {
        var blue = cluster.tenant("blue");
        var name =
                laptop.output("moor bundles | grep -o 'stored:[^ ]*' | head -1").strip();
        var id = node2.output("docker images -q | head -1").strip();
        var command = "moor batch run --cpus 0.1 --constraint hostname:IS:node2 --image %s -- true";

        assertThat(blue.run(command.formatted(name)).output()).contains("Role 'blue' has no such image");
        assertThat(blue.output("moor ps")).doesNotContain("run-");
        assertThat(blue.run(command.formatted(id)).output()).contains("cannot be named by Docker's ID");
        assertThat(blue.output("moor bundles")).contains("No bundles");
    }

    @Test
    @Order(3)
    void shouldRunPodsWorkflowsAndCommandsWithTheImagesUsersAndFiles() throws IOException {
        laptop.output(run(laptop, """
                kind: service
                id: shop/pod
                image: {local: 'web:dev'}
                containers:
                  nginx: {port: 80, health: {path: /}}
                  side: {image: {local: 'web:dev'}, user: nginx, command: 'exec sleep 3600'}
                """));
        laptop.output(run(laptop, """
                kind: job
                id: shop-seeded
                image: {local: 'web:dev'}
                volumes: {/usr/share/nginx/html: {name: pages, size: 32MiB}}
                command: grep second /usr/share/nginx/html/index.html
                """));
        awaitSuccess("shop-seeded");
        laptop.output(run(laptop, """
                kind: workflow
                id: shop-steps
                steps:
                  one: {image: {local: 'web:dev', options: [shm-size=32m]}, command: 'grep second /usr/share/nginx/html/index.html'}
                """));
        awaitSuccess("shop-steps");

        assertThat(
                        laptop.output(
                                "moor batch run --cpus 0.1 --constraint hostname:IS:node2 --local-image web:dev --image-user -- sh -c 'id; wget -O- pod.shop.moorage'"))
                .contains("uid=0", "second");
    }

    @Test
    @Order(4)
    void shouldExplainImagesThatCannotRun() throws IOException {
        laptop.output("""
                tar -cf layer.tar workload.yaml
                echo '{"os": "linux", "architecture": "s390x", "rootfs": {"type": "layers", "diff_ids": ["sha256:'$(sha256sum <layer.tar | cut -c-64)'"]}}' >config.json
                echo '[{"Config": "config.json", "RepoTags": ["foreign:latest"], "Layers": ["layer.tar"]}]' >manifest.json
                tar -c layer.tar config.json manifest.json | docker load
                """);

        assertThat(laptop.run("moor batch run --cpus 0.1 --local-image foreign -- true")
                        .output())
                .contains("is built for linux/s390x, and the master is", "and this agent is");
        assertThat(laptop.run("moor batch run --local-image absent -- true").output())
                .contains("Cannot upload the image 'absent'", "No such image");
        assertThat(laptop.run(run(laptop, "kind: job\nid: shop-bad\nimage: {local: a, name: b}\n"))
                        .output())
                .contains("Cannot be combined with 'name'");
        assertThat(laptop.run(run(laptop, "kind: job\nid: shop-bad\nimage: 'stored:sha256:0123456789ab'\n"))
                        .output())
                .contains("all 64 digits");
    }

    private static void build(String page) {
        laptop.output("""
                mkdir -p app; echo %s >app/index.html
                printf 'FROM nginx:test\\nCOPY index.html /usr/share/nginx/html/\\n' >app/Dockerfile
                DOCKER_BUILDKIT=0 docker build -q -t web:dev app
                """.formatted(page));
    }

    private static void awaitSuccess(String id) {
        Await.until(
                id + " succeeds",
                () -> new ObjectMapper().readTree(laptop.output("moor batch status %s -o json".formatted(id))),
                job -> job.path("state").asText().equals("succeeded"));
    }

    private static String page() {
        return laptop.output("moor exec shop/web -- wget -qO- 127.0.0.1").strip();
    }

    private static long storedBytes() throws IOException {
        return new ObjectMapper()
                .readTree(laptop.output("moor bundles -o json"))
                .at("/roles/0/bytes")
                .asLong();
    }

    private static String run(TestHost host, String definition) throws IOException {
        return "moor run "
                + Files.writeString(
                        host.home().resolve("workload.yaml"),
                        "moorage: 1\nconstraints: [[hostname, IS, node2]]\n" + definition);
    }
}
