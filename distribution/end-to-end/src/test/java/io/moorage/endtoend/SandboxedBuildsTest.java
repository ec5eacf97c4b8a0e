package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** With the plugin {@code sandbox}, each builder runs only if the operator allows it, and its image runs confined. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
@Tag("isolation")
class SandboxedBuildsTest {
    private BuildHost site;

    @BeforeEach
    void createHost(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        site = new BuildHost(home);
        site.write("app/Dockerfile", BuildHost.BASE + "RUN echo built-$((1 + 1)) >/page\n");
    }

    @AfterEach
    void stop() throws Exception {
        site.stop();
    }

    @Test
    void shouldBuildWithBuildah() throws Exception {
        assertBuildsAndRunsConfined(site.upWithTeam());
    }

    @Test
    void shouldBuildWithDocker() throws Exception {
        site.up("");

        assertBuildsAndRunsConfined(site.host);
    }

    private void assertBuildsAndRunsConfined(TestHost user) {
        site.host.output("moor plugin install sandbox --data data");
        assertThat(user.run("moor batch run --build app -- true").output())
                .contains("cannot confine a builder", "allow-builds=true");

        site.host.output("moor plugin install sandbox --data data --set allow-builds=true");

        assertThat(user.output("moor batch run --build app -- sh -c 'cat /page; touch /new 2>&1 || true'"))
                .contains("built-2", "Read-only file system");
    }
}
