package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.testkit.cluster.CommandResult;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SchedulerTest;
import io.moorage.testkit.cluster.Seeds;
import io.moorage.testkit.cluster.SimulatedAgent;
import io.moorage.testkit.cluster.SimulatedCluster;
import io.moorage.testkit.cluster.SimulatedResponse;
import io.moorage.testkit.cluster.WithKinds;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs an operator beside the service framework, on the production master and agents. */
@SchedulerTest(StackOperator.class)
@WithKinds("service")
class OperatorTest {
    private static final String STACKS = "/moorage/v1/workloads/stack";
    private static final String SERVICES = "/moorage/v1/workloads/service";
    private static final String WEB = "{'kind': 'service', 'id': 'shop/web', 'command': 'web', 'port': 80}";
    private static final String DB =
            "{'kind': 'service', 'id': 'shop/db', 'command': 'db', 'volumes': {'data': '1GiB'}}";

    private SimulatedCluster cluster;
    private boolean prepared = true;

    @BeforeEach
    void addAgents(SimulatedCluster injected) {
        cluster = injected;
        Stream.of("a", "b", "c").forEach(cluster::addAgent);
        cluster.onCommand((task, command) ->
                new CommandResult(command.equals(List.of("prepare")) && !prepared ? 1 : 0, String.join(" ", command)));
        cluster.settle();
    }

    @Test
    void shouldCreateOwnAndShowItsChildren() {
        run("shop", "", DB, WEB);

        assertThat(commands()).containsExactly("db", "web");
        assertThat(report("shop").path("state").asText()).isEqualTo("READY");
        assertThat(report("shop").path("children").findValuesAsText("id")).containsExactly("/shop/db", "/shop/web");
        assertThat(report("shop").path("tasks").findValuesAsText("component")).containsExactly("db", "web");
        assertThat(cluster.get(SERVICES + "/shop/web").json().path("owner").asText())
                .isEqualTo("stack:shop");
        assertThat(cluster.get(SERVICES + "?view=rows&id=/shop/web")
                        .json()
                        .at("/workloads/0/details/owner")
                        .asText())
                .isEqualTo("stack:shop");
    }

    @Test
    void shouldOwnAServiceWithContainers() {
        run("shop", "", "{'kind': 'service', 'id': 'shop/pod', 'cpus': 99, 'containers': {'a': {'command': 'a'}}}");
        assertThat(report("shop").path("state").asText()).isEqualTo("WAITING");
        assertThat(report("shop").path("waiting")).isNotEmpty();

        cluster.delete(STACKS + "/shop");
        settle();

        assertThat(cluster.get(SERVICES + "/shop/pod?view=definition").status()).isEqualTo(404);
    }

    @Test
    void shouldSeeTheChangeOfAChildWithin50Milliseconds() {
        run("shop", "", WEB);
        var exitedAt = cluster.now();

        cluster.exit(task("web"), 1);
        cluster.advance(Duration.ofMillis(500));

        assertThat(Duration.between(exitedAt, Instant.parse(status("changedAt").asText())))
                .isBetween(Duration.ZERO, Duration.ofMillis(50));
    }

    @Test
    void shouldRemoveChildrenInReverseOrderAndKeepTheirVolumes() {
        run("shop", "", DB, WEB);
        var holder = task("db").agent();

        cluster.delete(STACKS + "/shop?purge=true");
        for (int i = 0; i < 6_000 && !commands().isEmpty(); i++) {
            assertThat(commands()).contains("db");
            cluster.advance(Duration.ofMillis(10));
        }
        settle();

        assertThat(cluster.get(STACKS + "/shop").status()).isEqualTo(404);
        assertThat(cluster.get(SERVICES + "?view=ids").json().path("ids")).isEmpty();
        // Without a size, the volume must exist.
        cluster.put(
                SERVICES, json("{'moorage': 1, " + DB.substring(1).replace("'1GiB'", "{'name': 'shop.db--data-0'}")));
        settle();
        assertThat(task("db").agent()).isEqualTo(holder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'kind': 'service', 'id': 'x', 'command': 'x', 'cpus': 'many'} | 0    | child 'service:x' is refused. 'cpus': Must be a number
            {'kind': 'service', 'id': 'free', 'command': 'x'}              | 0    | It already exists, and has no owner
            {'kind': 'service', 'id': 'other/web', 'command': 'x'}         | 0    | It belongs to stack 'other'
            {'kind': 'service', 'id': 'x', 'command': 'x', 'role': 'bank'} | 0    | Its role must be its owner's
            {'kind': 'service', 'id': 'bank', 'command': 'x'}              | 0    | Its ID is in use in another role
            {'kind': 'stack', 'id': 'x', 'children': [{'kind': 'y', 'id': 'z'}]} | 0 | child 'y:z' is refused
            {'kind': 'service', 'id': 'shop/web', 'command': 'x'}          | 0    | It is declared twice
            {'kind': 'nothing', 'id': 'x'}                                 | 0    | No plugin serves the kind 'nothing'
            {'kind': 'stack', 'id': 'shop'}                                | 0    | cycle of owners: stack:shop owns stack:shop
            {'kind': 'service', 'id': 'x', 'command': 'x'}                 | 2000 | it declares 2002 children (limit 2000)
            """)
    void shouldRefuseBadChildrenAndKeepWhatRuns(String child, int padding, String cause) {
        service("'id': 'free', 'command': 'free'");
        service("'id': 'bank', 'command': 'bank', 'role': 'bank', 'source': 'owner:stack:shop'");
        run("other", "", "{'kind': 'service', 'id': 'other/web', 'command': 'other'}");
        run("shop", "", DB, WEB);
        var before = taskIds();
        var stored = cluster.state();
        var fields = "'padding': %d,".formatted(padding);
        var changed = WEB.replace("'web'", "'web 2'");

        for (var query : List.of("?dryRun=true", "")) {
            assertRefused(cluster.put(STACKS + query, stack("shop", fields, changed, child)), cause);
        }
        settle();

        assertThat(cluster.state()).isEqualTo(stored);
        assertThat(report("shop").path("state").asText()).isEqualTo("READY");

        run("shop", later() + fields, changed, child);

        assertThat(report("shop").path("state").asText()).isEqualTo("FAILED");
        assertThat(report("shop").path("message").asText())
                .startsWith("Cannot update stack 'shop': ")
                .contains(cause);
        assertThat(taskIds()).isEqualTo(before);
        run("shop", "", DB, WEB);
        assertThat(report("shop").path("state").asText()).isEqualTo("READY");
        assertThat(taskIds()).isEqualTo(before);
    }

    @Test
    void shouldOwnAnotherOperatorsWorkloadAndRefuseACycleThroughIt() {
        run("shop", "", "{'kind': 'stack', 'id': 'inner', 'children': [%s]}".formatted(WEB));
        assertThat(report("shop").path("state").asText()).isEqualTo("READY");
        assertThat(report("shop").path("tasks").findValuesAsText("id")).isEqualTo(taskIds());

        assertRefused(
                submit("shop", "", "{'kind': 'stack', 'id': 'inner', 'children': [{'kind': 'stack', 'id': 'shop'}]}"),
                "stack:shop owns stack:inner owns stack:shop");
        assertThat(commands()).containsExactly("web");

        cluster.delete(STACKS + "/shop");
        settle();
        assertThat(cluster.get(STACKS + "?view=ids").json().path("ids")).isEmpty();
        assertThat(commands()).isEmpty();
    }

    @Test
    void shouldLimitTheDepthOfOwners() {
        assertRefused(submit("shop", "'mode': 'nest',"), "more than 8 owners above it");

        assertThat(cluster.get(STACKS + "?view=ids").json().path("ids")).isEmpty();
    }

    @Test
    void shouldNotLetAnUntrustedOperatorTakeOverAWorkload() {
        assertRefused(submit("shop", "'mode': 'take-over',", WEB), "may not take over workloads");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetATrustedOperatorTakeOverAWorkloadWithoutARestart(boolean owned) {
        cluster.trustOperators();
        if (owned) {
            run("old", "", WEB);
        } else {
            service("'id': 'shop/web', 'command': 'web', 'port': 80");
            settle();
        }
        var before = taskIds();

        run("shop", "'mode': 'take-over',", WEB);

        assertThat(cluster.get(SERVICES + "/shop/web").json().path("owner").asText())
                .isEqualTo("stack:shop");
        if (owned) {
            assertThat(report("old").path("message").asText()).contains("It belongs to stack 'shop'");
            cluster.delete(STACKS + "/old");
            settle();
            assertThat(cluster.get(STACKS + "/old").status()).isEqualTo(404);
        }
        assertThat(taskIds()).hasSize(1).isEqualTo(before);
        cluster.delete(STACKS + "/shop");
        settle();
        assertThat(taskIds()).isEmpty();
    }

    @Test
    void shouldLetNoTakeOverCloseACycle() {
        cluster.trustOperators();
        var inner = "{'kind': 'stack', 'id': 'inner', 'children': [%s]}".formatted(WEB);
        run("outer", "", inner);

        assertRefused(
                submit(
                        "shop",
                        "'mode': 'take-over',",
                        "{'kind': 'stack', 'id': 'outer', 'children': [%s]}".formatted(inner)),
                "its child 'stack:inner' may have children too");
        run("shop", "'mode': 'take-over',", inner);

        assertThat(report("inner").path("owner").asText()).isEqualTo("stack:shop");
        assertThat(submit("inner", "'mode': 'take-over',", "{'kind': 'stack', 'id': 'shop'}")
                        .body())
                .contains("stack:shop owns stack:inner owns stack:shop");
    }

    @Test
    void shouldRefuseARollbackToChildrenThatAreNoLongerFree() {
        run("shop", "", DB, WEB);
        run("shop", "", DB);
        run("other", "", WEB);

        assertRefused(cluster.post(STACKS + "/shop?action=rollback", ""), "It belongs to stack 'other'");
    }

    @Test
    void shouldChangeNothingInADryRun() {
        var response = cluster.put(STACKS + "?dryRun=true", stack("shop", "", DB, WEB));
        settle();

        assertThat(response.json().path("created").asBoolean()).isTrue();
        assertThat(cluster.get(STACKS + "/shop").status()).isEqualTo(404);
        assertThat(cluster.get(SERVICES + "?view=ids").json().path("ids")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"restart, SUCCEEDED, true", "kill, SUCCEEDED, true", "dance, has no such action, false"})
    void shouldRunAnActionOnAChildOnce(String action, String result, boolean replaces) {
        run("shop", "", WEB);
        var before = taskIds();

        cluster.post(STACKS + "/shop?action=pass", "{\"name\": \"%s\"}".formatted(action));
        settle();

        assertThat(cluster.get(STACKS + "/shop?view=actions")
                        .json()
                        .at("/runs/0")
                        .toString())
                .contains(result);
        assertThat(taskIds()).hasSize(1);
        assertThat(taskIds().equals(before)).isNotEqualTo(replaces);
        assertThat(cluster.get(SERVICES + "/shop/web?view=actions").json().path("runs"))
                .hasSize(replaces ? 1 : 0);
    }

    @Seeds(8)
    void shouldLeaveNoChildIfTheOwnerIsRemovedWhileTheyAreCreated() {
        submit("shop", "'padding': 5,", DB, WEB);
        cluster.advance(Duration.ofMillis(Math.floorMod(cluster.seed(), 8) * 15L));

        cluster.delete(STACKS + "/shop");
        if (cluster.seed() % 2 == 0) {
            cluster.restartMaster();
        }
        settle();
        settle();

        assertThat(cluster.get(STACKS + "/shop").status()).isEqualTo(404);
        assertThat(cluster.get(SERVICES + "?view=ids").json().path("ids")).isEmpty();
        assertThat(commands()).isEmpty();
    }

    @Test
    void shouldGiveARecreatedOwnerNothingOfItsPredecessor() {
        run("shop", "'probeEvery': '5s',", DB, WEB);
        var before = taskIds();

        cluster.delete(STACKS + "/shop");
        assertThat(submit("shop", "", WEB).body()).contains("it is being removed");
        settle();
        settle();
        run("shop", later(), WEB);

        assertThat(status("probe").asText()).isEmpty();
        assertThat(commands()).containsExactly("web");
        assertThat(taskIds()).doesNotContainAnyElementsOf(before);
        assertThat(cluster.get(STACKS + "/shop?view=versions").json().path("versions"))
                .hasSize(1);
    }

    @Test
    void shouldRemoveAnOwnerWhoseOperatorThrowsAndWhoseChildsAgentIsLost() {
        run("shop", "", DB, WEB);
        run("shop", later() + "'mode': 'throw',", DB, WEB);
        var agent = task("db").agent();
        agent.lose();

        cluster.delete(STACKS + "/shop");
        assertThat(report("shop").path("message").asText()).startsWith("Removing service:shop/");
        cluster.advance(Duration.ofMinutes(5));

        assertThat(cluster.get(STACKS + "/shop").status())
                .as("%s", report("shop"))
                .isEqualTo(404);
        agent.comeBack();
        settle();
        assertThat(commands()).isEmpty();
    }

    @Test
    void shouldNeitherRecreateNorRemoveChildrenAfterAFailoverOrARestart() {
        run("shop", "", DB, WEB);
        var before = taskIds();
        var stored = cluster.state();

        cluster.restartScheduler();
        settle();
        cluster.changeLeader();
        settle();

        assertThat(taskIds()).isEqualTo(before);
        assertThat(cluster.state()).isEqualTo(stored);
    }

    @Test
    void shouldSubmitAChildThatChangesInEveryCallOnlyOnceASecond() {
        submit("shop", "'mode': 'churn',");
        cluster.advance(Duration.ofSeconds(20));

        var revisions = new HashSet<String>();
        for (var end = cluster.now().plusSeconds(10); cluster.now().isBefore(end); ) {
            revisions.add(cluster.get(SERVICES + "/churn?view=definition")
                    .json()
                    .path("revision")
                    .asText());
        }

        assertThat(revisions).hasSizeBetween(8, 12);
    }

    @Test
    void shouldKeepTheChildrenOfAnOperatorThatThrows() {
        run("shop", "", DB, WEB);
        var before = taskIds();

        assertRefused(submit("shop", "'mode': 'throw',", WEB), "IllegalStateException: broken");
        run("shop", later() + "'mode': 'throw',", WEB);

        assertThat(report("shop").path("message").asText()).contains("stack 'shop'", "IllegalStateException: broken");
        assertThat(taskIds()).isEqualTo(before);
    }

    @Test
    void shouldValidateADefinitionWithItsRecord() {
        assertThat(submit("shop", "'padding': 13,").body()).contains("Cannot change stack 'shop': 13 is not allowed.");
        assertThat(submit("shop", "'probeEvery': 5,").body()).contains("a duration with a unit");
        assertThat(submit("shop", "'mode': 'other',").body()).contains("'take-over'");
        assertThat(cluster.get(STACKS + "?view=fields").json().path("schema").toString())
                .contains("\"padding\"", "Further empty children.");
    }

    @Test
    void shouldRunChildrenWithTheRoleAndRightsOfTheSubmitter() {
        cluster.actAs(Requester.of(List.of(new Role("team")), LaunchPolicy.NONE));
        run("shop", "'mode': 'publish',", WEB);
        assertThat(cluster.get(SERVICES + "/shop/web").json().path("role").asText())
                .isEqualTo("team");
        assertThat(task("web").info().command().user()).contains(RoleUser.of(new Role("team")));
        assertThat(report("shop").at("/endpoints/0/address").asText()).startsWith("10.0.0.");

        cluster.restartMaster();
        settle();
        var asRoot = WEB.replace("'port'", "'user': 'root', 'port'");
        assertRefused(submit("shop", "", asRoot), "Launch policy rule 'users'");
        run("shop", later(), asRoot);
        cluster.restartMaster();
        settle();

        assertThat(report("shop").path("message").asText()).contains("Launch policy rule 'users'");
    }

    @Test
    void shouldKeepChildrenInTheOwnersRoleIfTheSubmitterMayUseAny() {
        assertRefused(
                submit("shop", "'role': 'team',", WEB.replace("'port'", "'role': 'team/admin', 'port'")),
                "Its role must be its owner's, 'team'.");

        run("shop", "'role': 'team',", WEB.replace("'port'", "'role': null, 'port'"));

        assertThat(cluster.get(SERVICES + "/shop/web").json().path("role").asText())
                .isEqualTo("team");
    }

    @Test
    void shouldNotPublishTheInstancesOfAChildThatAPersonHasMovedToAnotherRole() {
        run("shop", "'role': 'team', 'mode': 'publish',", WEB);

        service("'id': 'shop/web', 'command': 'other', 'port': 80, 'role': 'bank'");
        settle();

        assertThat(commands()).contains("other");
        assertThat(report("shop").path("endpoints")).isEmpty();
        assertThat(report("shop").path("message").asText()).contains("Its ID is in use in another role");
    }

    @Test
    void shouldLetTheOwnerDecideAboutAPersonsChangeAndRecreateARemovedChild() {
        var one = WEB.replace("'port'", "'instances': 1, 'port'");
        run("shop", "", one);

        cluster.post(SERVICES + "/shop/web", "{\"count\": 2}");
        settle();
        assertThat(commands()).containsExactly("web", "web");
        assertThat(status("modified").toString()).contains("shop/web");

        run("shop", "'mode': 'revert',", one);
        assertThat(commands()).containsExactly("web");
        assertThat(status("modified")).isEmpty();

        var before = taskIds();
        cluster.delete(SERVICES + "/shop/web");
        settle();
        assertThat(taskIds()).hasSize(1).isNotEqualTo(before);
    }

    @Test
    void shouldRunProbesAndFinishAnActionAfterAFailover() {
        run("shop", "'probeEvery': '5s',", WEB);
        assertThat(status("probe").asText()).isEqualTo("probe");

        assertThat(cluster.post(STACKS + "/shop?action=greet", "{\"name\": \"ada\"}")
                        .status())
                .isEqualTo(202);
        cluster.restartMaster();
        settle();

        assertThat(cluster.get(STACKS + "/shop?view=actions")
                        .json()
                        .at("/runs/0")
                        .toString())
                .contains("SUCCEEDED", "echo ada");
    }

    @ParameterizedTest
    @CsvSource({
        "web, drain, DRAIN",
        "db, drain, DRAIN",
        "web, restart, UPDATE",
        "db, restart, UPDATE",
        "web, update, UPDATE",
        "web, scale, SCALE"
    })
    void shouldAskTheOwnerBeforeAPlannedStop(String command, String cause, String reason) {
        run("shop", "", command.equals("db") ? DB : WEB);
        var old = task(command);
        prepared = false;

        switch (cause) {
            case "drain" -> cluster.drain(old.agent(), Duration.ofMinutes(10));
            case "restart" -> cluster.post(STACKS + "/shop?action=restart", "");
            case "update" -> submit("shop", "", WEB.replace("'web'", "'web 2'"));
            default -> submit("shop", "", WEB.replace("'port'", "'instances': 0, 'port'"));
        }
        cluster.advance(Duration.ofMinutes(1));
        cluster.restartMaster();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(taskIds()).contains(old.id());
        assertThat(status("stops").asText()).isEqualTo(reason);
        assertThat(cluster.get(SERVICES + "/shop/" + command).body()).contains("Waiting for its owner stack:shop");
        prepared = true;
        cluster.advance(Duration.ofMinutes(1));
        assertThat(taskIds()).doesNotContain(old.id());
        assertThat(report("shop").path("state").asText()).isEqualTo("READY");
    }

    @Test
    void shouldAskBeforeARebalancingStopsAnInstance() {
        cluster.agents().stream().skip(1).forEach(SimulatedAgent::lose);
        run("shop", "", WEB.replace("'port'", "'instances': 3, 'constraints': [['hostname', 'GROUP_BY']], 'port'"));
        cluster.agents().stream().skip(1).forEach(SimulatedAgent::comeBack);
        var before = taskIds();
        prepared = false;

        cluster.post("/v2/rebalance", "");
        cluster.advance(Duration.ofMinutes(2));

        assertThat(taskIds()).containsAll(before);
        assertThat(status("stops").asText()).isEqualTo("MOVE");
        prepared = true;
        cluster.advance(Duration.ofMinutes(3));
        assertThat(cluster.agents())
                .allSatisfy(agent -> assertThat(agent.tasks()).hasSize(1));
    }

    @Test
    void shouldAskBeforeAPoolVacatesAMachine() {
        var resources = Resources.of(4, 4096, 1024).with(Resources.PORTS, Value.Ranges.of(31_000, 31_999));
        var rented = cluster.addAgent("rented", resources, Map.of(MachineAttributes.MACHINE, "m-1"));
        var owned = cluster.agents().subList(0, 3);
        owned.forEach(SimulatedAgent::lose);
        run("shop", "", WEB);
        owned.forEach(SimulatedAgent::comeBack);
        prepared = false;

        Runnable vacate = () -> {
            for (int i = 0; i < 4; i++) {
                cluster.post(SERVICES + "/@vacate?machine=m-1", "");
                cluster.advance(Duration.ofSeconds(30));
            }
        };
        vacate.run();

        assertThat(rented.tasks()).hasSize(1);
        assertThat(status("stops").asText()).isEqualTo("MOVE");
        prepared = true;
        vacate.run();
        assertThat(rented.tasks()).isEmpty();
    }

    @Test
    void shouldAskBeforeADrainStopsAnInstanceThatRunsOnEveryAgent() {
        run("shop", "", WEB.replace("'port'", "'everyAgent': true, 'port'"));
        var agent = task("web").agent();
        prepared = false;

        cluster.drain(agent, Duration.ofMinutes(10));
        cluster.advance(Duration.ofMinutes(2));

        assertThat(agent.tasks()).hasSize(1);
        assertThat(status("stops").asText()).isEqualTo("DRAIN");
        prepared = true;
        cluster.advance(Duration.ofMinutes(1));
        assertThat(agent.tasks()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"web", "db"})
    void shouldEndADrainAtItsDeadlineIfTheOwnerNeverAgrees(String command) {
        run("shop", "", command.equals("db") ? DB : WEB);
        var old = task(command);
        prepared = false;

        cluster.drain(old.agent(), Duration.ofMinutes(2));
        cluster.advance(Duration.ofSeconds(110));
        assertThat(taskIds()).contains(old.id());
        cluster.advance(Duration.ofMinutes(1));

        assertThat(task(command).agent()).isNotEqualTo(old.agent());
    }

    @Test
    void shouldAskBeforeTheDeadlineOfADrainIfAVolumeHasNowhereToGo() {
        run("shop", "", DB.replace("'command'", "'constraints': [['hostname', 'IS', 'a']], 'command'"));
        prepared = false;

        cluster.drain(task("db").agent(), Duration.ofMinutes(3));
        cluster.advance(Duration.ofSeconds(150));

        assertThat(status("stops").asText()).isEqualTo("DRAIN");
    }

    @Seeds(5)
    void shouldFinishAChangeWheneverTheLeaderFails() {
        run("shop", "", DB);

        submit("shop", "'padding': 3,", WEB);
        cluster.advance(Duration.ofMillis(cluster.seed() * 20));
        cluster.powerCycleMaster();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(commands()).containsExactly("web");
        assertThat(cluster.get(SERVICES + "?view=ids").json().path("ids")).hasSize(4);
        assertThat(report("shop").path("state").asText()).isEqualTo("READY");
    }

    @Seeds(2)
    void shouldFollowItsChildrenThroughRandomFaults() {
        run("shop", "'mode': 'publish',", WEB);

        cluster.weather(Duration.ofMinutes(5));

        assertThat(commands()).containsExactly("web");
        assertThat(status("instances")).map(JsonNode::asText).isEqualTo(taskIds());
    }

    private SimulatedResponse submit(String id, String fields, String... children) {
        return cluster.put(STACKS, stack(id, fields, children));
    }

    private static String stack(String id, String fields, String... children) {
        return json("{'moorage': 1, 'kind': 'stack', 'id': '%s', %s 'children': [%s]}"
                .formatted(id, fields, String.join(",", children)));
    }

    /** Returns the field with which the operator declares its new children only after the submission. */
    private String later() {
        return "'notBefore': '%s',".formatted(cluster.now().plusSeconds(10));
    }

    private void service(String fields) {
        var response = cluster.put(SERVICES, json("{'moorage': 1, 'kind': 'service', %s}".formatted(fields)));
        assertThat(response.status()).as(response.body()).isLessThan(300);
    }

    private static void assertRefused(SimulatedResponse response, String cause) {
        assertThat(response.status()).as(response.body()).isEqualTo(422);
        assertThat(response.json().path("message").asText())
                .startsWith("Cannot change stack 'shop': ")
                .contains(cause);
    }

    private void run(String id, String fields, String... children) {
        var answer = submit(id, fields, children);
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        settle();
    }

    /** A simulated task may ignore SIGTERM until its stop timeout. */
    private void settle() {
        cluster.advance(Duration.ofSeconds(35));
        cluster.settle();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private JsonNode report(String id) {
        return cluster.get(STACKS + "/" + id).json();
    }

    private JsonNode status(String field) {
        return report("shop").path("status").path(field);
    }

    private List<String> commands() {
        return cluster.tasks().stream().map(RunningTask::command).sorted().toList();
    }

    private List<String> taskIds() {
        return cluster.tasks().stream().map(RunningTask::id).sorted().toList();
    }

    private RunningTask task(String command) {
        return cluster.tasks().stream()
                .filter(task -> task.command().equals(command))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No task runs '%s': %s".formatted(command, report("shop"))));
    }
}
