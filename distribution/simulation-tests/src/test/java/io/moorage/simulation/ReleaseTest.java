package io.moorage.simulation;

import static io.moorage.simulation.SimulatedApplications.APPLICATIONS;
import static io.moorage.simulation.SimulatedApplications.WORKLOADS;
import static io.moorage.simulation.SimulatedApplications.job;
import static io.moorage.simulation.SimulatedApplications.phase;
import static io.moorage.simulation.SimulatedApplications.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.LaunchRules;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.applications.ApplicationOperator;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.Seeds;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.WithKinds;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs releases of applications with the production master, agents and frameworks. */
@SchedulerTest(ApplicationOperator.class)
@WithKinds({"service", "batch", "cron"})
@Tag("gate")
class ReleaseTest {
    private static final int SEEDS = 4;

    /** The releases and phases in which the leader has failed, by seed. */
    private static final Map<Long, Set<String>> FAILED_IN = new HashMap<>();

    private static final String DB =
            service("shop/db", "db", "'volumes': {'data': {'name': 'orders', 'size': '64MiB'}}");
    private static final String PRUNE = "'prune': true";

    private SimulatedCluster cluster;
    private SimulatedApplications shop;

    @BeforeEach
    void start(SimulatedCluster injected) {
        cluster = injected;
        shop = new SimulatedApplications(cluster);
        cluster.actAs(new Requester(Optional.of("deployer"), List.of(new Role("red")), LaunchPolicy.NONE, UserAcl.ANY));
    }

    private static String[] files(String version, String migration, String worker) {
        return new String[] {
            service("shop/web", "web" + version, "'after': ['migrate']"),
            service("shop/worker", worker + version, "'after': ['migrate']"),
            job("migrate", migration + version, "'after': ['shop/db']"),
            job("nightly", "report" + version, "'schedule': '0 3 * * *'"),
            DB
        };
    }

    private static String[] files(String version) {
        return files(version, "ok", "worker");
    }

    private void release(String fields, String... parts) {
        assertThat(phase(shop.run("shop", fields, parts))).startsWith("SUCCEEDED");
    }

    private void assertAllAt(String version) {
        shop.pass(Duration.ofSeconds(5));
        assertThat(shop.running()).containsExactly("db", "web" + version, "worker" + version);
        assertThat(shop.stored("cron", "nightly").path("command").asText()).isEqualTo("report" + version);
    }

    @Test
    void shouldStartThePartsInOrderAndChangeNothingWhenRepeated() {
        release("'commit': 'abc1234'", files("1"));

        assertThat(shop.started).startsWith("db", "ok1");
        assertAllAt("1");
        var state = cluster.state();
        var repeated = shop.submit("shop", "'commit': 'abc1234'", files("1")).json();
        assertThat(repeated.path("changed").asBoolean()).isFalse();
        assertThat(repeated.path("children")).isEmpty();
        assertThat(cluster.state()).isEqualTo(state);
        var version = cluster.get(APPLICATIONS + "/shop?view=versions").json().at("/versions/0");
        assertThat(Stream.of("version", "author", "commit", "outcome")
                        .map(field -> version.path(field).asText()))
                .containsExactly("r1", "deployer", "abc1234", "succeeded");
    }

    @Test
    void shouldReleaseJobsInTheGroupOfTheServicesAndRunThemOnce() {
        String[] parts = {
            service("shop/web", "web", "'after': ['migrate']"),
            job("shop/migrate", "ok1", "'after': ['shop/db']"),
            job("shop/nightly", "report", "'schedule': '0 3 * * *'"),
            job("shop-nightly", "other", "'schedule': '0 3 * * *'"),
            DB
        };
        release("", parts);
        cluster.changeLeader();
        cluster.settle();

        assertThat(shop.submit("shop", "", parts).json().path("changed").asBoolean())
                .isFalse();
        shop.pass(Duration.ofSeconds(5));
        assertThat(shop.started).containsExactly("db", "ok1", "web");
        assertThat(Stream.of("shop/nightly", "shop-nightly")
                        .map(id -> shop.stored("cron", id).path("command").asText()))
                .containsExactly("report", "other");
    }

    @Test
    void shouldReturnAllPartsAndNameTheJobsThatRanWhenAServiceCrashes() {
        release("", files("1"));

        var failed = shop.run(
                "shop",
                PRUNE,
                Stream.concat(Stream.of(files("2", "ok", "crash")), Stream.of(service("shop/extra", "extra")))
                        .toArray(String[]::new));

        assertThat(phase(failed))
                .startsWith("ROLLED_BACK: 'service:shop/worker' failed")
                .contains("had already run", "batch:migrate", "back at release 1");
        assertThat(failed.at("/failedTask/id").asText()).contains("worker");
        assertAllAt("1");
        assertThat(shop.stored("service", "shop/extra").isMissingNode()).isTrue();
        assertThat(shop.started).containsOnlyOnce("ok1", "ok2", "db");
        assertThat(shop.report("shop").path("message").asText()).contains("Release 2 was rolled back");
    }

    @Test
    void shouldChangeNoServiceAfterAFailedMigrationAndRepeatItInTheNextRun() {
        release("", files("1"));

        assertThat(phase(shop.run("shop", "", files("2", "fail", "worker"))))
                .startsWith("ROLLED_BACK: 'batch:migrate' failed");
        assertThat(phase(shop.run("shop", "", files("2", "fail", "worker")))).startsWith("ROLLED_BACK");

        assertAllAt("1");
        assertThat(shop.report("shop").path("state").asText()).isEqualTo("READY");
        assertThat(shop.started)
                .doesNotContain("web2")
                .filteredOn("fail2"::equals)
                .hasSize(2);
    }

    @Test
    void shouldKeepThePartsOfAFailedFirstReleaseAndAcceptTheNext() {
        assertThat(phase(shop.run("shop", "", files("1", "ok", "crash"))))
                .startsWith("FAILED")
                .contains("stay for inspection");
        assertThat(shop.report("shop").path("state").asText()).isEqualTo("FAILED");
        assertThat(shop.running()).contains("db", "web1");

        release("", files("2"));

        assertAllAt("2");
    }

    @Test
    void shouldNeitherRollBackNorPruneWhenAJobFailsThatNothingWaitsFor() {
        release("", service("web", "web1"), service("old", "old"));

        var failed = shop.run("shop", PRUNE, service("web", "web2"), job("warm", "fail"));

        assertThat(phase(failed)).startsWith("FAILED: 'batch:warm' failed").contains("nothing was pruned");
        assertThat(shop.running()).containsExactly("old", "web2");
    }

    @Test
    void shouldKeepAFixAlthoughAnUnchangedServiceWasAlreadyFailing() {
        release("", service("web", "web1"), service("worker", "worker"));
        shop.afterEachStep(() -> cluster.tasks().stream()
                .filter(task -> task.command().equals("worker"))
                .forEach(task -> cluster.exit(task, 1)));
        shop.until(() -> shop.report("shop").path("state").asText().equals("FAILED"));

        var result = shop.run("shop", "", service("web", "web2"), service("worker", "worker"));

        assertThat(phase(result)).startsWith("FAILED: 'service:worker' failed");
        assertThat(shop.running()).containsExactly("web2");
    }

    @Test
    void shouldRollBackWhenANewServiceFindsNoRoom() {
        release("", service("web", "web1"));

        var failed = shop.run("shop", "", service("web", "web2"), service("huge", "huge", "'cpus': 500"));

        assertThat(phase(failed)).startsWith("ROLLED_BACK: 'service:huge' failed");
        assertThat(shop.running()).containsExactly("web1");
    }

    @Test
    void shouldRejectAnInvalidPartBeforeAnyChanges() {
        release("", files("1"));
        var state = cluster.state();

        var refused = shop.submit(
                "shop", "", service("shop/web", "web2"), service("shop/worker", "worker2", "'instancs': 2"));

        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.json().path("child").asText()).isEqualTo("service:shop/worker");
        assertThat(refused.body()).contains("instancs");
        assertThat(shop.submit("shop", "", service("a", "a", "'after': ['b']"), service("b", "b", "'after': ['a']"))
                        .body())
                .contains("cycle");
        assertThat(shop.submit("shop", "", service("a", "a"), service("/a", "b"))
                        .body())
                .contains("defined twice");
        assertThat(shop.submit("shop", "", service("a", "${var.X}")).body()).contains("'X' has no value");
        assertThat(shop.submit("shop", "", service("a", "a", "'role': 'blue'"), DB)
                        .body())
                .contains("cannot use role 'blue'");
        assertThat(shop.submit("shop", "", "[]").body()).contains("Part 1 must be a definition");
        assertThat(shop.submit("shop", "").body()).contains("either 'parts' or 'archive'");
        assertThat(shop.submit("shop", "'expire': '1d'", DB).body()).contains("Only an environment");
        assertThat(cluster.state()).isEqualTo(state);
    }

    @Test
    void shouldGiveAnEnvironmentsOwnTokenOnlyHostNamesWithItsName() {
        var rules = new LaunchRules(Optional.empty(), false, true, Map.of("proxy_hosts", List.of("*.example.org")));
        var policy = new LaunchPolicy(Map.of(new Role("red"), rules), Optional.empty(), false);
        cluster.actAs(Requester.of(List.of(new Role("red/env.shop.pr-7")), policy));
        var services = SimulatedApplications.WORKLOADS + "service";
        var web = service("web-pr-7", "web", "'port': 80, 'routes': ['%s.example.org']")
                .replace('\'', '"');

        assertThat(cluster.put(services, web.formatted("shop-pr-70")).body()).contains("Use one with 'pr-7' in it");
        assertThat(cluster.put(services, web.formatted("shop-pr-7")).status()).isEqualTo(201);
    }

    @Test
    void shouldPruneOnlyWhenAskedAndLast() {
        release("", service("web", "web1"), service("old", "old"));

        assertThat(shop.run("shop", "", service("web", "web1")).path("obsolete").toString())
                .contains("service:old");
        assertThat(shop.report("shop").path("notes").toString()).contains("service:old is not in release 2");
        shop.afterEachStep(() -> assertThat(
                        shop.running().contains("old") || !shop.running().contains("web1"))
                .isTrue());
        release(PRUNE, service("web", "web2"));

        assertThat(shop.running()).containsExactly("web2");
    }

    @Test
    void shouldNeverLetAnOlderReleasePruneWhatANewerOneHas() {
        release("", service("x", "x1"), service("y", "y"));
        shop.submit("shop", PRUNE, service("y", "y"), job("slow", "slow"));
        shop.until(() -> shop.running().contains("slow"));

        release("", service("x", "x2"), service("y", "y"));
        cluster.tasks().stream().filter(task -> task.command().equals("slow")).forEach(task -> cluster.exit(task, 0));
        shop.pass(Duration.ofMinutes(1));

        assertThat(shop.running()).containsExactly("x2", "y");
        assertThat(shop.status("shop").at("/releases/1/phase").asText()).isEqualTo("REPLACED");
    }

    @Test
    void shouldLetARunningMigrationEndBeforeTheNextReleaseBegins() {
        release("", files("1"));
        shop.submit("shop", "", files("2", "slow", "worker"));
        shop.until(() -> shop.running().contains("slow2"));

        var third = shop.submit("shop", "", files("3"));
        shop.pass(Duration.ofMinutes(1));
        assertThat(phase(shop.newest("shop"))).startsWith("WAITING: Waiting for batch:migrate");
        cluster.tasks().stream().filter(task -> task.command().equals("slow2")).forEach(task -> cluster.exit(task, 0));
        shop.await("shop", third);

        assertAllAt("3");
        assertThat(shop.started).doesNotContain("web2");
    }

    @Test
    void shouldStopARunningMigrationOnlyByForce() {
        release("", files("1"));
        shop.submit("shop", "", files("2", "slow", "worker"));
        shop.until(() -> shop.running().contains("slow2"));

        release("'force': true", files("3"));
        assertAllAt("3");
        shop.submit("shop", "", files("4", "slow", "worker"));
        shop.until(() -> shop.running().contains("slow4"));
        shop.act("shop", "rollback&force=true", "{}");

        assertAllAt("3");
    }

    @Test
    void shouldAlsoUndoAnUnfinishedReleaseWhenItsSuccessorFails() {
        release("", service("web", "web1"), service("worker", "worker1"));
        shop.submit("shop", "", service("web", "web2"), service("worker", "worker1"));
        shop.until(() -> shop.running().contains("web2"));

        assertThat(phase(shop.run("shop", "", service("web", "web2"), service("worker", "crash"))))
                .startsWith("ROLLED_BACK");

        assertThat(shop.running()).containsExactly("web1", "worker1");
    }

    @Test
    void shouldStopARenamedServiceBeforeItsVolumePassesOnAndReturnItInARollback() {
        release("", DB);
        shop.afterEachStep(() -> assertThat(shop.running()).hasSizeLessThan(2));
        var renamed = DB.replace("shop/db", "shop/orders");

        assertThat(shop.submit("shop", "", renamed).body()).contains("volume 'orders'", "--prune");
        assertThat(phase(shop.run("shop", PRUNE, renamed.replace("'db'", "'crash'"))))
                .startsWith("ROLLED_BACK");
        assertThat(shop.running()).containsExactly("db");
        release(PRUNE, renamed);

        assertThat(shop.stored("service", "shop/db").isMissingNode()).isTrue();
        assertThat(shop.running()).containsExactly("db");
    }

    @Test
    void shouldStartARenamedServiceBeforeItsRoutePassesOn() {
        cluster.actAs(Requester.UNRESTRICTED);
        var route = "'port': 8080, 'health': 'none', 'routes': ['shop.example.org']";
        release("", service("old", "old", route));
        shop.afterEachStep(() -> assertThat(shop.running()).isNotEmpty());

        assertThat(shop.submit("shop", "", service("old", "old", route), service("new", "new", route))
                        .body())
                .contains("which 'service:old' has too");
        assertThat(shop.submit("shop", "", service("new", "new", route)).body()).contains("--prune");
        release(PRUNE, service("new", "new", route));

        assertThat(shop.running()).containsExactly("new");
    }

    @Test
    void shouldRemoveTheScheduleThatAJobHasLost() {
        release("", job("report", "ok", "'schedule': '0 3 * * *'"), DB);

        release("", job("report", "ok"), DB);

        assertThat(shop.stored("cron", "report").isMissingNode()).isTrue();
        assertThat(shop.started).containsOnlyOnce("ok");
    }

    @Test
    void shouldOrderAJobAfterThePartsInItsGroup() {
        release("", job("shop/seed", "ok2", "'after': ['migrate']"), job("shop/migrate", "ok1", "'after': ['db']"), DB);

        assertThat(shop.started).containsExactly("db", "ok1", "ok2");
    }

    @Test
    void shouldOrderNewJobsAndSchedulesThatNameEachOther() {
        release(
                "",
                job("second", "ok2", "'after': ['first']"),
                job("first", "ok1"),
                job("child", "child", "'schedule': {'after': ['parent']}"),
                job("parent", "parent", "'schedule': '0 3 * * *'"));

        assertThat(shop.started).containsExactly("ok1", "ok2");
        assertThat(shop.stored("cron", "child").at("/schedule/after/0").asText())
                .isEqualTo("parent");
    }

    @Test
    void shouldRollBackOnRequestWithoutRunningAJobAgain() {
        release("", files("1"));
        release("", files("2"));
        release(
                "",
                Stream.concat(Stream.of(files("3")), Stream.of(service("extra", "extra")))
                        .toArray(String[]::new));

        assertThat(phase(shop.act("shop", "rollback", "{}"))).startsWith("SUCCEEDED: Returned to release 2");
        assertAllAt("2");
        shop.act("shop", "rollback", "{}");
        assertAllAt("1");

        assertThat(shop.started).containsOnlyOnce("ok1", "ok2", "ok3", "db");
        assertThat(cluster.post(APPLICATIONS + "/shop?action=rollback", "{}").body())
                .contains("no earlier release");
        assertThat(cluster.post(APPLICATIONS + "/shop?action=rollback", "{\"to\": \"2\"}")
                        .body())
                .contains("such as r1");
    }

    @Test
    void shouldReturnToTheSecretVersionsOfARelease() {
        var kept = new ArrayList<>(List.of(1));
        cluster.onApiCall(request -> {
            var json = JsonText.object();
            var secret = json.putArray("secrets")
                    .addObject()
                    .put("name", "key")
                    .put("role", "red")
                    .put("version", kept.getLast());
            kept.forEach(
                    version -> secret.withArrayProperty("versions").addObject().put("version", version));
            return Optional.of(Answer.json(200, json));
        });
        var secret = "'instances': 0, 'env': {'KEY': {'secret': 'key'}}";
        release("", service("web", "web1", secret));
        kept.add(2);
        release("", service("web", "web2", secret));

        assertThat(phase(shop.act("shop", "rollback", "{}")))
                .startsWith("SUCCEEDED")
                .contains("key@1");
        assertThat(shop.stored("service", "web").at("/env/KEY/secret").asText()).isEqualTo("key@1");
        release("", service("web", "web2", secret));
        assertThat(shop.stored("service", "web").at("/env/KEY/secret").asText()).isEqualTo("key");
        kept.removeFirst();
        assertThat(phase(shop.act("shop", "rollback", "{'to': 'r1'}")))
                .startsWith("FAILED")
                .contains("version 1 of the secret 'key'", "No workload was changed");
    }

    @Test
    void shouldKeepTheReleasesThatWorkedHoweverManyFail() {
        release("", service("web", "web1"));
        release("", service("web", "web2"));
        for (int i = 0; i < 22; i++) {
            shop.run("shop", "", service("web", "web3", "'after': ['check']"), job("check", "fail" + i));
        }

        assertThat(shop.status("shop").path("releases")).hasSize(22);
        assertThat(cluster.post(APPLICATIONS + "/shop?action=rollback", "{\"to\": \"r24\"}")
                        .body())
                .contains("never worked");
        shop.act("shop", "rollback", "{}");
        assertThat(shop.running()).containsExactly("web1");
    }

    @Test
    void shouldShowWhatPeopleChangeUntilTheNextRelease() {
        release("", files("1"));

        cluster.post(WORKLOADS + "service/shop/web", "{\"count\": 2}");
        cluster.delete(WORKLOADS + "service/shop/worker");
        cluster.post(WORKLOADS + "cron/nightly?action=pause", "{}");
        shop.pass(Duration.ofMinutes(1));

        assertThat(shop.running()).containsExactly("db", "web1", "web1");
        assertThat(shop.report("shop").path("notes").toString())
                .contains("service:shop/web has been changed", "service:shop/worker has been removed", "cron:nightly");
        release("", files("1"));
        assertAllAt("1");
    }

    @Test
    void shouldHoldForACanaryAndGoOnAfterItsPromotion() {
        var canary = "'instances': 2, 'update': {'canaries': 1}";
        release("", service("web", "web1", canary));
        var second = shop.submit("shop", "", service("web", "web2", canary));
        shop.until(() -> shop.newest("shop").path("onHold").asBoolean());
        shop.pass(Duration.ofMinutes(11));

        cluster.post(WORKLOADS + "service/web?action=promote", "{}");

        assertThat(phase(shop.await("shop", second))).startsWith("SUCCEEDED");
        assertThat(shop.running()).containsExactly("web2", "web2");
        shop.act("shop", "rollback", "{}");
        assertThat(shop.running()).containsExactly("web1", "web1");
    }

    @Test
    void shouldReturnAllPartsOnceWhenAServiceFailsRequestsAndTheLeaderFails() {
        release("", routed("web", "web1"), service("worker", "worker1"));
        var old = cluster.tasks().stream()
                .filter(task -> task.command().equals("web1"))
                .toList();
        var proxy = new SimulatedProxy(cluster, Map.of("web2", 10));
        var failover = cluster.now().plusSeconds(3 + new Random(cluster.seed()).nextInt(15));
        shop.afterEachStep(proxy::step);

        var second = shop.submit("shop", "", routed("web", "web2"), service("worker", "worker2"));
        shop.until(() -> cluster.now().isAfter(failover));
        cluster.changeLeader();
        cluster.settle();

        assertThat(phase(shop.await("shop", second)))
                .matches(
                        "ROLLED_BACK: 'service:/?web' failed: The new version of '/web' failed \\d+ of \\d+ requests .*"
                                + "the previous version failed 0 of .* All parts are back at release 1\\.");
        shop.pass(Duration.ofMinutes(2));
        assertThat(shop.running()).containsExactly("web1", "worker1");
        assertThat(shop.taskIds()).contains(old.getFirst().id());
        assertThat(shop.started).containsOnlyOnce("web1", "web2", "worker2");
    }

    @Test
    void shouldReturnToAReleaseEvenIfItFailsMoreRequests() {
        release("", routed("web", "web1"));
        release("", routed("web", "web2"));
        shop.afterEachStep(new SimulatedProxy(cluster, Map.of("web1", 50))::step);

        assertThat(phase(shop.act("shop", "rollback", "{}"))).startsWith("SUCCEEDED");
        var failed = shop.run("shop", "", routed("web", "web3"), service("extra", "crash", "'after': ['web']"));

        assertThat(phase(failed)).startsWith("ROLLED_BACK").contains("extra");
        assertThat(shop.started).contains("web3");
        assertThat(shop.running()).containsExactly("web1");
    }

    private static String routed(String id, String command) {
        return service(id, command, "'port': 8080, 'publish': 'auto', 'proxy': {'mode': 'http'}, 'health': 'none'");
    }

    @Test
    void shouldAdoptADirectorysWorkloadsWithoutARestartAndPruneThem() {
        var source = "'source': 'host:/deploy'";
        var parts = List.of(service("web", "web", source), service("old", "old", source), job("migrate", "ok", source));
        parts.forEach(
                part -> cluster.put(WORKLOADS + (part.contains("job") ? "batch" : "service"), part.replace('\'', '"')));
        shop.pass(Duration.ofSeconds(20));
        var web = shop.taskIds().getLast();
        assertThat(shop.submit("other", "", service("web", "web")).body()).contains("belongs to the folder");

        release(
                PRUNE + ", 'formerSource': 'host:/deploy', 'adopt': " + parts,
                service("web", "web", "'after': ['migrate']"),
                job("migrate", "ok"));

        assertThat(shop.taskIds()).containsExactly(web);
        assertThat(shop.started).containsOnlyOnce("ok");
        assertThat(shop.status("shop").at("/releases/1/cause").asText()).isEqualTo("ADOPTION");
    }

    @Test
    void shouldTakeAnotherApplicationsPartOnlyWithConsent() {
        release("", service("web", "web1"));
        shop.run("file", "'shared': true", service("a", "a1"), service("b", "b1"));

        assertThat(shop.submit("other", "", service("web", "web2")).body()).contains("belongs to application 'shop'");
        assertThat(phase(shop.run("other", "", service("a", "a2")))).startsWith("SUCCEEDED");
        assertThat(phase(shop.run("other", "'takeOver': true", service("a", "a2"), service("web", "web2"))))
                .startsWith("SUCCEEDED");

        assertThat(shop.running()).containsExactly("a2", "b1", "web2");
        assertThat(cluster.get(APPLICATIONS + "/shop").status()).isEqualTo(404);
    }

    @Test
    void shouldRestoreAndNotRemoveAWorkloadThatAFailedReleaseHasTaken() {
        release("", service("worker", "worker"));
        cluster.put(WORKLOADS + "service", service("web", "web1").replace('\'', '"'));
        cluster.put(WORKLOADS + "service", service("late", "late1").replace('\'', '"'));
        shop.pass(Duration.ofSeconds(20));

        var failed = shop.run(
                "shop",
                "",
                service("web", "web2"),
                service("worker", "crash", "'after': ['web']"),
                service("late", "late2", "'after': ['worker']"));

        assertThat(phase(failed)).startsWith("ROLLED_BACK");
        assertThat(shop.running()).containsExactly("late1", "web1", "worker");
        assertThat(shop.stored("service", "late").has("source")).isFalse();
    }

    @Test
    void shouldRollBackTheOthersWhenOneDefinitionIsRefusedByNow() {
        cluster.actAs(Requester.UNRESTRICTED);
        var route = "'port': 8080, 'routes': ['a.example.org']";
        release("", service("web", "web1", route), service("worker", "worker1"));
        var second = shop.submit(
                "shop",
                "",
                service("web", "web2"),
                service("worker", "worker2"),
                service("last", "last", "'after': ['slow']"),
                job("slow", "slow", "'after': ['web', 'worker']"));
        shop.until(() -> shop.running().contains("slow"));
        assertThat(cluster.put(
                                WORKLOADS + "service",
                                service("other", "other", route).replace('\'', '"'))
                        .status())
                .isEqualTo(201);

        cluster.tasks().stream().filter(task -> task.command().equals("slow")).forEach(task -> cluster.exit(task, 1));

        assertThat(phase(shop.await("shop", second)))
                .startsWith("FAILED")
                .contains("is incomplete", "'service:web' cannot return");
        assertThat(shop.running()).containsExactly("other", "web2", "worker1");
    }

    @Test
    void shouldKeepAnEnvironmentAwayFromWhatOnlyLooksLikeItsOwn() {
        cluster.actAs(Requester.UNRESTRICTED);
        cluster.put(WORKLOADS + "service", service("web-api", "live").replace('\'', '"'));
        assertThat(shop.submit("shop/api", "'takeOver': true", service("web", "copy"))
                        .body())
                .contains("already exists");
        assertThat(shop.submit("shop/api", "", service("a", "a", "'volumes': {'data': {'host': '/srv/api'}}"))
                        .body())
                .contains("other environments use too");

        shop.run(
                "shop/api",
                "'variables': {'HOST': 'x-api.example.org'}",
                service("a", "a", "'port': 80, 'routes': ['api.example.org', '${var.HOST}']"));

        assertThat(shop.stored("service", "a-api").path("routes").toString())
                .contains("\"api.api.example.org", "\"x-api.example.org");
    }

    @Test
    void shouldRemoveEveryPart() {
        release("", files("1"));

        cluster.delete(APPLICATIONS + "/shop");
        shop.until(() -> cluster.get(APPLICATIONS + "/shop").status() == 404);

        assertThat(shop.running()).isEmpty();
        assertThat(shop.stored("cron", "nightly").isMissingNode()).isTrue();
        assertThat(cluster.state().keySet()).noneMatch(key -> key.contains("shop"));
    }

    @Test
    void shouldPromoteAnEnvironmentWithTheTargetsVariables() {
        cluster.actAs(Requester.UNRESTRICTED);
        var web =
                "'port': 8080, 'health': 'none', 'publish': true, 'routes': ['shop.example.org'], 'instances': '${var.N}', 'after': ['db']";
        release("'variables': {'N': '2', 'MODE': 'live'}", service("shop/web", "web1 ${var.MODE}", web), DB);
        var tested = shop.run(
                "shop/staging",
                "'variables': {'N': '1', 'MODE': 'test'}",
                service("shop/web", "web2 ${var.MODE}", web),
                DB);

        assertThat(phase(tested)).startsWith("SUCCEEDED");
        assertThat(shop.running()).containsExactly("db", "db", "web1 live", "web1 live", "web2 test");
        var copy = shop.stored("service", "shop/web-staging");
        assertThat(copy.path("role").asText()).isEqualTo("env.shop.staging");
        assertThat(copy.path("routes").toString()).contains("staging.shop.example.org");
        assertThat(copy.path("after").toString()).contains("/shop/db-staging");
        assertThat(shop.submit("shop/staging", "", service("a", "a", "'volumes': {'data': {'host': '/srv/data'}}"))
                        .body())
                .contains("other environments use too");

        assertThat(phase(shop.act("shop/staging", "promote", "{'to': 'application:shop'}")))
                .startsWith("SUCCEEDED");
        assertThat(shop.running()).containsExactly("db", "db", "web2 live", "web2 live", "web2 test");
    }

    @Test
    void shouldConfineATokenToItsEnvironment() {
        release("", service("web", "live"));
        cluster.actAs(Requester.of(List.of(new Role("red/env.shop.staging")), LaunchPolicy.NONE));

        assertThat(phase(shop.run("shop/staging", "", service("web", "test", "'role': 'red'"))))
                .startsWith("SUCCEEDED");

        assertThat(cluster.get(APPLICATIONS + "/shop").status()).isEqualTo(404);
        assertThat(shop.submit("shop", "", service("web", "taken")).status()).isEqualTo(409);
        assertThat(shop.submit("shop/qa", "", service("web", "qa")).status()).isEqualTo(403);
        assertThat(cluster.post(APPLICATIONS + "/shop/staging?action=promote", "{}")
                        .status())
                .isEqualTo(409);
        assertThat(shop.submit("side", "'takeOver': true", service("web", "taken"))
                        .status())
                .isEqualTo(422);
        assertThat(shop.running()).containsExactly("live", "test");
    }

    /** The leader fails in each phase of each release, and at further moments that the seed chooses. No client takes part. */
    @Seeds(SEEDS)
    void shouldEndEveryReleaseWholeWhenTheLeaderFailsInEachPhase() {
        var random = new Random(cluster.seed());
        var seen = new HashSet<String>();
        shop.afterEachStep(() -> {
            var release = shop.committed("shop").at("/releases/0");
            var phase = release.path("phase").asText();
            boolean slow = phase.equals("UPDATING") || phase.equals("ROLLING_BACK");
            shop.stepBy(Duration.ofMillis(slow ? 1 + random.nextInt(200) : 2));
            if (seen.add(release.path("number") + " " + phase) || (slow && random.nextInt(80) == 0)) {
                cluster.advance(Duration.ofMillis(random.nextInt(4)));
                cluster.changeLeader();
            }
        });

        var requests = List.of(
                Stream.concat(Stream.of(files("1")), Stream.of(service("old", "old")))
                        .toArray(String[]::new),
                files("2"),
                files("3", "ok", "crash"));
        for (int i = 0; i < requests.size(); i++) {
            int number = i + 1;
            cluster.settle();
            assertThat(shop.submit("shop", PRUNE, requests.get(i)).status()).isLessThan(300);
            shop.until(() -> shop.committed("shop").path("releases").size() == number
                    && shop.committed("shop").at("/releases/0").hasNonNull("endedAt"));
        }
        shop.afterEachStep(() -> {});
        cluster.settle();

        assertAllAt("2");
        FAILED_IN.put(cluster.seed(), seen);
        assertThat(shop.status("shop").path("releases").findValuesAsText("phase"))
                .containsExactly("ROLLED_BACK", "SUCCEEDED", "SUCCEEDED");
        assertThat(shop.started).containsOnlyOnce("db", "ok1", "ok2", "ok3");
    }

    /** One seed can miss a phase that lasts a millisecond. */
    @AfterAll
    static void requireAFailureInEveryPhase() {
        if (FAILED_IN.size() == SEEDS) {
            assertThat(FAILED_IN.values().stream().flatMap(Set::stream).map(step -> step.replaceFirst(".* ", "")))
                    .contains("WAITING", "VALIDATING", "PREPARING", "UPDATING", "FINISHING", "PRUNING", "ROLLING_BACK");
        }
    }
}
