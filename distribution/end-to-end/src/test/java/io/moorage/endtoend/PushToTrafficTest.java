package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One file takes a team's pushes and pull requests from a real Gitea to traffic. The leader is killed during each. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("gitea")
class PushToTrafficTest {
    private static final String CODE = """
            import http.server, itertools, os

            VERSION = open("VERSION").read()
            numbers = itertools.count(1)

            class Page(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    fails = VERSION == "flaky" and self.path != "/health" and next(numbers) % 10 == 0
                    self.send_response(500 if fails else 200)
                    self.end_headers()
                    self.wfile.write(f"[{VERSION}]".encode())

            http.server.ThreadingHTTPServer(("", int(os.environ["PORT"])), Page).serve_forever()
            """;

    private static final String STAGING = "moorage/shop/staging";
    private static final String PREVIEW = "moorage/shop/preview";

    private MultiHostCluster cluster;
    private TestHost team;
    private RepositoryReport report;
    private Gitea gitea;
    private TaskBarriers barriers;
    private GitClone clone;

    @Test
    void shouldLoseAndRepeatNothingAcrossFailovers(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        cluster = new MultiHostCluster(directory);
        try {
            start();
            deployPushes();
            previewAPullRequest();
            holdAForkUntilItIsApproved();

            var load = startLoad();
            try {
                keepTheReleaseAfterBrokenCommits();
                assertThat(load.output().lines().filter(line -> line.matches(".* \\d{3}")))
                        .containsOnly("[second] 200");
                rollBackAFlakyCommit();
            } finally {
                load.killHard();
            }

            assertThat(String.join("\n", cluster.logs().values())).doesNotContain(gitea.token(Gitea.OWNER));
        } finally {
            // This also ends the servers beside the proxy.
            cluster.stop();
        }
    }

    private void start() throws IOException {
        cluster.addPolicy("protect_services", "{\"ingress_addresses\": [\"%s\"]}".formatted(GATEWAY));
        cluster.start(
                "--public-url https://"
                        + MultiHostCluster.endpoint(cluster.masters().getLast()),
                "");
        team = cluster.team();
        report = new RepositoryReport(team, "shop");
        var authority = cluster.operator().output("cat authority.pem");
        gitea = new Gitea(cluster.client("gitea"), 3000, 3022, GATEWAY + "/24", authority);
        barriers = new TaskBarriers(cluster.client("barriers"), 3080);
        clone = gitea.create("shop")
                .write("ci.yaml", """
            moorage: 1
            kind: job
            id: shop-ci
            workdir: deploy/src
            command: |
              %s
              python3 -m py_compile shop.py
            """.formatted(barriers.command("test-$(cat VERSION)")))
                .write("deploy/shop.yaml", """
            - moorage: 1
              kind: job
              id: shop-migrate
              workdir: src
              command: |
                %s
            - moorage: 1
              kind: service
              id: shop/db
              command: exec sleep 9000
              volumes: {data: {name: orders, size: 8MiB}}
              env: {PASSWORD: {secret: db-password, generate: true}}
              stopTimeout: 1s
            - moorage: 1
              kind: service
              id: shop/web
              workdir: src
              command: exec python3 shop.py
              after: [shop-migrate, shop/db]
              port: 8080
              health: /health
              routes: [shop.test]
              stopTimeout: 1s
            """.formatted(barriers.command("release-$(cat VERSION)")))
                .write("deploy/src/shop.py", CODE);
        team.output("echo %s | moor secret set git-token; moor secret set git-ca <%s"
                .formatted(gitea.token(Gitea.OWNER), gitea.certificate()));
        Files.writeString(team.home().resolve("shop.yaml"), """
            moorage: 1
            kind: repository
            id: shop
            url: %s/shop/shop.git
            token: {secret: git-token}
            ca: {secret: git-ca}
            path: deploy
            test: ci.yaml
            branches: {main: {env: staging}}
            previews: {routes: "*.preview.test", expire: 3d}
            """.formatted(gitea.url()));
    }

    private void deployPushes() throws IOException {
        var first = push(clone, "main", "first");
        team.output("moor run shop.yaml");
        report.await("main", first, "SUCCEEDED");
        team.await(page("staging.shop.test"), "[first]");
        assertRanOnce("first", first, STAGING, "success");

        barriers.hold("test-second");
        barriers.hold("release-second");
        var second = push(clone, "main", "second");
        killTheLeaderAt("test-second");
        killTheLeaderAt("release-second");

        report.await("main", second, "SUCCEEDED");
        assertThat(team.output(page("staging.shop.test"))).isEqualTo("[second]");
        assertRanOnce("second", second, STAGING, "success");
        assertThat(report.releases("staging")).containsExactly("SUCCEEDED", "SUCCEEDED");
        assertThat(gitea.call(Gitea.OWNER, "GET", Gitea.repository("shop") + "/hooks", Map.of()))
                .hasSize(1);
        assertThat(report.get("workloads/repository/shop?view=actions").findValuesAsText("author"))
                .contains("webhook");
    }

    private void previewAPullRequest() throws IOException {
        barriers.hold("release-feature");
        var commit = push(clone, "feature", "feature");
        int number = gitea.openPull(Gitea.OWNER, "shop", "feature", "Add a feature");
        var host = "shop-pr-%d.preview.test".formatted(number);
        killTheLeaderAt("release-feature");

        report.await("#" + number, commit, "SUCCEEDED");
        assertThat(team.output(page(host))).isEqualTo("[feature]");
        assertThat(team.output(page("staging.shop.test"))).isEqualTo("[second]");
        assertThat(assertRanOnce("feature", commit, PREVIEW, "success").url()).contains(host);
        assertThat(report.releases("pr-" + number)).containsExactly("SUCCEEDED");
        assertThat(leftoversOf(number)).contains("shop/web-pr-" + number, "orders", "db-password");

        gitea.closePull("shop", number);
        killTheLeader();

        awaitRemoval(number);
        team.await(page(host) + " -w ' %{http_code}'", " 404");
    }

    private void holdAForkUntilItIsApproved() throws IOException {
        var fork = gitea.fork("shop");
        var commit = push(fork, "idea", "fork");
        int number = gitea.openPull(Gitea.STRANGER, "shop", "idea", "An idea");
        report.await("#" + number, commit, "APPROVAL");
        killTheLeader();
        report.await("#" + number, commit, "APPROVAL");
        assertThat(barriers.count("test-fork") + barriers.count("release-fork")).isZero();
        assertThat(leftoversOf(number)).isEmpty();

        team.output("moor repository approve shop --pull %d --commit %s".formatted(number, commit));

        report.await("#" + number, commit, "SUCCEEDED");
        assertRanOnce("fork", commit, PREVIEW, "success");
        report.await("#" + number, push(fork, "idea", "unapproved"), "APPROVAL");
        gitea.closePull("shop", number);
        awaitRemoval(number);
        assertThat(barriers.count("test-unapproved") + barriers.count("release-unapproved"))
                .isZero();
    }

    private void keepTheReleaseAfterBrokenCommits() throws IOException {
        barriers.hold("test-untested");
        var untested = push(clone.write("deploy/src/shop.py", "def"), "main", "untested");
        killTheLeaderAt("test-untested");

        report.await("main", untested, "FAILED");
        assertThat(awaitOneResult(untested, STAGING, "failure").description()).contains("shop-ci");
        assertThat(barriers.count("test-untested")).isOne();
        assertThat(barriers.count("release-untested")).isZero();

        clone.write("deploy/src/shop.py", CODE)
                .write("deploy/bad.yaml", "{moorage: 1, kind: service, id: bad, colour: red}");
        var invalid = push(clone, "main", "invalid");

        report.await("main", invalid, "FAILED");
        assertThat(awaitOneResult(invalid, STAGING, "failure").description()).contains("colour");
        assertThat(team.output("moor describe repository:shop")).contains("colour");
        assertThat(report.releases("staging")).containsExactly("FAILED", "SUCCEEDED", "SUCCEEDED");
        clone.run("rm deploy/bad.yaml");
    }

    private void rollBackAFlakyCommit() throws IOException {
        var flaky = push(clone, "main", "flaky");
        team.await("grep -m1 flaky load.log", "[flaky]");
        killTheLeader();

        assertThat(report.await("main", flaky, "FAILED").path("message").asText())
                .contains("Rolled back", "5xx");
        assertThat(assertRanOnce("flaky", flaky, STAGING, "failure").description())
                .contains("Rolled back", "%");
        assertThat(team.output(page("staging.shop.test") + "'[1-20]'")).isEqualTo("[second]".repeat(20));
        assertThat(report.releases("staging")).containsExactly("ROLLED_BACK", "FAILED", "SUCCEEDED", "SUCCEEDED");
    }

    private MoorProcess startLoad() throws IOException {
        Files.writeString(
                team.home().resolve("load.sh"),
                "while :; do %s'[1-1000]' --rate 40/s -N -w ' %%{http_code}\\n'; done"
                        .formatted(page("staging.shop.test")));
        return team.start("load", "sh load.sh");
    }

    private static String push(GitClone from, String branch, String version) throws IOException {
        return from.write("deploy/src/VERSION", version).commitAndPush(branch, "Change to " + version);
    }

    private static String page(String host) {
        return "curl -sS -H 'Host: %s' %s:8000/".formatted(host, GATEWAY);
    }

    private Gitea.Status assertRanOnce(String version, String commit, String context, String state) throws IOException {
        var result = awaitOneResult(commit, context, state);
        assertThat(barriers.count("test-" + version)).as("test runs").isOne();
        assertThat(barriers.count("release-" + version)).as("migrations").isOne();
        return result;
    }

    /** Returns the commit's last status, which must be its only result. */
    private Gitea.Status awaitOneResult(String commit, String context, String state) throws IOException {
        var statuses = Outages.AWAIT_LONG.until(
                "the commit has a result",
                () -> gitea.statuses("shop", commit).stream()
                        .filter(status -> status.context().equals(context))
                        .toList(),
                all -> all.stream().anyMatch(status -> !status.state().equals("pending")));
        assertThat(statuses).doesNotHaveDuplicates();
        assertThat(statuses.subList(0, statuses.size() - 1))
                .allMatch(status -> status.state().equals("pending"));
        assertThat(statuses.getLast().state()).as(statuses.toString()).isEqualTo(state);
        assertThat(statuses.getLast().url()).startsWith("http");
        return statuses.getLast();
    }

    private void awaitRemoval(int pull) {
        Outages.AWAIT_LONG
                .retryingOn(IllegalArgumentException.class, AssertionError.class)
                .until("nothing is left of the preview", () -> leftoversOf(pull), String::isEmpty);
    }

    /** Returns the workloads, secrets and volumes of a pull request's preview and test. A destroyed volume is listed for a day. */
    private String leftoversOf(int pull) throws IOException {
        var workloads = new ArrayList<JsonNode>();
        for (var kind : List.of("application", "service", "batch")) {
            report.get("workloads/" + kind + "?view=ids").required("ids").forEach(workloads::add);
        }
        return Stream.of(
                        workloads.stream(),
                        report.get("secrets").required("secrets").valueStream(),
                        report.get("named-volumes").required("items").valueStream())
                .flatMap(some -> some)
                .filter(item -> !item.path("state").asText().equals("DESTROYED"))
                .map(JsonNode::toString)
                .filter(item -> item.contains("pr-" + pull))
                .collect(Collectors.joining("\n"));
    }

    private void killTheLeaderAt(String barrier) throws IOException {
        Outages.AWAIT_LONG.until("a task reaches " + barrier, () -> barriers.count(barrier) > 0);
        killTheLeader();
        barriers.release(barrier);
    }

    /** Returns once every master responds again. */
    private void killTheLeader() throws IOException {
        var leader = cluster.operator().output("moor masters | grep -i leader");
        cluster.restart(cluster.masters().stream()
                .filter(master -> leader.contains(master.address()))
                .findFirst()
                .orElseThrow());
        for (var master : cluster.masters()) {
            team.await(
                    "curl -sS -H \"Authorization: Bearer $MOOR_TOKEN\" https://%s/moorage/v1/workloads/repository/shop"
                            .formatted(MultiHostCluster.endpoint(master)),
                    "targets");
        }
    }
}
