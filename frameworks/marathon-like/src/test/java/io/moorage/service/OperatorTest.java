package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                SERVICES,
                json("{'moorage': 1, 'role': 'stateful', "
                        + DB.substring(1).replace("'1GiB'", "{'name': 'shop.db--data-0'}")));
        settle();
        assertThat(task("db").agent()).isEqualTo(holder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'kind': 'service', 'id': 'x', 'command': 'x', 'cpus': 'many'} | 0    | child 'service:x' is refused. 'cpus': Must be a number
            {'kind': 'service', 'id': 'free', 'command': 'x'}              | 0    | It already exists, and has no owner
            {'kind': 'service', 'id': 'other/web', 'command': 'x'}         | 0    | It belongs to stack 'other'
            {'kind': 'service', 'id': 'x', 'command': 'x', 'role': 'bank'} | 0    | Its role must be its owner's
            {'kind': 'service', 'id': 'shop/web', 'command': 'x'}          | 0    | It is declared twice
            {'kind': 'nothing', 'id': 'x'}                                 | 0    | No plugin serves the kind 'nothing'
            {'kind': 'stack', 'id': 'shop'}                                | 0    | cycle of owners: stack:shop owns stack:shop
            {'kind': 'service', 'id': 'x', 'command': 'x'}                 | 2000 | it declares 2002 children (limit 2000)
            """)
    void shouldRefuseBadChildrenAndKeepWhatRuns(String child, int padding, String cause) {
        cluster.put(SERVICES, json("{'moorage': 1, 'kind': 'service', 'id': 'free', 'command': 'free'}"));
        run("other", "", "{'kind': 'service', 'id': 'other/web', 'command': 'other'}");
        run("shop", "", DB, WEB);
        var before = taskIds();

        run("shop", "'padding': %d,".formatted(padding), WEB.replace("'web'", "'web 2'"), child);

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

        run("shop", "", "{'kind': 'stack', 'id': 'inner', 'children': [{'kind': 'stack', 'id': 'shop'}]}");
        assertThat(report("shop").path("message").asText()).contains("stack:shop owns stack:inner owns stack:shop");
        assertThat(commands()).containsExactly("web");

        cluster.delete(STACKS + "/shop");
        settle();
        assertThat(cluster.get(STACKS + "?view=ids").json().path("ids")).isEmpty();
        assertThat(commands()).isEmpty();
    }

    @Test
    void shouldLimitTheDepthOfOwners() {
        run("shop", "'mode': 'nest',");

        assertThat(report("shop").path("message").asText()).contains("more than 8 owners above it");
    }

    @Test
    void shouldNotLetAnUntrustedOperatorTakeOverAWorkload() {
        run("shop", "'mode': 'take-over',", WEB);

        assertThat(report("shop").path("message").asText()).contains("may not take over", "--trust");
    }

    @Test
    void shouldKeepTheChildrenOfAnOperatorThatThrows() {
        run("shop", "", DB, WEB);
        var before = taskIds();

        run("shop", "'mode': 'throw',", WEB);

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
        run("shop", "", WEB.replace("'port'", "'user': 'root', 'port'"));

        assertThat(report("shop").path("message").asText()).contains("Launch policy rule 'users'");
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
        return cluster.put(
                STACKS,
                json("{'moorage': 1, 'kind': 'stack', 'id': '%s', %s 'children': [%s]}"
                        .formatted(id, fields, String.join(",", children))));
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
