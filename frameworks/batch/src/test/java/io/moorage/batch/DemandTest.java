package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.testkit.FakeSharing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemandTest {
    private final BatchHost host = new BatchHost(1);
    private final FakeSharing sharing = host.world().sharing();
    private final AgentId a = host.addAgent("a", 2);
    private final AgentId b = host.addAgent("b", 2);

    @Test
    void shouldReportWhatMayLaunchAndKeepItsPlaceAfterARestart() {
        var submitted = host.world().now();
        submit("job", "'array':10,'concurrency':6,'priority':3,'timeoutSeconds':60");
        submit("later", "'array':1,'after':['job']");
        host.world().advance(Duration.ofMinutes(1));
        host.world().restart();

        assertThat(sharing.demands()).singleElement().satisfies(demand -> {
            assertThat(demand.count()).isEqualTo(6);
            assertThat(demand.priority()).isEqualTo(3);
            assertThat(demand.timeLimit()).contains(Duration.ofMinutes(1));
            assertThat(demand.since()).isEqualTo(submitted);
            assertThat(demand.shapes().getFirst().resources().units(Resources.CPUS))
                    .isEqualTo(1);
        });
        host.start();
        assertThat(sharing.demand("job").map(Demand::count)).contains(2L);
        assertThat(sharing.demand("job").map(Demand::since))
                .contains(host.world().now());
        host.runAll();
        assertThat(sharing.demands()).isEmpty();
    }

    @Test
    void shouldServeEqualPrioritiesInTheOrderOfSubmission() {
        var jobs = List.of("z", "y", "x", "w");
        submit("z", "'array':1,'cpus':2,'constraints':[['hostname','IS','a.host']]");
        submit("y", "'array':2,'gang':true,'constraints':[['hostname','IS','a.host']]");
        submit("x", "'array':1,'cpus':2,'constraints':[['hostname','IS','a.host']]");
        submit("w", "'array':2,'gang':true,'constraints':[['hostname','IS','a.host']]");

        for (var job : jobs) {
            assertThat(host.start()).containsOnly(job);
            host.live().forEach(task -> host.exit(task, 0));
        }
    }

    @Test
    void shouldLaunchOnlyTheNamedJobOnHeldOffers() {
        submit("urgent", "'array':9,'priority':5");
        submit("gang", "'array':3,'gang':true");
        submit("one", "'array':1");

        sharing.offerHeld("gang", a);
        assertThat(host.live()).isEmpty();
        sharing.offerHeld("one", a);
        assertThat(host.live()).extracting(BatchTask::job).containsExactly("one");
        assertThat(host.world().lastFilters().refuse()).isZero();
        sharing.offerHeld("gang", a, b);

        assertThat(host.live()).extracting(BatchTask::job).containsExactly("one", "gang", "gang", "gang");
        assertThat(sharing.demands()).extracting(Demand::id).containsExactly("urgent");
    }

    @Test
    void shouldNeitherHoldOffersNorReviveWhileGangsWait() {
        submit("other", "'array':1");
        host.start();
        submit("gang", "'array':4,'gang':true");
        submit("spread", "'array':3,'gang':true,'constraints':[['hostname','UNIQUE']]");
        host.start(); // The host fails the test if an offer is held.
        host.world().advance(Duration.ofSeconds(1));
        assertThat(host.world().lastFilters().refuse()).isEqualTo(Duration.ofMinutes(10));
        host.world().takeCalls();

        host.world().advance(Duration.ofMinutes(5));

        assertThat(host.world().takeCalls()).noneMatch(call -> call instanceof SchedulerCall.Revive);
        assertThat(sharing.demands()).hasSize(2).allMatch(Demand::together);
        assertThat(sharing.demand("spread")
                        .orElseThrow()
                        .shapes()
                        .getFirst()
                        .agents()
                        .tasksPerAgentMax())
                .isEqualTo(1);
    }

    @Test
    void shouldUseNoAttemptWhenAMemberFailsWhileItsPeerIsPreempted() {
        submit("gang", "'array':2,'gang':true");
        host.start();
        var members = host.live();
        var victim = members.getFirst();

        host.world()
                .send(host.world()
                        .masterStatus(
                                victim.id(),
                                Optional.of(victim.info().agentId()),
                                TaskState.TASK_KILLING,
                                StatusReason.CONTAINER_PREEMPTED));
        host.exit(members.getLast(), 1);
        host.world().evict(victim.id(), TaskState.TASK_KILLED);
        host.start();

        assertThat(host.live()).map(task -> task.variable("MOORAGE_TRY")).containsExactly("1", "1");
        host.exit(host.live().getFirst(), 1);
        host.world().progress();
        assertThat(host.start()).isEmpty();
    }

    private void submit(String id, String fields) {
        host.submit("{'id':'%s','command':'x',%s}".formatted(id, fields));
    }
}
