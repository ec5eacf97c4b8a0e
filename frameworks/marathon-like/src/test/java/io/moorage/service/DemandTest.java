package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.Value;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DemandTest {
    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);
    private final AgentId agent = host.addAgent("a", 4, 100_000, Map.of());

    /** A large app is planned only after the status has been acknowledged. */
    @ParameterizedTest
    @ValueSource(ints = {1, 120})
    void shouldNameACrashedInstanceUntilItIsReplaced(int instances) {
        put("'cpus':0.01,'backoffSeconds':5,'instances':" + instances);
        host.settle(3);
        var crashed = firstTask();

        host.update(crashed, TaskState.TASK_FAILED);

        assertThat(demand().replaces()).containsExactly(crashed);
        var due = host.now().plusSeconds(5);
        host.advance(Duration.ofSeconds(1));
        assertThat(demand().since()).isEqualTo(due);
        assertThat(demand().replaces()).containsExactly(crashed);
        host.advance(Duration.ofSeconds(4));
        put("/other", "'cpus':0.01");
        host.sharing().offerHeld("/app", agent);
        host.advance(Duration.ofMillis(1));
        assertThat(host.live()).hasSize(instances);
        assertThat(host.sharing().demands()).extracting(Demand::id).containsExactly("/other");
    }

    @Test
    void shouldKeepThePlaceOfAnUpgradedInstanceButNotOfASurplusOrPreemptedOne() {
        put("'instances':3,'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}");
        host.settle(3);
        host.evict(firstTask(), TaskState.TASK_KILLED);
        assertThat(demand().replaces()).isEmpty();
        host.settle(3);

        put("'instances':1");
        host.settle(10);
        assertThat(host.sharing().demands()).isEmpty();

        var old = firstTask();
        put("'env':{'NEW':'1'}");
        host.advance(Duration.ofSeconds(10));
        host.progress();
        assertThat(demand().replaces()).containsExactly(old);
    }

    @Test
    void shouldKeepNoPlaceOnAnAgentThatIsGone() {
        put("'cpus':0.01,'instances':120");
        host.settle(3);

        host.update(firstTask(), TaskState.TASK_GONE_BY_OPERATOR);
        host.advance(Duration.ofSeconds(1));

        assertThat(demand().replaces()).isEmpty();
    }

    @Test
    void shouldReportFixedPortsAndTheExecutorOfAPod() {
        host.request("POST", "/v2/pods", """
                {'id':'/app','scaling':{'kind':'fixed','instances':2},'executorResources':{'cpus':0.5,'mem':10},
                 'containers':[{'name':'c','exec':{'command':{'shell':'x'}},'resources':{'cpus':1,'mem':20},
                                'endpoints':[{'name':'http','hostPort':31005}]}]}""");

        assertThat(shape().resources().units(Resources.CPUS)).isEqualTo(1.5);
        assertThat(shape().resources().units(Resources.MEM)).isEqualTo(30);
        assertThat(shape().resources().ports()).isEqualTo(Value.Ranges.of(31_005, 31_005));
        assertThat(shape().agents().tasksPerAgentMax()).isEqualTo(1);
    }

    @Test
    void shouldReportNewVolumesAndThenOnlyWhatTheReservationLacks() {
        put("'disk':5,'container':{'volumes':[{'containerPath':'data','persistent':{'size':64}}]}");
        assertThat(shape().resources().units(Resources.DISK)).isEqualTo(69);
        host.settle(5);

        host.update(firstTask(), TaskState.TASK_FAILED);
        assertThat(host.sharing().demands()).isEmpty();
        host.settle(5);
        put("'instances':0");
        host.settle(20);
        put("'instances':1");

        assertThat(shape().agents().only()).containsExactly(agent);
        assertThat(shape().resources().units(Resources.CPUS)).isEqualTo(1);
        assertThat(shape().resources().units(Resources.DISK)).isEqualTo(5);
    }

    @Test
    void shouldListTheOfferedAgentsThatMatchAnExpressionWhichTheMasterCannotRead() {
        var other = host.addAgent("b", 4);
        put("'cpus':9,'constraints':[['hostname','LIKE','(?!a).*']]");
        assertThat(host.sharing().demands()).isEmpty();

        host.settle(1);

        assertThat(shape().agents().only()).containsExactly(other);
    }

    @Test
    void shouldReportNothingForAnAppThatUsesOnlyReservations() {
        put("'role':'web','acceptedResourceRoles':['web']");

        assertThat(host.sharing().reporting()).isTrue();
        assertThat(host.sharing().demands()).isEmpty();
    }

    private TaskId firstTask() {
        return host.live().getFirst().info().taskId();
    }

    private Demand demand() {
        return host.sharing().demand("/app").orElseThrow();
    }

    private Shape shape() {
        return demand().shapes().getFirst();
    }

    private void put(String fields) {
        put("/app", fields);
    }

    private void put(String id, String fields) {
        var response = host.request("PUT", "/v2/apps" + id + "?force=true", "{'cmd':'serve',%s}".formatted(fields));
        assertThat(response.status()).as(response.body().toUtf8()).isLessThan(300);
    }
}
