package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What a team's build can reach and use, and what happens when it is disturbed. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
@Tag("registry")
class BuildLimitsTest {
    private static final int UID = RoleUser.id(RoleUser.of(new Role("shop"))).orElseThrow();
    /** Of the password "s3:cret". */
    private static final String PASSWORD_BCRYPT = "$2b$04$YY83WpnxFfzVf17HcNtCE.tMenTZL6t47hQBPG5BlBkcAgT6.dZKm";

    private static final String RUN = "moor run job.yaml";

    private static BuildHost site;
    private static TestHost team;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        site = new BuildHost(home);
        team = site.upWithTeam();
    }

    @AfterAll
    static void stop() throws Exception {
        site.stop();
    }

    @Test
    void shouldConnectAsTheRolesUserAndNotToTheHostsLoopback() throws IOException {
        site.host.output("""
                mkdir www; echo served >www/index.html
                nft 'add table inet test; add chain inet test out {type filter hook output priority 0;}'
                nft 'add rule inet test out tcp dport 8099 meta skuid != {0, %d} reject'
                nft 'add rule inet test out tcp dport 8099 meta skuid 0 ip daddr %s reject'""".formatted(UID, site.host.address()));
        site.start("httpd", "busybox httpd -f -p 8099 -h www");
        site.host.await("curl -s 127.0.0.1:8099", "served");

        job("network", "", BuildHost.BASE + """
                USER 999
                RUN for host in %s 127.0.0.1 10.0.2.2; do echo $host=$(timeout 5 wget -qO- $host:8099 2>/dev/null).; done
                """.formatted(site.host.address()));

        assertThat(team.output(RUN)).contains(site.host.address() + "=served.", "127.0.0.1=.", "10.0.2.2=.");
    }

    @Test
    void shouldApplyArgumentsATargetAndADockerfileOutsideTheContext() throws IOException {
        site.write("Outside", BuildHost.BASE.replace("scratch", "scratch AS wanted") + """
                ARG TEXT
                COPY . /app
                RUN echo "text=$TEXT files=$(ls -A /app | grep -c moorage)"
                FROM wanted
                RUN false
                """);
        job("arguments", "dockerfile: ../Outside, target: wanted, args: {TEXT: '$(id) a=b; 1.10'}", "");

        assertThat(team.output(RUN)).contains("text=$(id) a=b; 1.10 files=0");
    }

    @Test
    void shouldKeepDeletionsAndRunTwoBuildsOfARoleAtOnce() throws IOException {
        site.start("meeting", "busybox httpd -vv -f -p 8097 -h .");
        var steps = BuildHost.BASE + """
                RUN mkdir -p /old/inner && touch /old/inner/file /gone
                RUN rm -r /old /gone && mkdir /old
                RUN --mount=type=cache,target=/cache --mount=type=bind,target=/source cp /source/name /name
                RUN echo arrived-$(cat /name); until wget -q %s:8097/both 2>/dev/null; do sleep 0.2; done
                """.formatted(site.host.address());
        site.write("app/Dockerfile", steps);
        for (var name : List.of("one", "two")) {
            site.host.output("cp -r app %1$s; echo %1$s >%1$s/name".formatted(name));
            site.start(
                    name,
                    "moor batch run --role shop --build %s -- sh -c 'echo ran=$(cat /name; ls -d /gone /old/* 2>/dev/null).'"
                            .formatted(name));
        }
        site.host.await("cat one.log two.log", "arrived-one", "arrived-two");

        site.write("both", "");

        site.host.await("cat one.log two.log", "ran=one.", "ran=two.");
    }

    @Test
    void shouldRepeatAStepOnlyIfTheFilesThatItMountsHaveChanged() throws IOException {
        var steps = BuildHost.BASE.replace("scratch", "scratch AS base") + """
                FROM base AS texts
                COPY text /copy
                FROM base
                run --mount=target=/cache,type=cache \\
                  # The type is bind by default.
                  --mount=source=lock,target=/lock echo "locked-$(cat /lock)"
                RUN --mount=from=texts,target=/texts cp /texts/copy /text
                """;
        site.write("app/Dockerfile", steps);
        var run =
                "echo %s >app/lock; echo %s >app/text; moor batch run --role shop --build app -- sh -c 'echo ran-$(cat /text)'";

        assertThat(team.output(run.formatted("a", "x"))).contains("locked-a", "ran-x");
        assertThat(team.output(run.formatted("a", "y"))).contains("ran-y").doesNotContain("locked-a");
        assertThat(team.output(run.formatted("b", "x"))).contains("locked-b", "ran-x");
    }

    @Test
    void shouldBuildNothingInADryRunAndShowNoChangeAfterTheBuild() throws IOException {
        job("dry", "", BuildHost.BASE + "RUN echo dry\n");

        assertThat(team.output("moor run --dry-run job.yaml"))
                .contains("Would build")
                .doesNotContain("STEP");
        assertThat(team.output(RUN)).contains("STEP");
        assertThat(team.output("moor run --dry-run job.yaml")).doesNotContain("Would build", "stored:");
    }

    @Test
    void shouldStopABuildAtItsLimitsAndBuildAgainAfterwards() throws IOException {
        job("slow", "timeout: 15s", BuildHost.BASE + "RUN sleep 4711\n");
        assertThat(team.run(RUN).output()).contains("Cannot build the image", "time limit");
        site.host.await("echo left=$(pgrep -u %d -c 'sleep|slirp4netns|buildah').".formatted(UID), "left=0.");

        job("large", "mem: 128MiB", BuildHost.BASE + "RUN head -c 1000m /dev/zero | tail\n");
        assertThat(team.run(RUN).output()).contains("Cannot build the image").contains("memory limit");

        job("next", "", BuildHost.BASE + "RUN echo next\n");
        team.output(RUN);
        assertThat(site.host.output(
                        "cat data/agent/builds/*-%d/storage/overlay-containers/*containers.json".formatted(UID)))
                .doesNotContain("id");
    }

    @Test
    void shouldReportAnImageThatExceedsTheStoresLimit() throws IOException {
        job("quota", "", BuildHost.BASE + "RUN head -c 70m /dev/urandom >/large\n");

        assertThat(team.run(RUN).output())
                .containsSubsequence("Cannot build the image", "cannot be stored", "64.0 MiB");
    }

    @Test
    void shouldUseBuildahForAnOperatorAndFinishAfterARestartOfTheAgent() throws Exception {
        site.start("gate", "busybox httpd -f -p 8098 -h .");
        job(
                "restart",
                "",
                BuildHost.BASE
                        + "RUN echo waiting-$((1 + 1)); until wget -q %s:8098/go 2>/dev/null; do sleep 0.2; done\n"
                                .formatted(site.host.address()));
        site.start("run", "sh -c '%s; echo exit=$?'".formatted(RUN));
        site.host.await("cat run.log", "waiting-2");

        site.restart();
        site.write("go", "");

        assertThat(site.host.await("cat run.log", "exit=")).contains("STEP 4", "exit=0");
    }

    @Test
    void shouldPullAPrivateBaseImageOnlyWithALogin() throws IOException {
        var registry = site.host.address() + ":5000";
        site.write("htpasswd", "user:" + PASSWORD_BCRYPT);
        site.write(
                "registry.yml",
                "{version: 0.1, storage: {inmemory: {}}, http: {addr: ':5000'}, auth: {htpasswd: {realm: test, path: htpasswd}}}");
        site.write("registries/test.conf", "[[registry]]\nlocation = '%s'\ninsecure = true\n".formatted(registry));
        site.start("registry", "docker-registry serve registry.yml");
        site.write("app/Dockerfile", BuildHost.BASE);
        site.host.await("curl -s 127.0.0.1:5000/v2/", "UNAUTHORIZED");
        site.host.output("""
                DOCKER_BUILDKIT=0 docker build -t 127.0.0.1:5000/base app
                docker login -u user -p s3:cret 127.0.0.1:5000
                docker push 127.0.0.1:5000/base""");
        team.output("sed s/127.0.0.1:5000/%s/ .docker/config.json | moor secret set registry".formatted(registry));
        var dockerfile = "FROM %s/base\nRUN echo based-$((1 + 1))\n".formatted(registry);

        job("private", "", dockerfile);
        assertThat(team.run(RUN).output()).contains("Cannot build the image", "authentication required");

        job("private", "login: registry", dockerfile);
        assertThat(team.output(RUN)).contains("based-2");
    }

    private static void job(String id, String fields, String dockerfile) throws IOException {
        site.write("app/Dockerfile", dockerfile);
        site.write(
                "job.yaml",
                "{moorage: 1, kind: job, id: %s, command: 'true', build: {context: app, %s}}".formatted(id, fields));
    }
}
