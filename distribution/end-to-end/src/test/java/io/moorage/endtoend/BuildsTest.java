package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A folder with a Dockerfile runs, with each builder. {@link BuildLimitsTest} has the rarer cases. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
class BuildsTest {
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
    void shouldBuildATeamsServiceWithBuildahAndKeepItWhenABuildFails() throws Exception {
        var team = site.upWithTeam();
        var dockerfile = BuildHost.BASE + """
                RUN echo host-user $(head -1 /proc/self/uid_map) && mkdir /owned && chown 999 /owned
                RUN --mount=type=secret,id=key cat /run/secrets/key
                COPY page /page
                CMD ["sleep", "1000"]
                """;
        site.write("app/Dockerfile", dockerfile);
        site.write("app/page", "first");
        site.write("web.yaml", "{moorage: 1, kind: service, id: web, build: {context: app, secrets: {key: token}}}");

        assertThat(team.output("printf swordfish | moor secret set token; moor run web.yaml"))
                .contains(
                        "host-user 0 "
                                + RoleUser.id(RoleUser.of(new Role("shop"))).orElseThrow(),
                        "***")
                .doesNotContain("swordfish");
        assertThat(site.host
                        .run("grep -rl swordfish data/agent/builds data/agent/work")
                        .output())
                .isEmpty();

        var listLayers = "ls data/agent/builds/*/exported/*";
        var exported = site.host.output(listLayers).lines().toList();
        site.write("app/page", "second");
        assertThat(team.output("moor run web.yaml")).contains("Using cache").doesNotContain("host-user 0");
        assertThat(site.host.output(listLayers).lines()).containsAll(exported).hasSizeGreaterThan(exported.size());

        site.write("app/Dockerfile", dockerfile + "RUN echo broken-$((1 + 1)); exit 3\n");
        var failed = team.run("moor run web.yaml");
        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.output())
                .containsSubsequence("Cannot build the image of", "broken-2", "STEP \"RUN echo broken");
        assertThat(team.output("moor exec web -- sh -c 'cat /page; stat -c \" %u\" /owned'"))
                .isEqualTo("second 999\n");
        assertThat(site.host.run("moor doctor").output()).containsPattern("ok +build +a trial build");
        assertThat(site.host.output("cat moor.log")).doesNotContain("Cannot load the firewall rules");
    }

    @Test
    void shouldBuildWithDockerWithoutTeamsAndOnlyOnceForAFolder() throws Exception {
        site.up("");
        site.write("app/Dockerfile", BuildHost.BASE + "COPY . /app\n");
        site.write("app/.dockerignore", "private\n");
        site.write("app/private", "not sent");

        assertThat(site.host.output("moor batch run --build app -- ls /app"))
                .contains("Successfully built", "busybox\n")
                .doesNotContain("private");

        assertThat(site.host.output(
                        "cp -r app copy; echo changed >copy/private; moor batch run --build copy -- ls /app"))
                .isEqualTo("Dockerfile\nbusybox\n");
    }
}
