package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EveryAgentTest {
    private static final String POD = """
            {'id':'/logs','everyAgent':true,
             'containers':[{'name':'c','exec':{'command':{'shell':'v1'}},'resources':{'cpus':1}}]}""";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private final AgentId a = agent("a", "r1");
    private final AgentId b = agent("b", "r1");
    private final AgentId c = agent("c", "r2");

    private AgentId agent(String name, String rack) {
        return host.addAgent(name, 4, 10_000, Map.of("rack", new Value.Text(rack)));
    }

    private void put(String fields) {
        var response = host.request("PUT", "/v2/apps/logs?force=true", "{'everyAgent':true,%s}".formatted(fields));
        assertThat(response.status()).as(response.body().toUtf8()).isLessThan(300);
    }

    private void start(String fields) {
        put("'cmd':'v1'" + fields);
        host.settle(3);
    }

    private List<AgentId> agentsOf(String command) {
        return host.live().stream()
                .filter(task -> task.info().command().value().equals(command))
                .map(task -> task.info().agentId())
                .toList();
    }

    private List<TaskId> tasks() {
        return host.live().stream().map(task -> task.info().taskId()).toList();
    }

    private JsonNode app() {
        return host.get("/v2/apps/logs?embed=moorage.explain").get("app");
    }

    private void assertRejected(String method, String path, String body, String message) {
        var response = host.request(method, path, body);
        assertThat(response.body().toUtf8()).contains(message);
        assertThat(response.status()).isEqualTo(422);
    }

    @Test
    void shouldTellTheMasterWhatNewAgentsMustKeepUntilTheAppIsRemoved() {
        start(",'cpus':0.3");
        host.restart();
        host.settle(3);
        assertThat(host.capacity().everyAgent()).singleElement().satisfies(demand -> {
            assertThat(demand.id()).isEqualTo("/logs");
            assertThat(demand.shapes().getFirst().resources().units("cpus")).isEqualTo(0.3);
            assertThat(demand.shapes().getFirst().agents().only()).isEmpty();
        });

        host.request("DELETE", "/v2/apps/logs", "");
        host.settle(3);

        assertThat(host.capacity().everyAgent()).isEmpty();
    }

    @Test
    void shouldFollowTheMatchingAgents() {
        start(",'constraints':[['rack','LIKE','r1']]");
        assertThat(agentsOf("v1")).containsExactlyInAnyOrder(a, b);
        assertThat(app().get("deployments")).isEmpty();

        var d = agent("d", "r1");
        agent("e", "r2");
        host.settle(3);
        assertThat(agentsOf("v1")).containsExactlyInAnyOrder(a, b, d);
        assertThat(app().get("tasksDesired").asInt()).isEqualTo(3);

        put("'constraints':[['rack','IS','r2'],['hostname','UNLIKE','e.*']]");
        host.settle(5);
        assertThat(agentsOf("v1")).containsExactly(c);
        assertThat(app().get("deployments")).isEmpty();
    }

    @Test
    void shouldKeepItsInstancesThroughOutagesAndMaintenance() {
        start("");
        var before = tasks();

        host.agentDown(a);
        host.maintainAgent(b, Duration.ofMinutes(1));
        host.settle(5);
        host.restartQuietly();
        host.settle(5);
        host.restart();
        host.agentUp(a);
        host.settle(5);

        assertThat(tasks()).hasSize(3).isEqualTo(before);
    }

    @Test
    void shouldRestartAnInstanceOnlyOnItsOwnAgent() {
        start("");
        host.maintainAgent(a, Duration.ofMinutes(1));
        host.update(host.tasksOn(a).getFirst().info().taskId(), TaskState.TASK_FAILED);
        host.drainAgent(b);
        host.settle(5);
        assertThat(agentsOf("v1")).containsExactlyInAnyOrder(a, c);
        assertThat(host.sharing().demands()).isEmpty();
        assertThat(app().at("/moorage.explain/lastExits")).hasSize(1);

        host.reactivateAgent(b);
        host.settle(5);
        assertThat(agentsOf("v1")).containsExactlyInAnyOrder(a, b, c);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "0.3, 1", "0, 0"})
    void shouldUpgradeInPlaceWithinTheHealthCapacity(double capacity, long least) {
        start(",'upgradeStrategy':{'minimumHealthCapacity':%s}".formatted(capacity));

        put("'cmd':'v2'");

        long fewest = 3;
        for (int i = 0; i < 20; i++) {
            host.offer();
            assertThat(host.live()).extracting(task -> task.info().agentId()).doesNotHaveDuplicates();
            fewest = Math.min(
                    fewest,
                    host.live().stream()
                            .filter(task -> task.state() == TaskState.TASK_RUNNING && !task.killWanted())
                            .count());
            host.progress();
            host.advance(Duration.ofSeconds(1));
        }
        assertThat(fewest).isEqualTo(least);
        assertThat(agentsOf("v2")).containsExactlyInAnyOrder(a, b, c);
        assertThat(app().get("deployments")).isEmpty();
    }

    @Test
    void shouldStopABrokenUpgradeAtOneAgentAndRollItBack() {
        start(",'upgradeStrategy':{'progressDeadlineSeconds':20,'autoRollback':true}");
        host.settle(60);

        put("'cmd':'v2','cpus':5");
        host.settle(10);
        assertThat(agentsOf("v1")).hasSize(2);

        host.settle(25);
        assertThat(agentsOf("v1")).containsExactlyInAnyOrder(a, b, c);
    }

    @Test
    void shouldReplaceNothingUntilAllAgentsAreKnown() {
        start("");
        host.restartQuietly();
        host.recovered(a);

        put("'cmd':'v2'");
        host.settle(5);
        assertThat(agentsOf("v1")).hasSize(3);
        assertThat(app().get("deployments")).hasSize(1);

        host.recoveredAll();
        host.settle(12);
        assertThat(agentsOf("v2")).hasSize(3);
    }

    @Test
    void shouldWaitForItsDependencies() {
        host.request("PUT", "/v2/apps", """
                [{'id':'/db','cmd':'db','cpus':5},{'id':'/logs','cmd':'v1','everyAgent':true,'dependencies':['/db']}]""");
        host.settle(3);
        assertThat(host.live()).isEmpty();

        host.addAgent("large", 8);
        host.settle(5);
        assertThat(agentsOf("v1")).hasSize(4);
    }

    @Test
    void shouldReportDemandForAFullAgentAndNameIt() {
        host.request("POST", "/v2/apps", "{'id':'/big','cmd':'big','cpus':4,'constraints':[['rack','IS','r2']]}");
        host.settle(3);

        start("");

        assertThat(host.sharing().demands()).singleElement().satisfies(demand -> {
            var shape = demand.shapes().getFirst();
            assertThat(shape.count()).isEqualTo(1);
            assertThat(shape.agents().only()).containsExactly(c);
        });
        assertThat(app().at("/moorage.explain/sentences").toString())
                .contains("2 of 3 instances running.", "Waiting for free resources on agent", "c.host")
                .doesNotContain("a.host", "b.host");
    }

    @Test
    void shouldRunAPodThatIsDrainedLastAndCannotBeScaled() {
        assertThat(host.request("POST", "/v2/pods", POD).status()).isEqualTo(201);
        host.restart();
        host.settle(3);

        assertThat(agentsOf("v1")).containsExactlyInAnyOrder(a, b, c);
        assertThat(host.live()).allMatch(task -> task.info().labels().containsKey(DrainConfig.LAST_LABEL));
        assertRejected("PUT", "/v2/pods/logs", POD.replace("true", "true,'scaling':{'instances':1}"), "cannot be set");
    }

    @Test
    void shouldRejectScalingButAcceptItsOwnDefinition() {
        start("");
        var before = tasks();

        assertRejected("PATCH", "/v2/apps/logs", "{'instances':1}", "cannot be set or scaled");
        assertRejected("DELETE", "/v2/apps/logs/tasks?scale=true", "", "cannot be set or scaled");
        assertRejected("PATCH", "/v2/apps/logs", "{'everyAgent':false}", "Cannot be changed");
        assertThat(host.request("PUT", "/v2/groups", "{'scaleBy':2}").status()).isEqualTo(200);
        assertThat(host.requestExactly("PUT", "/v2/apps/logs?partialUpdate=false", app().toString())
                        .status())
                .isEqualTo(200);

        host.settle(3);
        assertThat(tasks()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            "'instances':2"                                                    | cannot be set
            "'autoscale':{'minInstances':1,'maxInstances':2,'cpuPercent':70}"  | Remove one of them
            "'upgradeStrategy':{'canaries':1}"                                 | never runs two
            "'constraints':[['hostname','UNIQUE']]"                            | hostname UNIQUE
            "'labels':{'MARATHON_SINGLE_INSTANCE_APP':'true'}"                 | only one instance
            "'container':{'volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':1}}]}" | Use a host volume
            """)
    void shouldRejectConflictingSettings(String field, String message) {
        assertRejected("POST", "/v2/apps", "{'id':'/logs','cmd':'v1','everyAgent':true,%s}".formatted(field), message);
    }
}
