package io.moorage.engine.command.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusUuid;
import io.moorage.api.scheduler.SchedulerCall.AcknowledgeOperationStatus;
import io.moorage.api.scheduler.SchedulerCall.OperationReference;
import io.moorage.api.scheduler.SchedulerCall.ReconcileOperations;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What became of an operation is told until the framework says that it knows. */
class OperationFeedbackTest {
    private static final OperationId ID = new OperationId("o0");

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework framework =
            new FakeFramework(scene, "web").in("web").subscribe();

    private void reserve() {
        framework.convert(
                framework.offerOf(agent),
                new Reserve(Resources.of(1, 64, 0).reserve(Reservation.dynamic(new Role("web"), Optional.empty()))));
    }

    private List<OperationStatus> told() {
        return framework.operationStatuses();
    }

    private void acknowledge(StatusUuid uuid) {
        framework.call(new AcknowledgeOperationStatus(ID, uuid));
    }

    @Test
    void shouldTellAgainEachTimeAfterTwiceAsLong() {
        // given
        reserve();

        // when, then
        scene.advance(Duration.ofSeconds(9));
        assertThat(told()).hasSize(1);
        scene.advance(Duration.ofSeconds(1));
        assertThat(told()).hasSize(2);
        scene.advance(Duration.ofSeconds(20));
        assertThat(told()).hasSize(3);
        scene.advance(Duration.ofHours(2));
        assertThat(told()).hasSizeBetween(18, 22);
        assertThat(told().stream().distinct()).hasSize(1);
    }

    @Test
    void shouldTellNobodyWhoHasAcknowledged() {
        // given
        reserve();

        // when
        acknowledge(new StatusUuid("another"));
        scene.advance(Duration.ofSeconds(10));
        acknowledge(told().getFirst().uuid().orElseThrow());
        scene.advance(Duration.ofHours(1));

        // then
        assertThat(told()).hasSize(2);
        assertThat(scene.state()
                        .decided()
                        .framework(framework.id())
                        .orElseThrow()
                        .operations())
                .isEmpty();
    }

    @Test
    void shouldTellWhoComesBackToTheNextMaster() {
        // given
        reserve();
        var before = told().getFirst();
        framework.forgetHeard();

        // when
        scene.takeOver();
        framework.subscribe();

        // then
        assertThat(told()).containsExactly(before);
        scene.advance(Duration.ofSeconds(10));
        assertThat(told().size()).isGreaterThan(1);
    }

    @Test
    void shouldAnswerWhoAsksWhatIsKnown() {
        // given
        reserve();
        var gone = scene.agent("gone");
        scene.submit(new Command.MarkAgentGone(new Ticket(1), gone.id()));
        framework.forgetHeard();

        // when
        framework.call(new ReconcileOperations(List.of(
                new OperationReference(ID, Optional.of(agent.id())),
                new OperationReference(new OperationId("a"), Optional.of(agent.id())),
                new OperationReference(new OperationId("b"), Optional.of(gone.id())),
                new OperationReference(new OperationId("c"), Optional.of(new AgentId("nobody"))),
                new OperationReference(new OperationId("d"), Optional.empty()))));
        framework.call(new ReconcileOperations(List.of()));

        // then
        assertThat(told())
                .extracting(OperationStatus::state)
                .containsExactly(
                        OperationState.OPERATION_FINISHED,
                        OperationState.OPERATION_UNKNOWN,
                        OperationState.OPERATION_GONE_BY_OPERATOR,
                        OperationState.OPERATION_UNKNOWN,
                        OperationState.OPERATION_UNKNOWN,
                        OperationState.OPERATION_FINISHED);
        assertThat(told()).allSatisfy(status -> assertThat(status.uuid()).isEmpty());
    }

    @Test
    void shouldSayOfAnAgentThatIsAwaitedThatItRecovers() {
        // given
        scene.takeOver();
        framework.subscribe();
        framework.forgetHeard();

        // when
        framework.call(new ReconcileOperations(List.of(new OperationReference(ID, Optional.of(agent.id())))));

        // then
        assertThat(told()).extracting(OperationStatus::state).containsExactly(OperationState.OPERATION_RECOVERING);
    }
}
