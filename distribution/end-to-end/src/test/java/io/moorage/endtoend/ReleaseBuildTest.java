package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The master builds the image of a team's release once, with TLS. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
class ReleaseBuildTest {
    private static final String DOCKERFILE = BuildHost.BASE + "CMD [\"sleep\", \"1000\"]\n";

    private BuildHost site;

    @BeforeEach
    void createHost(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        site = new BuildHost(home);
    }

    @AfterEach
    void stop() throws Exception {
        site.stop();
    }

    @Test
    void shouldBuildOnceForTwoPartsAndKeepThemWhenABuildFails() throws Exception {
        var team = site.upWithTeam();
        site.write("app/Dockerfile", DOCKERFILE + "RUN echo built >/page\n");
        team.output("""
                mkdir deploy
                for id in web worker; do echo "{moorage: 1, kind: service, id: $id, build: ../app}" >deploy/$id.yaml; done
                moor run deploy --source shop
                """);

        assertThat(team.output("moor exec worker -- cat /page")).isEqualTo("built\n");
        assertThat(team.output("moor run deploy --source shop")).contains("unchanged");
        assertThat(site.host
                        .output("find data/agent/work -name 'build*' -path '*/executors/*' -prune")
                        .lines())
                .hasSize(1);
        assertThat(site.host.output("grep built-image data/master/audit.log"))
                .contains("\"who\":\"shop\"", "\"status\":200");

        site.write("app/Dockerfile", DOCKERFILE + "RUN exit 3\n");
        var failed = team.run("moor run deploy --source shop");

        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.output()).containsSubsequence("Cannot build the image of 'web'.", "RUN exit 3");
        assertThat(team.output("moor exec web -- cat /page")).isEqualTo("built\n");
    }
}
