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
 * Runs the projects in {@code src/test/compose} both in Docker Compose and in Moorage, and compares what their
 * containers see. The team has a confined token and no grant.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("compose")
@Tag("buildah")
class ComposeComparisonTest {
    private static final Path PROJECTS = AuthorShell.ROOT.resolve("distribution/end-to-end/src/test/compose");
    private static final Path COMPOSE = AuthorShell.ROOT.resolve(".build/docker-compose/bin/docker-compose");
    private static final String CHECK = " sh -ec \"$(cat check)\"";

    private static BuildHost site;
    private static TestHost docker;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        site = new BuildHost(directory);
        docker = site.host;
        team = site.upWithTeam();
        docker.output("mkdir docker-projects; " + PROJECTS.resolve("image.sh"));
    }

    @AfterAll
    static void stop() throws Exception {
        site.stop();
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
        team.output("cp -a %s .; cd %s; if [ -f prepare ]; then bash -e prepare; fi; cp -a ../%2$s ../docker-projects"
                .formatted(PROJECTS.resolve(project), project));
        int rounds =
                Files.readString(PROJECTS.resolve(project + "/compose.yaml")).contains("ROUND") ? 2 : 1;
        var compose = "cd docker-projects/%s; %s ".formatted(project, COMPOSE);

        for (int round = 1; round <= rounds; round++) {
            var variable = "export ROUND=%d; ".formatted(round);
            var moor = variable + "cd %s; moor ".formatted(project);
            team.output(moor + "run --timeout 100 compose.yaml");
            docker.output(variable + compose + "up --detach --build");

            var expected = docker.output(variable + compose + "exec -T probe" + CHECK);
            assertThat(expected).isNotBlank();
            assertThat(team.output(moor + "exec %s --".formatted(probe(project)) + CHECK))
                    .isEqualTo(expected);
        }

        docker.output(compose + "down --volumes --timeout 0");
        team.output("moor rm --detach /%s/".formatted(project));
    }

    @Test
    void shouldSeparateNetworksByEveryNameAndAddress() {
        assertThat(team.output("COMPOSE_PROJECT_NAME=apart moor run --timeout 200 %s 2>&1"
                        .formatted(PROJECTS.resolve("networks/compose.yaml"))))
                .doesNotContain("can still");
        var virtual = inside("api", "awk \"/db.apart.moorage/ {print \\$1}\" /etc/hosts");
        var own = inside("db", "hostname -i");
        var hostPort = team.output("moor describe /apart/db | grep -m1 '^ *addresses' | grep -o '[0-9.]*:[0-9]*$'")
                .strip();

        assertThat(reached("api", "db", "vault", virtual, hostPort)).containsExactly("db", "vault", virtual, hostPort);
        assertThat(reached("probe", "api", "db", virtual, own, hostPort)).containsExactly("api");
        assertThat(reached("vault", "api", "db.apart.moorage", virtual, own, hostPort))
                .containsExactly("api");
        team.output("moor rm --detach /apart/");
    }

    private static List<String> reached(String service, String... hosts) {
        return inside(
                        service,
                        "for host in %s; do if timeout 4 wget -qO /dev/null $host/main.js 2>/dev/null; then echo $host; fi; done"
                                .formatted(String.join(" ", hosts)))
                .lines()
                .toList();
    }

    private static String inside(String service, String script) {
        return team.output("moor exec /apart/%s -- sh -c '%s'".formatted(service, script))
                .strip();
    }

    /** Runs as the operator, because a team needs a grant for a host name. */
    @Test
    void shouldRouteTraefiksHostAndRunWhatConvertPrints() throws IOException {
        site.start("proxy", "moor proxy");
        docker.output("""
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

        docker.await("curl -sS -H 'Host: routed.localhost' 127.0.0.1:8000", "page");
        assertThat(
                        docker.output(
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
