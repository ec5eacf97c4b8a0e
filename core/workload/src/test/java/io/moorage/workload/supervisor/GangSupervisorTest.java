package io.moorage.workload.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.ReportDemand;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Deliveries;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.gang.Member;
import io.moorage.workload.offer.Agents;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.TaskSpec;
import io.moorage.workload.state.StateStore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GangSupervisorTest {
    private static final SchedulerEvent SUBSCRIBED = new SchedulerEvent.Subscribed(new FrameworkId("f"));

    private final GangSupervisor supervisor = new GangSupervisor(
            TurnScheduler.describe("f", List.of()).framework(), new StateStore(Map.of()), task -> Map.of());

    @BeforeEach
    void wantTwoPairs() {
        var spec = TaskSpec.ofShell("run", new Sizes(1, 0, 0), Role.DEFAULT);
        var pair = List.of(new Member("worker", 0, spec, 0), new Member("worker", 1, spec, 0));
        supervisor.want("one", pair);
        supervisor.want("two", pair);
    }

    @Test
    void shouldReportNothingUnlessAskedTo() {
        assertThat(handle(SUBSCRIBED)).noneMatch(ReportDemand.class::isInstance);
    }

    @Test
    void shouldReportWaitingGangsAndLaunchTheOneThatAnOfferIsHeldFor() {
        supervisor.reportDemand();

        assertThat(handle(SUBSCRIBED))
                .filteredOn(ReportDemand.class::isInstance)
                .flatMap(call -> ((ReportDemand) call).changed())
                .extracting(Demand::id)
                .containsExactly("one", "two");
        assertThat(handle(new SchedulerEvent.Offers(List.of(Agents.heldFor("two", Agents.offer("o", "a", 4))))))
                .contains(new ReportDemand(List.of(), List.of("two"), false));
    }

    private List<SchedulerCall> handle(SchedulerEvent event) {
        var turn = Deliveries.turn();
        supervisor.on(turn, event);
        supervisor.settle(turn);
        return turn.toBatch().calls();
    }
}
