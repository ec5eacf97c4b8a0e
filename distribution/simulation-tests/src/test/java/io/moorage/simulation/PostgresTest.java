package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.postgres.PostgresOperator;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.Seeds;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.cluster.WithKinds;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The decisions of the operator of databases, with the production master, agents and services. */
@SchedulerTest(PostgresOperator.class)
@WithKinds("service")
@Tag("gate")
class PostgresTest {
    private static final String KIND = "/moorage/v1/workloads/postgres";
    private static final String DB = KIND + "/shop/db";

    private final List<String> recoveries = new ArrayList<>();
    private SimulatedCluster cluster;
    private SimulatedPatroni members;
    private Runnable afterStep = () -> {};

    @BeforeEach
    void start(SimulatedCluster injected) {
        cluster = injected;
        members = new SimulatedPatroni(cluster);
        cluster.onApiCall(request -> {
            if (request.path().endsWith("/recover")) {
                recoveries.add(request.path());
            }
            return Optional.of(Answer.json(200, JsonText.object().put("status", "unreachable")));
        });
        Stream.of("a", "b", "c", "d").forEach(cluster::addAgent);
        cluster.settle();
        cluster.setSecret(Role.DEFAULT, "postgres/shop/db/seed", "seed");
    }

    private SimulatedResponse submit(String fields) {
        return cluster.put(
                KIND,
                "{'moorage': 1, 'kind': 'postgres', 'id': 'shop/db', 'size': '1GiB', %s}"
                        .formatted(fields)
                        .replace('\'', '"'));
    }

    private void define(String fields) {
        var response = submit(fields);
        assertThat(response.status()).as(response.body()).isLessThan(300);
    }

    private void create(int instances) {
        define("'instances': " + instances);
        awaitMembers(instances);
    }

    private JsonNode report() {
        var response = cluster.get(DB);
        return response.status() == 200 ? response.json() : JsonText.object();
    }

    private List<String> roles() {
        return report().at("/status/members").findValuesAsText("role");
    }

    private void awaitMembers(int count) {
        var expected =
                Stream.of("primary", "sync", "replica").limit(count).sorted().toList();
        until(() -> cluster.tasks().size() == count
                && roles().stream().sorted().toList().equals(expected));
        pass(Duration.ofSeconds(10));
    }

    private void until(BooleanSupplier condition) {
        var end = cluster.now().plus(Duration.ofMinutes(5));
        while (!condition.getAsBoolean()) {
            assertThat(cluster.now()).as(() -> members.orders + " " + report()).isBefore(end);
            step();
        }
    }

    private void pass(Duration time) {
        var end = cluster.now().plus(time);
        while (cluster.now().isBefore(end)) {
            step();
        }
    }

    private void step() {
        cluster.advance(Duration.ofSeconds(1));
        afterStep.run();
    }

    private List<String> tasks() {
        return cluster.tasks().stream().map(RunningTask::id).toList();
    }

    /** From now on, masters fail over, and the primary and this many members must always work. */
    private void requireWorking(int count) {
        var random = new Random(cluster.seed());
        afterStep = () -> {
            assertThat(members.working()).contains(members.primary).hasSizeGreaterThanOrEqualTo(count);
            if (random.nextInt(25) == 0) {
                cluster.restartMaster();
            }
        };
    }

    private boolean strict() {
        return members.config.path("synchronous_mode_strict").asBoolean();
    }

    @Seeds(2)
    void shouldGrowAndShrinkWithoutStoppingThePrimary() {
        create(1);
        assertThat(strict()).isFalse();
        requireWorking(1);

        members.stalled.addAll(List.of(1, 2));
        define("'instances': 3");
        until(() -> members.orders.size() == 3);
        assertThat(strict()).as("writes do not wait for the first clone").isFalse();
        members.stalled.clear();
        until(this::strict);
        awaitMembers(3);
        members.promote(2);
        until(() -> cluster.get(DB).status() == 200 && submit("'instances': 1").status() < 300);
        awaitMembers(1);

        assertThat(strict()).isFalse();
        assertThat(members.orders)
                .containsSubsequence("evict 1", "switchover 0", "evict 2")
                .containsOnlyOnce("found 0")
                .hasSize(6);
    }

    @Seeds(2)
    void shouldReplaceOneStandbyAtATimeInAnUpdate() {
        create(3);
        var before = tasks();

        members.ignored.add("configure");
        define("'mem': '2GiB', 'parameters': {'max_connections': 200}");
        pass(Duration.ofSeconds(20));
        assertThat(tasks()).as("a member would start with the former settings").isEqualTo(before);
        members.ignored.clear();
        requireWorking(2);
        until(() -> Collections.disjoint(before, tasks()));
        awaitMembers(3);

        assertThat(members.config.at("/postgresql/parameters/max_connections").asInt())
                .isEqualTo(200);
        assertThat(members.orders)
                .filteredOn(order -> order.startsWith("switchover"))
                .hasSize(1);
    }

    @Test
    void shouldStopNoSecondMemberWhileOneIsBehind() {
        define("'lostAfter': '1h'");
        awaitMembers(3);
        members.stalled.add(1);
        pass(Duration.ofSeconds(5));

        cluster.post(DB + "?action=restart", "");
        requireWorking(2);
        pass(Duration.ofMinutes(1));
        afterStep = () -> assertThat(members.working()).hasSize(2);
        pass(Duration.ofMinutes(6));

        assertThat(members.orders).doesNotContain("clone 1");
    }

    @Seeds(2)
    void shouldMoveThePrimaryBeforeItsAgentIsDrained() {
        create(3);
        var task = members.task(0).orElseThrow();

        cluster.drain(task.agent(), Duration.ofMinutes(10));
        requireWorking(2);
        until(() -> !tasks().contains(task.id()));

        assertThat(members.primary).isNotZero();
    }

    @Test
    void shouldMoveThePrimaryBeforeADrainWithoutASpareHost() {
        define("'constraints': [['hostname', 'UNLIKE', 'd']]");
        awaitMembers(3);
        var task = members.task(0).orElseThrow();

        cluster.drain(task.agent(), Duration.ofMinutes(3));
        requireWorking(2);
        until(() -> !tasks().contains(task.id()));

        assertThat(members.primary).isNotZero();
        assertThat(cluster.tasks()).hasSize(2);
    }

    @Seeds(2)
    void shouldSwitchOverOnceAcrossFailovers() {
        create(3);

        cluster.post(DB + "?action=switchover", "");
        cluster.advance(Duration.ofMillis(new Random(cluster.seed()).nextInt(1500)));
        cluster.restartMaster();
        pass(Duration.ofMinutes(2));

        assertThat(members.orders)
                .filteredOn(order -> order.startsWith("switchover"))
                .containsExactly("switchover 2");
        assertThat(cluster.get(DB + "?view=actions").body()).contains("The primary is member 2.");
    }

    @Test
    void shouldGiveUpALostVolumeOnlyWhileTwoMembersHaveEveryCommit() {
        define("'lostAfter': '1m'");
        awaitMembers(3);
        members.reports.put(2, "{}");
        members.stalled.add(2);
        members.task(0).orElseThrow().agent().lose();
        members.promote(1);
        pass(Duration.ofMinutes(4));
        assertThat(recoveries).isEmpty();
        assertThat(report().toString()).contains("Member 0 is lost.");

        members.reports.clear();
        members.stalled.clear();
        until(() -> !recoveries.isEmpty());

        assertThat(recoveries).containsOnly("/moorage/v1/named-volumes/postgres.shop.db-0/recover");
    }

    @Test
    void shouldRequireAStandbyFromTheFirstCommit() {
        members.ignored.add("configure");

        define("'instances': 3");

        until(() -> members.orders.contains("found 0"));
        assertThat(strict()).isTrue();
    }

    @Test
    void shouldNotFollowThePrimaryOfAnotherDatabase() {
        create(3);

        members.reports.put(1, "{\"name\": \"m1_x\", \"systemId\": \"another\", \"timeline\": 9}");

        until(() -> report().path("message").asText().contains("Its volume has another database."));
        assertThat(roles().getFirst()).isEqualTo("primary");
        assertThat(report().toString()).contains("shop/db/m0").doesNotContain("shop/db/m1");
    }

    @Test
    void shouldLeadPsqlToThePrimary() {
        create(1);

        cluster.post(DB + "?action=psql", "");
        pass(Duration.ofSeconds(5));

        assertThat(cluster.get(DB + "?view=actions")
                        .json()
                        .at("/runs/0/output/sessionTask")
                        .asText())
                .isEqualTo(tasks().getFirst());
    }

    @Test
    void shouldCloneAMemberThatCannotCatchUp() {
        create(3);

        members.stalled.add(1);
        pass(Duration.ofMinutes(4));
        assertThat(members.orders).doesNotContain("clone 1");

        until(() -> members.orders.contains("clone 1"));
    }

    @Test
    void shouldFindTheDataAgainAfterARemovalEvenIfTheFirstMemberIsEmpty() {
        create(3);
        cluster.delete(DB);
        until(() -> cluster.get(DB).status() == 404 && cluster.tasks().isEmpty());
        members.empty(0);
        members.promote(1);
        members.reports.putAll(Map.of(1, "", 2, ""));

        define("'instances': 3");
        pass(Duration.ofMinutes(2));
        members.reports.clear();
        awaitMembers(3);

        assertThat(members.orders).containsOnlyOnce("found 0").endsWith("join 0");
    }

    @Test
    void shouldNeitherFoundASecondDatabaseNorOverwriteAnother() {
        create(1);
        members.data.put(1, "another");
        define("'instances': 3");
        until(() -> report().path("message").asText().contains("Its volume has another database."));

        List.of(0, 1, 2).forEach(members::empty);
        members.orders.clear();
        pass(Duration.ofMinutes(2));

        assertThat(members.orders).isEmpty();
        assertThat(report().toString()).contains("There is no primary.");
    }

    @Test
    void shouldNameMissingProgramsAndLeaveRoot() {
        members.reports.put(0, "{\"missing\": \"patroni, etcd\", \"root\": true}");

        define("'instances': 1");

        until(() -> report().path("message").asText().contains("It lacks patroni, etcd. Install"));
        until(() ->
                members.task(0).flatMap(task -> task.info().command().user()).equals(Optional.of("postgres")));
    }

    @Test
    void shouldRejectChangesThatEndangerTheData() {
        create(1);

        Map.of(
                        "'version': 16", "pg_dump",
                        "'instances': 2", "Use 1, 3 or 5.",
                        "'parameters': {'fsync': false}", "could lose commits",
                        "'parameters': {'synchronous_commit': 'local'}", "could lose commits",
                        "'parameters': {'FSYNC': 'off'}", "is invalid",
                        "'parameters': {'work_mem': '1MB\\nfsync=off'}", "is invalid",
                        "'parameters': {'hba_file': 'x'}", "is set by the operator")
                .forEach((fields, cause) -> assertThat(submit(fields).body()).contains(cause));
        define("'instances': 1, 'version': 15, 'parameters': {'synchronous_commit': 'remote_apply'}");
    }
}
