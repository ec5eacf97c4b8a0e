package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.Reservation;
import io.moorage.api.ResourceOperation.Reserve;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.TaskReference;
import io.moorage.api.scheduler.SchedulerEvent.AgentRecovered;
import io.moorage.api.scheduler.SchedulerEvent.Failure;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.Decided;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MarkAgentGoneTest {
    private static final Ticket TICKET = new Ticket(7);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework framework = scene.framework("web");

    private void markGone(AgentId id) {
        scene.submit(new Command.MarkAgentGone(TICKET, id));
    }

    private AdmittedAgent decided() {
        return scene.state().decided().agents().get(agent.id());
    }

    @Test
    void shouldTellAllOfItAndSendTheAgentAway() {
        // given
        framework.runs("t1", agent);

        // when
        markGone(agent.id());

        // then
        assertThat(framework.statuses("t1").getLast()).satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_GONE_BY_OPERATOR);
            assertThat(status.reason()).contains(StatusReason.AGENT_REMOVED_BY_OPERATOR);
        });
        assertThat(framework.heard(Failure.class)).containsExactly(new Failure(agent.id()));
        assertThat(framework.heard(AgentRecovered.class)).endsWith(new AgentRecovered(agent.id(), AgentFate.GONE));
        assertThat(agent.heard(ToAgent.MarkedGone.class)).hasSize(1);
        assertThat(scene.linked(agent.session())).isFalse();
        assertThat(scene.state().agents()).isEmpty();
        assertThat(scene.state().live().offers().all()).isEmpty();
    }

    @Test
    void shouldIgnoreAnUnregistrationFromAnOldConnection() {
        // when
        scene.submit(new Command.UnregisterAgent(agent.id(), agent.session() - 1));

        // then
        assertThat(decided().gone()).isFalse();
    }

    @Test
    void shouldRefuseItForEver() {
        // given
        markGone(agent.id());
        scene.takeOver();
        agent.forgetHeard();

        // when
        agent.register();

        // then
        assertThat(agent.heard(ToAgent.MarkedGone.class))
                .singleElement()
                .satisfies(gone -> assertThat(gone.sentence())
                        .contains(
                                agent.id().value(),
                                "was permanently marked gone, either by an operator or",
                                "empty data directory"));
        assertThat(agent.heard(ToAgent.Registered.class)).isEmpty();
        assertThat(scene.state().agents()).isEmpty();
        assertThat(decided().gone()).isTrue();
    }

    @Test
    void shouldForgetWhatWasReservedThere() {
        // given
        var owner = new FakeFramework(scene, "owner").in("eng").subscribe();
        framework.stop();
        var reserved = Resources.of(1, 64, 0).reserve(Reservation.dynamic(new Role("eng"), Optional.empty()));
        owner.convert(owner.offerOf(agent), new Reserve(reserved));
        assertThat(decided().converted().isEmpty()).isFalse();

        // when
        markGone(agent.id());

        // then
        assertThat(decided().converted().isEmpty()).isTrue();
    }

    @Test
    void shouldMarkGoneWhatIsUnreachable() {
        // given
        framework.runs("t1", agent);
        agent.closeLink();
        scene.advance(Duration.ofSeconds(80));

        // when
        markGone(agent.id());
        framework.call(new Reconcile(List.of(new TaskReference(new TaskId("t1"), Optional.of(agent.id())))));

        // then
        assertThat(framework.heard(AgentRecovered.class)).endsWith(new AgentRecovered(agent.id(), AgentFate.GONE));
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_GONE_BY_OPERATOR);
    }

    @Test
    void shouldTakeForGoneWhatIsUnreachableForTwoWeeksUnderWhicheverLeader() {
        // given
        framework.runs("t1", agent);
        agent.closeLink();
        scene.advance(Duration.ofSeconds(80));
        framework.call(new Kill(new TaskId("t1"), Optional.of(agent.id()), Optional.empty()));
        scene.advance(Duration.ofDays(7));
        scene.takeOver();
        framework.subscribe();

        // when
        scene.advance(Duration.ofDays(7).minusSeconds(10));

        // then
        assertThat(decided().gone()).isFalse();
        assertThat(scene.state().decided().killIntents()).hasSize(1);

        // when
        scene.advance(Duration.ofSeconds(10));

        // then
        assertThat(decided().gone()).isTrue();
        assertThat(scene.state().decided().killIntents()).isEmpty();
        assertThat(framework.heard(AgentRecovered.class)).endsWith(new AgentRecovered(agent.id(), AgentFate.GONE));
    }

    @Test
    void shouldCountTheTwoWeeksAnewWhenTheAgentWasBack() {
        // given
        for (int i = 0; i < 2; i++) {
            agent.closeLink();
            scene.advance(Duration.ofDays(8));
            agent.register();
        }

        // when
        agent.closeLink();
        scene.advance(Duration.ofDays(13));

        // then
        assertThat(decided().gone()).isFalse();
    }

    @Test
    void shouldNotForgetForItsAgeWhatHasReservations() {
        // given
        var owner = new FakeFramework(scene, "owner").in("eng").subscribe();
        framework.stop();
        owner.convert(
                owner.offerOf(agent),
                new Reserve(Resources.of(1, 64, 0).reserve(Reservation.dynamic(new Role("eng"), Optional.empty()))));

        // when
        agent.closeLink();
        scene.advance(Duration.ofDays(30));

        // then
        assertThat(decided().gone()).isFalse();
        assertThat(decided().converted().isEmpty()).isFalse();
    }

    @Test
    void shouldNotAwaitItUnderTheNextLeader() {
        // given
        markGone(agent.id());

        // when
        scene.takeOver();

        // then
        assertThat(scene.state().live().awaited()).isEmpty();
        framework.subscribe();
        assertThat(framework.heard(AgentRecovered.class)).endsWith(new AgentRecovered(agent.id(), AgentFate.GONE));
    }

    @Test
    void shouldSettleKillsOfWhatRanThere() {
        // given
        var task = framework.runs("t1", agent);
        framework.call(new Kill(task.taskId(), Optional.of(agent.id()), Optional.empty()));
        assertThat(scene.state().decided().killIntents()).hasSize(1);

        // when
        markGone(agent.id());

        // then
        assertThat(scene.state().decided().killIntents()).isEmpty();

        // when
        framework.call(new Kill(task.taskId(), Optional.of(agent.id()), Optional.empty()));

        // then
        assertThat(scene.state().decided().killIntents()).isEmpty();
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_GONE_BY_OPERATOR);
    }

    @Test
    void shouldConfirmTwiceAndUndoNothing() {
        // given
        markGone(agent.id());

        // when
        markGone(agent.id());

        // then
        assertThat(scene.answers()).endsWith(new Effect.Confirm(TICKET));

        // when
        scene.submit(new Command.DrainAgent(TICKET, agent.id(), new DrainConfig(Optional.empty(), false)));

        // then
        assertThat(scene.answers().getLast()).isInstanceOfSatisfying(Effect.Refuse.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(RefusalCode.CALLER_STALE);
            assertThat(refusal.sentence()).startsWith("Cannot drain agent").contains("it was marked gone at");
        });
    }

    @Test
    void shouldForgetTheOldestOfMoreThanTheBound() {
        // given
        markGone(agent.id());

        // when
        for (int i = 0; i < Decided.GONE_MAX; i++) {
            markGone(scene.agent("other" + i).id());
        }
        agent.forgetHeard().register();

        // then
        assertThat(scene.state().decided().agents()).hasSize(Decided.GONE_MAX).doesNotContainKey(agent.id());
        assertThat(agent.heard(ToAgent.Refused.class)).hasSize(1);
    }
}
