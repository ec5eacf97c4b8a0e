package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.TurnScheduler;
import io.moorage.workload.offer.Sizes;
import io.moorage.workload.spec.TaskBuilder;
import io.moorage.workload.spec.TaskSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FakeSharingTest {
    private static final TaskId WORKER = new TaskId("worker");

    private final SchedulerHost host = new SchedulerHost(new Elastic(), 1);
    private final FakeSharing sharing = host.sharing();

    @Test
    void shouldShowReportsAndDeliverHeldOffersAndReleaseRequests() {
        var agent = host.addAgent("a", 2);
        assertThatThrownBy(() -> sharing.offerHeld("typo", agent)).hasMessageContaining("[pool]");

        sharing.offerHeld("pool", agent);

        assertThat(sharing.demands()).isEmpty();
        assertThat(sharing.elastic()).containsExactly(new ElasticTasks("pool", List.of(WORKER), 1));
        assertThat(sharing.answer(sharing.requestRelease(Role.DEFAULT, true, WORKER)))
                .isEqualTo(FakeSharing.Answer.NONE);
        assertThat(sharing.answer(sharing.requestRelease(Role.DEFAULT, false, WORKER)))
                .isEqualTo(FakeSharing.Answer.ACCEPTED);
        host.restart();
        assertThat(sharing.elastic()).isEmpty();
    }

    /** Wants one worker, and accepts requests to stop it while it is busy. */
    private static final class Elastic implements SchedulerFactory {
        @Override
        public SchedulerDescription describe() {
            return TurnScheduler.describe("elastic", List.of());
        }

        @Override
        public Scheduler create(Start start) {
            var demand = Demand.of("pool", Role.DEFAULT, Shape.of(Resources.of(1, 0, 0), 1), start.now());
            return delivery -> new Batch(
                    switch (delivery.event()) {
                        case SchedulerEvent.Subscribed subscribed ->
                            List.of(new SchedulerCall.ReportDemand(List.of(demand), List.of(), true));
                        case SchedulerEvent.Offers offers ->
                            launch(offers.offers().getFirst());
                        case SchedulerEvent.ReleaseRequested release ->
                            answer(release.requests().getFirst());
                        default -> List.of();
                    });
        }

        private static List<SchedulerCall> launch(Offer offer) {
            var task = new TaskBuilder(TaskSpec.ofShell("work", new Sizes(1, 0, 0), Role.DEFAULT), Map.of())
                    .build(WORKER, "worker", offer.agentId());
            return List.of(
                    new SchedulerCall.Put("task/worker", Blob.utf8("1")),
                    new SchedulerCall.Accept(
                            List.of(offer.id()), List.of(new SchedulerCall.Launch(List.of(task))), Filters.NONE),
                    new SchedulerCall.ReportDemand(
                            List.of(), List.of(offer.heldFor().orElseThrow()), false),
                    new SchedulerCall.ReportElastic(new ElasticTasks("pool", List.of(WORKER), 1)));
        }

        private static List<SchedulerCall> answer(ReleaseRequest request) {
            return request.idleOnly()
                    ? List.of()
                    : List.of(new SchedulerCall.AcceptInverseOffers(List.of(request.id()), Filters.NONE));
        }
    }
}
