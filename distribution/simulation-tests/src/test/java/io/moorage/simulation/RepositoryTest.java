package io.moorage.simulation;

import static io.moorage.simulation.SimulatedApplications.job;
import static io.moorage.simulation.SimulatedApplications.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.repositories.RepositoryOperator;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.Seeds;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.cluster.WithKinds;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows a git server with the production master, agents and frameworks. */
@SchedulerTest(RepositoryOperator.class)
@WithKinds({"service", "batch", "application"})
@Tag("slow")
class RepositoryTest {
    private static final String REPOSITORIES = SimulatedApplications.WORKLOADS + "repository";
    private static final String STAGING = "'branches': {'main': {'env': 'staging'}}";
    private static final String PREVIEWS = STAGING + ", 'previews': {'expire': '1h', 'max': 2}";

    private SimulatedCluster cluster;
    private SimulatedApplications shop;
    private SimulatedGitServer git;

    @BeforeEach
    void start(SimulatedCluster injected) {
        cluster = injected;
        shop = new SimulatedApplications(cluster);
        git = new SimulatedGitServer(cluster);
        shop.afterEachStep(git::finishJobs);
        List.of("git", "webhook/repository/shop").forEach(name -> cluster.setSecret(new Role("red"), name, "value"));
        cluster.actAs(new Requester(Optional.of("deployer"), List.of(new Role("red")), LaunchPolicy.NONE, UserAcl.ANY));
    }

    private SimulatedResponse submit(String fields) {
        return cluster.put(REPOSITORIES, """
                {'moorage': 1, 'kind': 'repository', 'id': 'shop', 'url': 'https://git.example.org/shop/shop.git',
                 'token': {'secret': 'git'}, 'path': 'deploy', 'test': 'ci.yaml', %s}
                """.formatted(fields).replace('\'', '"'));
    }

    private void define(String fields) {
        var response = submit(fields);
        assertThat(response.status()).as(response.body()).isLessThan(300);
    }

    private String commit(String version) {
        return git.commit(job("ci", "ok-" + version), service("web", version));
    }

    private String push(String commit) {
        git.branches.put("main", commit);
        cluster.settle();
        act("sync", "{}");
        return commit;
    }

    private void act(String action, String arguments) {
        cluster.post(REPOSITORIES + "/shop?action=" + action, arguments.replace('\'', '"'));
    }

    private JsonNode report() {
        return cluster.get(REPOSITORIES + "/shop").json();
    }

    private JsonNode target(String name) {
        return shop.committed("shop")
                .path("targets")
                .valueStream()
                .filter(target -> target.path("name").asText().equals(name))
                .findFirst()
                .orElseGet(JsonText::object);
    }

    private String phase(String name) {
        return target(name).path("phase").asText();
    }

    private void await(String name, String commit, String phase) {
        try {
            shop.until(() -> target(name).path("commit").asText().equals(commit)
                    && phase(name).equals(phase)
                    && shop.committed("shop").at("/outbox/statuses").isEmpty());
        } catch (AssertionError timeout) {
            throw new AssertionError(report().toString(), timeout);
        }
    }

    private List<String> children() {
        return report().path("children")
                .valueStream()
                .map(child -> child.path("id").asText())
                .toList();
    }

    private void preview(int number, String version) {
        var commit = commit(version);
        git.pull(number, commit, false, "open");
        await("#" + number, commit, "SUCCEEDED");
    }

    @Seeds(3)
    void shouldLoseAndRepeatNothingWhenTheLeaderFailsInEachPhase() {
        var failedIn = new HashSet<String>();
        shop.afterEachStep(() -> {
            git.finishJobs();
            for (var name : List.of("main", "#7")) {
                if (!phase(name).isEmpty() && failedIn.add(name + " " + phase(name))) {
                    cluster.advance(Duration.ofMillis(cluster.seed() % 3 * 20));
                    cluster.changeLeader();
                }
            }
        });
        define(PREVIEWS);
        var first = push(commit("v1"));
        await("main", first, "SUCCEEDED");
        preview(7, "v2");
        assertThat(git.secretCalls)
                .contains("POST secret-copies/key red/env.shop.pr-7", "POST secret-copies/key red/env.shop.pr-7-test");

        git.pull(7, target("#7").path("commit").asText(), false, "closed");
        cluster.settle();
        shop.stepBy(Duration.ofMillis(5));
        act("sync", "{}");
        shop.until(() -> target("#7").isEmpty());
        cluster.settle();

        assertThat(failedIn).contains("main CHECKOUT", "main TESTING", "main RELEASING", "#7 RELEASING", "#7 CLOSED");
        assertThat(shop.started).containsOnlyOnce("ok-v1", "v1", "ok-v2", "v2");
        assertThat(shop.status("shop/staging").path("releases")).hasSize(1);
        assertThat(git.statusesOf(first))
                .containsExactly("pending Releasing to shop/staging.", "success Release 1 of shop/staging runs.");
        assertThat(children()).containsExactly("/shop-git", "shop/staging");
        assertThat(git.secretCalls)
                .contains("DELETE secrets/key red/env.shop.pr-7")
                .noneMatch(call -> call.matches("DELETE.*[.]staging"));
    }

    @Test
    void shouldReleaseOnlyTheNewestCommitHoweverTheWebhooksArrive() {
        define(STAGING);
        var first = push(commit("v1"));
        await("main", first, "SUCCEEDED");
        var slow = push(git.commit(job("ci", "slow"), service("web", "v2")));
        shop.until(() -> shop.running().contains("slow"));

        git.branches.put("main", commit("v3"));
        await("main", git.branches.get("main"), "SUCCEEDED");
        act("sync", "{}");
        shop.pass(Duration.ofMinutes(2));
        await("main", push(first), "SUCCEEDED");

        assertThat(shop.started.stream().filter(command -> command.startsWith("v")))
                .containsExactly("v1", "v3", "v1");
        assertThat(shop.running()).containsExactlyInAnyOrder("sleep", "v1");
        assertThat(git.statusesOf(slow).getLast()).startsWith("error Replaced by the commit");
        assertThat(git.hooksAdded).isOne();
    }

    @Test
    void shouldLeaveTheReleaseAloneAndSayWhyWhenACommitIsBroken() {
        define(STAGING);
        await("main", push(commit("v1")), "SUCCEEDED");
        var causes = Map.of(
                "f".repeat(40),
                "Cannot check out the commit. fatal: no such commit",
                git.commit(job("ci", "fail"), service("web", "v2")),
                "The test has failed.",
                git.commit(job("ci", "ok", "'parameters': {'A': {}}"), service("web", "v2")),
                "The test has run nothing.",
                git.commit(job("ci", "ok"), service("web", "v2", "'colour': 1")),
                "Unknown field 'colour'",
                git.commit(job("ci", "ok"), service("web", "crash")),
                "Rolled back.");

        causes.forEach((commit, cause) -> {
            await("main", push(commit), "FAILED");
            assertThat(git.statusesOf(commit).getLast()).startsWith("failure").contains(cause);
            assertThat(report().path("notes").toString()).contains(cause);
        });

        assertThat(shop.started).containsOnlyOnce("v1").doesNotContain("v2");
    }

    @Test
    void shouldNameTheSecretThatAPreviewLacks() {
        git.roleWithoutSecret = "red/env.shop.pr-7";
        var commit = git.commit(job("ci", "ok"), service("web", "v1", "'env': {'KEY': {'secret': 'stripe'}}"));
        git.pull(7, commit, false, "open");

        define(PREVIEWS);
        await("#7", commit, "FAILED");

        var advice =
                "A secret is missing. Run 'moor secret set stripe --env shop/preview' and 'moor repository retry shop --pull 7'.";
        assertThat(git.statusesOf(commit)).endsWith("pending " + advice, "failure " + advice);
    }

    @Test
    void shouldRunOnlyTheCommitOfAForkThatAMemberHasApproved() {
        var read = commit("read");
        git.pull(7, read, true, "open");
        define(PREVIEWS);
        await("#7", read, "APPROVAL");
        act("retry", "{'pull': 7}");
        shop.pass(Duration.ofSeconds(10));
        assertThat(shop.started).containsExactly("sleep");

        act("approve", "{'pull': 7, 'commit': '%s'}".formatted(read));
        await("#7", read, "SUCCEEDED");
        var unread = commit("unread");
        git.pull(7, unread, true, "open");
        await("#7", unread, "APPROVAL");
        act("approve", "{'pull': 7, 'commit': '%s'}".formatted(read));
        shop.pass(Duration.ofSeconds(10));
        define(PREVIEWS + ", 'include': ['app']");
        shop.pass(Duration.ofMinutes(2));

        assertThat(phase("#7")).isEqualTo("APPROVAL");
        assertThat(shop.running()).containsExactlyInAnyOrder("sleep", "read");
    }

    @Test
    void shouldGiveABranchNoRightsOutsideItsEnvironmentEvenFromAnAdministrator() {
        cluster.actAs(new Requester(
                Optional.of("admin"), List.of(), LaunchPolicy.NONE, UserAcl.ANY.confiningDefaultRole(true)));
        define(STAGING + ", 'role': 'red'");
        var causes = Map.of(
                service("web", "v1", "'role': 'blue'"), "cannot use role",
                service("web", "v1", "'user': 'root'"), "Launch policy",
                "{'moorage': 1, 'kind': 'application', 'id': 'x', 'parts': [%s]}"
                                .formatted(service("web", "v1", "'role': 'red'")),
                        "cannot use role");

        causes.forEach((part, cause) -> {
            await("main", push(git.commit(job("ci", "ok"), part)), "FAILED");
            assertThat(target("main").path("message").asText()).contains(cause);
        });

        assertThat(shop.started).doesNotContain("v1");
    }

    @Test
    void shouldRemoveNoPreviewWhenTheServerFailsOrItsListMissesARequest() {
        define(PREVIEWS);
        preview(7, "v1");

        git.unlisted.add(7);
        shop.pass(Duration.ofMinutes(2));
        for (int status : List.of(500, 404, 401)) {
            git.apiStatus = status;
            shop.pass(Duration.ofMinutes(2));
            assertThat(report().path("message").asText()).contains("status " + status);
        }
        git.branches.put("main", commit("v2"));
        shop.until(() -> phase("main").equals("SUCCEEDED"));
        git.apiStatus = 200;
        await("main", git.branches.get("main"), "SUCCEEDED");

        assertThat(shop.running()).contains("v1", "v2");
        assertThat(git.statusesOf(git.branches.get("main")))
                .singleElement()
                .asString()
                .startsWith("success");
    }

    @Test
    void shouldSkipARequestWhoseDescriptionIsTooLongToRead() {
        git.pull(1, commit("long"), true, "open");
        git.oversized = 1;
        define(PREVIEWS);

        preview(2, "v2");

        assertThat(target("#1")).isEmpty();
        git.oversized = 2;
        shop.until(() -> target("#2").isEmpty());
    }

    @Test
    void shouldQueuePreviewsBeyondTheLimitAndExpireIdleOnes() {
        define(PREVIEWS.replace("1h", "10m"));
        preview(1, "v1");
        shop.pass(Duration.ofMinutes(3));
        preview(2, "v2");
        var third = commit("v3");
        git.pull(3, third, false, "open");
        shop.pass(Duration.ofSeconds(90));
        assertThat(target("#3").path("message").asText()).contains("previews.max");

        await("#3", third, "SUCCEEDED");

        assertThat(phase("#1")).isEqualTo("EXPIRED");
        assertThat(shop.running()).containsExactlyInAnyOrder("sleep", "v2", "v3");
        preview(1, "v4");
    }

    @Test
    void shouldNotLetOneRefusedPreviewHoldUpTheOthers() {
        shop.run("shop/pr-1", "", service("web", "by-hand"));
        define(PREVIEWS);
        var refused = commit("v1");
        git.pull(1, refused, false, "open");

        await("#1", refused, "FAILED");
        preview(2, "v2");
        git.pull(1, refused, false, "closed");
        shop.until(() -> target("#1").isEmpty());

        assertThat(shop.running()).contains("by-hand");
        assertThat(git.secretCalls).doesNotContain("DELETE secrets/key red/env.shop.pr-1");
    }

    @Test
    void shouldTakeOverAnApplicationAndKeepItWhenItsBranchIsDeletedOrRenamed() {
        shop.run("shop", "", service("web", "v1"));
        define("'branches': {'main': {}}");
        await("main", push(commit("v1")), "SUCCEEDED");

        git.branches.clear();
        shop.pass(Duration.ofMinutes(2));
        define("'branches': {'trunk': {}}");
        shop.pass(Duration.ofMinutes(2));

        assertThat(report().path("notes").toString()).contains("no branch 'trunk'");
        assertThat(children()).contains("shop");
        assertThat(shop.started).containsOnlyOnce("v1");
        assertThat(shop.running()).contains("v1");
    }

    @Test
    void shouldRejectADefinitionThatCannotWork() {
        Map.of(
                        "'poll': '1m'",
                        "needs 'branches' or 'previews'",
                        "'branches': {'a': {}, 'b': {}}",
                        "same 'env'",
                        "'branches': {'release/*': {}}",
                        "Patterns are not supported",
                        "'branches': {'main': {'env': 'pr-1'}}",
                        "cannot be an 'env'",
                        "'previews': {'routes': 'preview.example.org'}",
                        "wildcard",
                        STAGING + ", 'include': ['../x']",
                        "inside the repository")
                .forEach((fields, cause) -> assertThat(submit(fields).body()).contains(cause));
    }
}
