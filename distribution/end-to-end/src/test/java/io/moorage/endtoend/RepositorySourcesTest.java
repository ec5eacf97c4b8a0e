package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A team's repositories in a real Gitea, on one host: the ways to reach them, and what their content cannot do. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("gitea")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RepositorySourcesTest {
    private static final String SERVICE = """
            {moorage: 1, kind: service, id: %s, command: exec sleep 9000, stopTimeout: 1s, update: {warmup: 0s, healthyFor: 0s}, %s}
            """;

    private LocalCluster cluster;
    private Gitea gitea;
    private TestHost team;

    @BeforeAll
    void start() throws IOException {
        cluster = new LocalCluster().start("--runtime", "process", "--resources", "cpus:16;mem:16384;disk:8192");
        TestHost.install(cluster.home());
        var owner = TestHost.clientOf(cluster, "team").with("MOOR_MASTER", cluster.url());
        team = owner.with(
                "MOOR_TOKEN",
                owner.output("moor token create developer --role shop 2>/dev/null")
                        .strip());
        gitea = new Gitea(TestHost.clientOf(cluster, "gitea"), Ports.free(), Ports.free(), "loopback", "");
        team.output("echo %s | moor secret set git-token; moor secret set git-ca <%s"
                .formatted(gitea.token(Gitea.OWNER), gitea.certificate()));
    }

    @AfterAll
    void stop() throws IOException {
        if (gitea != null) {
            gitea.close();
        }
        cluster.close();
    }

    @Test
    void shouldPollOverSshAndFollowAForcedPushWithASubmodule() throws IOException {
        team.output("ssh-keygen -q -t ed25519 -N '' -f key; moor secret set git-key <key");
        gitea.call(Gitea.OWNER, "POST", "user/keys", Map.of("title", "key", "key", team.output("cat key.pub")));
        gitea.create("library").write("name", "of the submodule\n").commitAndPush("main", "Add a name");
        var clone = gitea.create("plain")
                .write("deploy/web.yaml", SERVICE.formatted("plain", "workdir: ../src"))
                .write("src/version", "first\n")
                .write("other/unused", "");
        clone.run("git submodule -q add ../library.git src/library");
        var first = clone.commitAndPush("main", "Start");

        var report = run("plain", """
                url: %s/shop/plain.git
                sshKey: {secret: git-key}
                knownHosts: "%s"
                include: [src]
                poll: 5s
                """.formatted(gitea.sshUrl(), gitea.knownHosts()));

        report.await("main", first, "SUCCEEDED");
        assertThat(exec("plain-staging", "cat version library/name")).contains("first", "of the submodule");

        report.await("main", clone.write("src/version", "dropped\n").commitAndPush("main", "Go on"), "SUCCEEDED");
        clone.run("git reset -q --hard " + first);
        report.await("main", clone.write("src/version", "forced\n").commitAndPush("main", "Redo"), "SUCCEEDED");
        assertThat(exec("plain-staging", "cat version")).contains("forced");

        clone.run("git reset -q --hard " + first);
        clone.push("main");
        report.await("main", first, "SUCCEEDED");
        assertThat(exec("plain-staging", "cat version")).contains("first");
    }

    @Test
    void shouldDeployOnlyTheNewestCommitOnGiteasFormEncodedWebhook() throws IOException {
        var clone = gitea.create("form").write("deploy/web.yaml", SERVICE.formatted("form", "workdir: ."));
        var first = clone.commitAndPush("main", "Start");
        team.output("echo by-hand | moor secret set webhook/repository/form");
        var report = run("form", https("form") + "poll: 1h\n");
        report.await("main", first, "SUCCEEDED");
        var skipped = clone.write("deploy/version", "skipped").commitAndPush("main", "Without a webhook");
        var hook = Map.of(
                "url",
                cluster.url() + "/moorage/v1/hooks/repository/form",
                "content_type",
                "form",
                "secret",
                "by-hand");
        gitea.call(
                Gitea.OWNER,
                "POST",
                Gitea.repository("form") + "/hooks",
                Map.of("type", "gitea", "active", true, "config", hook, "branch_filter", "other"));

        var newest = clone.write("deploy/version", "newest").commitAndPush("main", "100% a+b & ü");
        clone.push("other");

        report.await("main", newest, "SUCCEEDED");
        assertThat(report.releases("staging")).hasSize(2);
        assertThat(gitea.statuses("form", skipped)).isEmpty();
    }

    @Test
    void shouldKeepBranchNamesMessagesAndAuthorsText() throws IOException {
        team.output("mkdir -m 777 marks");
        var command = "touch${IFS}" + team.home().resolve("marks/ran");
        var branch = "a'\"$(%1$s)`%1$s`;<b>&ü#%%2F${var.X}".formatted(command);
        var message = "--help \"' $(%1$s) `%1$s` ${var.X} {{x}} %%s \\ <script>\n\nkind: job".formatted(command);
        var clone = gitea.create("text").write("deploy/web.yaml", SERVICE.formatted("text", "workdir: ."));
        clone.run("git config user.name '$(%s) ${var.X} \"'".formatted(command));
        var first = clone.commitAndPush("main", message);
        var report = run("text", https("text") + "previews: {routes: '*.text.test'}\n");
        report.await("main", first, "SUCCEEDED");

        var commit = clone.commitAndPush(branch, message);
        int number = gitea.openPull(
                Gitea.OWNER, "text", branch, message.lines().findFirst().orElseThrow());
        team.output("moor repository sync text");

        report.await("#" + number, commit, "SUCCEEDED");
        Outages.AWAIT_LONG.until(
                "the commit has its status",
                () -> gitea.statuses("text", commit).stream()
                        .anyMatch(status -> status.state().equals("success")));
        assertThat(team.home().resolve("marks")).isEmptyDirectory();
    }

    @Test
    void shouldKeepAPreviewsCodeFromOtherRolesAndTheirSecrets() throws IOException {
        team.output("echo hunter2 | moor secret set password");
        var clone = gitea.create("own").write("deploy/web.yaml", SERVICE.formatted("own", "workdir: ."));
        var first = clone.commitAndPush("main", "Start");
        var report = run("own", https("own") + "previews: {routes: '*.own.test'}\n");
        report.await("main", first, "SUCCEEDED");
        var withToken = clone.write(
                        "deploy/web.yaml", SERVICE.formatted("own", "token: write, role: shop/env.own.staging"))
                .commitAndPush("change", "Take a token and the role of staging");
        int number = gitea.openPull(Gitea.OWNER, "own", "change", "Change");
        var preview = "own-pr-" + number;
        team.output("moor repository sync own");
        report.await("#" + number, withToken, "SUCCEEDED");

        assertThat(report.get("workloads/service/" + preview).path("role").asText())
                .isEqualTo("shop/env.own.pr-" + number);
        assertThat(exec(preview, "$MOORAGE_CLI ps")).contains(preview).doesNotContain("own-staging", "own-git");
        assertThat(exec(preview, "! $MOORAGE_CLI repository sync own && ! $MOORAGE_CLI rm own-staging; echo $?; env"))
                .containsPattern("(?m)^0$")
                .doesNotContain(gitea.token(Gitea.OWNER));

        clone.write("deploy/web.yaml", SERVICE.formatted("own", "role: shop/billing"));
        var otherRole = clone.commitAndPush("change", "Take another role of the team");
        team.output("moor repository sync own");
        assertThat(report.await("#" + number, otherRole, "FAILED")
                        .path("message")
                        .asText())
                .contains("shop/billing");

        clone.write(
                "deploy/web.yaml", SERVICE.formatted("own", "env: {A: {secret: password}, B: {secret: git-token}}"));
        clone.commitAndPush("change", "Take the secrets of production");
        team.output("moor repository sync own");
        Outages.AWAIT.until(
                "the preview waits for secrets of its own",
                () -> report.get("secrets").path("waiting").findValuesAsText("role"),
                Collections.nCopies(2, "shop/env.own.pr-" + number)::equals);
    }

    private String https(String name) {
        return "url: %s/shop/%s.git\ntoken: {secret: git-token}\nca: {secret: git-ca}\n".formatted(gitea.url(), name);
    }

    private RepositoryReport run(String id, String fields) throws IOException {
        Files.writeString(
                team.home().resolve(id + ".yaml"),
                "moorage: 1\nkind: repository\nid: %s\npath: deploy\nbranches: {main: {env: staging}}\n%s"
                        .formatted(id, fields));
        team.output("moor run %s.yaml".formatted(id));
        return new RepositoryReport(team, id);
    }

    private String exec(String service, String script) {
        return team.with("SCRIPT", script).output("moor exec %s -- sh -c \"$SCRIPT\"".formatted(service));
    }
}
