package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the projects in {@code src/test/compose} both in Docker Compose and on a {@link MultiHostCluster}, and compares what their
 * containers see. The team has a confined token, and the projects use no grant.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("compose")
class ComposeComparisonTest {
    private static final Path PROJECTS = AuthorShell.ROOT.resolve("distribution/end-to-end/src/test/compose");
    private static final Path COMPOSE = AuthorShell.ROOT.resolve(".build/docker-compose/bin/docker-compose");
    private static final String CHECK = " sh -ec \"$(cat check)\"";

    private static MultiHostCluster cluster;
    private static TestHost docker;
    private static HostDocker engine;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory, 1);
        cluster.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(MultiHostCluster.GATEWAY));
        cluster.addPolicy("image_users", "[\"*\"]");
        cluster.configure("--resources 'cpus:4;mem:4096;disk:65536'", "");
        cluster.start("--bundles " + directory.resolve("bundles"), "");
        cluster.agents()
                .forEach(agent -> agent.output("moor plugin install firewall; " + PROJECTS.resolve("image.sh")));
        docker = cluster.spareHosts().getFirst();
        engine = new HostDocker(docker);
        engine.awaitReady();
        docker.output(PROJECTS.resolve("image.sh").toString());
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            if (engine != null) {
                engine.stop();
            }
        } finally {
            cluster.stop();
        }
    }

    static List<String> projects() throws IOException {
        try (var entries = Files.list(PROJECTS)) {
            return entries.filter(Files::isDirectory)
                    .map(path -> path.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("projects")
    void shouldShowTheContainersWhatComposeShows(String project) throws IOException {
        var team = cluster.team();
        team.output("cp -a %s .; cd %s; if [ -f prepare ]; then bash -e prepare; fi; cp -a ../%2$s %s"
                .formatted(PROJECTS.resolve(project), project, docker.home()));
        int rounds =
                Files.readString(PROJECTS.resolve(project + "/compose.yaml")).contains("ROUND") ? 2 : 1;

        for (int round = 1; round <= rounds; round++) {
            var enter = "cd %s; export ROUND=%d; ".formatted(project, round);
            docker.output(enter + COMPOSE + " up --detach --build");
            team.output(enter + "moor run --timeout 200 compose.yaml");

            var expected = docker.output(enter + COMPOSE + " exec -T probe" + CHECK);
            assertThat(expected).isNotBlank();
            assertThat(team.output(enter + "moor exec %s --".formatted(probe(project)) + CHECK))
                    .isEqualTo(expected);
        }

        docker.output("cd %s; %s down --volumes --timeout 0".formatted(project, COMPOSE));
        team.output("moor rm --detach /%s/".formatted(project));
        cluster.assertCleanLogs();
    }

    @Test
    void shouldRouteTraefiksHostAndRunWhatConvertPrints() {
        var team = cluster.team();
        team.output("""
                mkdir -p routed/www; cd routed; echo page >www/index.html
                cat >compose.yaml <<'END'
                services:
                  web:
                    image: moorage-test/probe:1
                    command: httpd -f -p 81 -h /www
                    volumes: ['./www:/www:ro']
                    labels:
                      - traefik.http.routers.web.rule=Host(`routed.localhost`)
                      - traefik.http.services.web.loadbalancer.server.port=81
                END
                moor run --timeout 200 compose.yaml""");

        team.await("curl -sS -H 'Host: routed.localhost' %s:8000".formatted(MultiHostCluster.GATEWAY), "page");
        assertThat(
                        team.output(
                                "cd routed; moor convert compose.yaml >web.yaml; moor run web.yaml; moor run --check compose.yaml"))
                .contains("is unchanged", "No changes.");
    }

    /** In a pod, the container is a task of its own. */
    private static String probe(String project) {
        return project.equals("sidecar")
                ? "$(moor ps --tasks | grep -o 'sidecar[^ ]*probe[^ ]*')"
                : "/%s/probe".formatted(project);
    }
}
