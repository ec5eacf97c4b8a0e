package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RebalanceTest {
    private static final String PATH = "/v2/rebalance";
    private static final String VACATE = "/moorage/v1/workloads/service/@vacate?machine=";

    private final SchedulerHost host = new SchedulerHost(new ConfiguredFactory(Map.of("master_region", "eu")), 1);

    @ParameterizedTest
    @ValueSource(
            strings = {"", ",'constraints':[['@zone','GROUP_BY']]", ",'upgradeStrategy':{'minimumHealthCapacity':0}"})
    void shouldSpreadAsPlannedWithinTheBudgetAndThenMoveNothing(String fields) {
        zone("a", 16);
        deploy("web", 7, fields);
        zone("b", 16);
        zone("c", 16);
        assertThat(plan().path("moves").findValuesAsText("to")).containsExactly("b.host", "c.host", "b.host", "c.host");
        assertThat(host.tasks()).hasSize(7);
        host.takeCalls();

        start();
        finish(() -> assertThat(host.serving("web")).hasSizeBetween(7, 9));
        rebalance();

        assertThat(agents()).isEqualTo("aaabbcc");
        assertThat(host.tasks()).hasSize(11);
        assertThat(host.takeCalls())
                .noneMatch(call -> call instanceof SchedulerCall.ReportDemand report
                        && !report.changed().isEmpty());
        assertThat(host.committed().keySet()).noneMatch(key -> key.startsWith("rebalance"));
        assertThat(host.suppressed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    no-room    | 0.5 | 'cpus':1
    constraint | 8   | 'constraints':[['moorage.machine','IS','r']]
    constraint | 8   | 'constraints':[['hostname','CLUSTER']]
    surge      | 8   | 'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}
    deployment | 8   | 'upgradeStrategy':{'minHealthySeconds':500}
    volume     | 8   | 'container':{'type':'MESOS','volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':1}}]}
    volume     | 8   | 'container':{'type':'MESOS','volumes':[{'containerPath':'/d','mode':'RW','hostPath':'/srv/d'}]}
    """)
    void shouldExplainWhyAnInstanceStays(String reason, double cpus, String field) {
        rented("r");
        deploy("web", 2, "," + field);
        zone("a", cpus);
        assertThat(plan().path("stays").findValuesAsText("reason")).containsExactly(reason, reason);
        rebalance();
        assertThat(host.tasks()).hasSize(2);
    }

    @Test
    void shouldMoveNothingIfTheEmptyZonesAreFullExcludedOrLeaving() {
        zone("a", 16);
        deploy("web", 4, ",'constraints':[['hostname','UNLIKE','c.host']]");
        zone("b", 0.5);
        zone("c", 16);
        host.maintainAgent(zone("d", 16), Duration.ofMinutes(5));
        rebalance();
        assertThat(host.tasks()).hasSize(4);
    }

    @Test
    void shouldKeepOtherConstraintsWhileSpreading() {
        zone("a", 16);
        host.addAgent("e", 16, new FaultDomain("eu", "a"));
        deploy("web", 4, ",'constraints':[['hostname','GROUP_BY'],['@zone','CLUSTER']]");
        zone("b", 16);
        rebalance();
        assertThat(agents()).isEqualTo("aaee");
        assertThat(host.tasks()).hasSize(4);
    }

    @Test
    void shouldNeverMoveFromAnOwnedAgentToARentedOne() {
        zone("a", 16);
        deploy("web", 4, ",'constraints':[['hostname','GROUP_BY']]");
        rented("r");
        rebalance();
        assertThat(agents()).isEqualTo("aaaa");
    }

    @Test
    void shouldNotPlanTheSameRoomForTwoRoles() {
        rented("r");
        deploy("one", 1, ",'role':'x'");
        deploy("two", 1, ",'role':'y'");
        zone("a", 1);
        assertThat(plan().findValuesAsText("reason")).containsExactly("rented", "no-room");
    }

    @Test
    void shouldUseTheRoomThatAnotherServiceFrees() {
        zone("a", 2);
        deploy("web", 2, "");
        rented("r");
        deploy("api", 1, ",'constraints':[['hostname','UNLIKE','b.host']]");
        zone("b", 1);
        rebalance();
        assertThat(agents()).isEqualTo("aab");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 5, 14, 22})
    void shouldContinueAfterAFailover(int seconds) {
        rented("r");
        deploy("web", 2, "");
        zone("a", 8);
        start();
        run(seconds);
        host.restart();
        finish(() -> assertThat(host.serving("web")).hasSizeBetween(2, 3));
        assertThat(agents()).isEqualTo("aa");
        assertThat(host.tasks()).hasSize(4);
    }

    @Test
    void shouldKeepTheOldInstanceAndStopTryingIfItsReplacementCrashes() {
        rented("r");
        deploy("web", 1, "");
        var owned = zone("a", 8);
        host.request("POST", VACATE + "r", "");
        run(8);
        host.update(host.tasksOn(owned).getFirst().info().taskId(), TaskState.TASK_FAILED);
        host.request("POST", VACATE + "r", "");
        run(60);
        assertThat(agents()).isEqualTo("r");
        assertThat(host.tasks()).hasSize(2);
        assertThat(host.get(PATH).at("/failures/0/message").asText()).contains("the old instance stays");
        rebalance();
        assertThat(agents()).isEqualTo("a");
    }

    @Test
    void shouldStopAReplacementThatNeverBecomesHealthy() {
        rented("r");
        deploy("web", 1, ",'healthChecks':[{'protocol':'COMMAND','command':{'value':'x'}}]");
        host.update(
                host.live().getFirst().info().taskId(), TaskState.TASK_RUNNING, Optional.of(true), Optional.empty());
        var owned = zone("a", 8);
        start();
        run(6);
        host.update(
                host.tasksOn(owned).getFirst().info().taskId(),
                TaskState.TASK_RUNNING,
                Optional.of(false),
                Optional.empty());
        host.advance(Duration.ofMinutes(11));
        run(2);
        assertThat(agents()).isEqualTo("r");
    }

    @Test
    void shouldVacateOnlyTheNamedMachines() {
        rented("r");
        rented("s");
        deploy("web", 2, ",'constraints':[['hostname','UNIQUE']]");
        zone("a", 8);
        zone("b", 8);
        host.request("POST", VACATE + "s", "");
        run(60);
        assertThat(agents()).isEqualTo("ar");
    }

    @Test
    void shouldMoveAndShowOnlyTheCallersServices() {
        rented("r");
        deploy("mine", 1, ",'role':'x'");
        deploy("other", 1, ",'role':'y'");
        zone("a", 8);
        host.actAs(new Requester(
                Optional.of("team"), List.of(new Role("x")), LaunchPolicy.NONE, Requester.UNRESTRICTED.users()));
        assertThat(plan().findValuesAsText("service")).containsExactly("/mine");
        assertThat(host.request("POST", PATH + "?id=other", "").status()).isEqualTo(404);
        assertThat(host.request("POST", VACATE + "r", "").status()).isEqualTo(403);
        rebalance();
        assertThat(agents()).isEqualTo("a");
        assertThat(host.tasks()).hasSize(3);
    }

    @Test
    void shouldLimitTheMovesInTheClusterAndStartNoMoreAfterACancel() {
        zone("a", 16);
        deploy("web", 220, ",'cpus':0.01,'ports':[]");
        zone("b", 16);
        start();
        run(6);
        assertThat(host.get(PATH).path("moving")).hasSize(50);
        host.request("DELETE", PATH, "");
        finish(() -> {});
        assertThat(agents()).isEqualTo("a".repeat(170) + "b".repeat(50));
    }

    @Test
    void shouldMoveAPod() {
        rented("r");
        host.request("POST", "/v2/pods", "{'id':'p','containers':[{'name':'c','exec':{'command':{'shell':'run'}}}]}");
        run(4);
        var owned = zone("a", 8);
        rebalance();
        assertThat(host.live()).hasSize(1).isEqualTo(host.tasksOn(owned));
    }

    @Test
    void shouldRejectARequestThatMayMeanLessThanItWouldDo() {
        assertThat(host.request("POST", PATH + "?dryRun=true", "").status()).isEqualTo(422);
        assertThat(host.request("POST", PATH + "?plan=true", "").status()).isEqualTo(422);
        assertThat(host.request("POST", PATH, "{'id':'web'}").status()).isEqualTo(422);
    }

    private AgentId zone(String name, double cpus) {
        return host.addAgent(name, cpus, new FaultDomain("eu", name));
    }

    private void rented(String name) {
        host.addAgent(name, 8, 4096, Map.of(MachineAttributes.MACHINE, new Value.Text(name)));
    }

    private void deploy(String id, int instances, String fields) {
        var response = host.request(
                "POST",
                "/v2/apps",
                "{'id':'%s','cmd':'run','mem':1,'instances':%d%s}".formatted(id, instances, fields));
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(201);
        run(5);
    }

    private JsonNode plan() {
        assertThat(host.request("GET", PATH + "?plan=true", "").status()).isEqualTo(202);
        run(3);
        return host.get(PATH + "?plan=true").path("plan");
    }

    private void start() {
        assertThat(host.request("POST", PATH, "").status()).isEqualTo(200);
    }

    private void rebalance() {
        start();
        finish(() -> {});
    }

    private void finish(Runnable check) {
        for (int second = 0; host.get(PATH).path("active").asBoolean(); second++) {
            assertThat(second).isLessThan(200);
            run(1);
            check.run();
        }
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            host.offer();
            host.progress();
            host.advance(Duration.ofSeconds(1));
        }
    }

    private String agents() {
        return host.get("/v2/tasks").findValuesAsText("slaveId").stream()
                .sorted()
                .collect(Collectors.joining());
    }
}
