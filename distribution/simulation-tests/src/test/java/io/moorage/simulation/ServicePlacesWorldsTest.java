package io.moorage.simulation;

import static io.moorage.simulation.SharedPool.GREEDY;
import static io.moorage.simulation.SharedPool.SERVICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.api.Unavailability;
import io.moorage.engine.command.Command;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services in a cluster that another framework keeps full. */
class ServicePlacesWorldsTest {
    private static final String STOP_FIRST = "'upgradeStrategy':{'minimumHealthCapacity':0,'maximumOverCapacity':0}";

    private final SharedPool pool = new SharedPool(true);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'instances':2,'cpus':3",
                "'instances':2,'cpus':3,'constraints':[['hostname','UNIQUE']]",
                "'instances':2,'cpus':3,'constraints':[['rack','GROUP_BY','2'],['hostname','LIKE','(?i)HOST.']]",
                "'instances':2,'cpus':3,'requirePorts':true,'portDefinitions':[{'port':31099}],'acceptedResourceRoles':['*']"
            })
    void shouldKeepThePlacesOfCrashedInstancesThroughTheBackoff(String fields) {
        pool.app("svc", fields + ",'backoffSeconds':8");
        pool.await("svc", 2, 10);
        pool.fill(4);

        pool.crash("svc");
        pool.run(5);

        assertThat(pool.tasks("svc")).isEmpty();
        assertThat(pool.tasks(GREEDY)).hasSize(4);
        pool.await("svc", 2, 20);
    }

    @Test
    void shouldKeepThePlaceOfAPodWithItsExecutor() {
        pool.send(SERVICE, "POST", "/v2/pods", """
                {'id':'/pod','executorResources':{'cpus':1,'mem':32},'containers':[
                 {'name':'main','exec':{'command':{'shell':'run'}},'resources':{'cpus':2,'mem':32}},
                 {'name':'side','exec':{'command':{'shell':'run'}},'resources':{'cpus':1,'mem':32}}]}""");
        pool.await("main", 1, 10);
        pool.fill(8);
        var side = pool.tasks("side");

        pool.crash("main");
        pool.run(15);

        assertThat(pool.tasks("main")).hasSize(1);
        assertThat(pool.tasks("side")).hasSize(1).isNotEqualTo(side);
    }

    @Test
    void shouldKeepThePlaceThroughARestartAndAnUpdateButNotAfterScalingDown() {
        pool.app("svc", "'instances':2,'cpus':3," + STOP_FIRST);
        pool.await("svc", 2, 10);
        pool.fill(4);
        var first = pool.tasks("svc");

        pool.send(SERVICE, "POST", "/v2/apps/svc/restart", "");
        pool.run(15);
        var second = pool.tasks("svc");
        pool.app("svc", "'env':{'NEW':'1'}");
        pool.run(15);

        assertThat(second).hasSize(2).doesNotContainAnyElementsOf(first);
        assertThat(pool.tasks("svc")).hasSize(2).doesNotContainAnyElementsOf(second);
        pool.send(SERVICE, "PUT", "/v2/apps/svc", "{'instances':1}");
        pool.await(GREEDY, 10, 12);
        pool.send(SERVICE, "DELETE", "/v2/apps/svc", "");
        pool.await(GREEDY, 16, 12);
    }

    @Test
    void shouldGiveUpThePlaceDuringALongBackoff() {
        pool.app("svc", "'cpus':4,'backoffSeconds':200");
        pool.await("svc", 1, 10);
        pool.fill(8);

        pool.crash("svc");

        pool.await(GREEDY, 16, 40);
    }

    @Test
    void shouldPreemptNothingOnAnAgentThatIsAboutToBeMaintained() {
        pool.fill(16);
        pool.preemptForWeb(GREEDY, 8);
        var window = new MaintenanceWindow(
                List.of(new MachineId(Optional.of("host0"), Optional.of("10.0.0.0"))),
                new Unavailability(pool.cluster.world().now().plusSeconds(600), Optional.empty()));
        var schedule = new MaintenanceSchedule(List.of(window));
        pool.cluster.master().operate(ticket -> new Command.UpdateMaintenanceSchedule(ticket, schedule), () -> {});

        pool.app("svc", "'cpus':1,'constraints':[['rack','IS','0']]");
        pool.run(60);

        assertThat(pool.cluster.world().reached()).doesNotContainKey("reason CONTAINER_PREEMPTED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'cpus':5                                                       | 0 | 0
            'cpus':1,'constraints':[['rack','IS','7']]                     | 0 | 0
            'cpus':1,'constraints':[['rack','UNLIKE','[01]']]              | 0 | 0
            'cpus':1,'constraints':[['hostname','LIKE','(?!host).*']]      | 0 | 0
            'cpus':1,'requirePorts':true,'portDefinitions':[{'port':80}]   | 0 | 0
            'cpus':1,'acceptedResourceRoles':['web']                       | 0 | 0
            'cpus':1,'container':{'volumes':[{'containerPath':'d','persistent':{'size':9999}}]} | 0 | 0
            'cpus':1,'constraints':[['rack','IS','1.0']]                   | 1 | 2
            'cpus':1,'instances':3,'constraints':[['hostname','UNIQUE']]   | 2 | 4
            'cpus':1,'instances':3,'constraints':[['rack','UNIQUE']]       | 2 | 4
            'cpus':3,'instances':2,'constraints':[['rack','CLUSTER']]      | 1 | 6
            'cpus':1,'container':{'volumes':[{'containerPath':'d','persistent':{'size':9}}]} | 1 | 2
            """)
    void shouldPreemptOnlyForInstancesThatThenStart(String fields, int instances, int preempted) {
        pool.fill(16);
        var before = pool.tasks(GREEDY);
        pool.preemptForWeb(GREEDY, 8);

        pool.app("svc", fields);
        pool.run(120);

        assertThat(pool.tasks("svc")).hasSize(instances);
        assertThat(pool.tasks(GREEDY)).hasSize(16 - preempted).isSubsetOf(before);
    }
}
