package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.command.Command;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Scene;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeactivateAgentTest {
    private static final Ticket TICKET = new Ticket(7);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");

    private void deactivate() {
        scene.submit(new Command.DeactivateAgent(TICKET, agent.id()));
    }

    private void reactivate() {
        scene.submit(new Command.ReactivateAgent(TICKET, agent.id()));
    }

    @Test
    void shouldTakeBackWhatIsOfferedAndOfferNoMore() {
        // given
        var framework = scene.framework("web");
        var offer = framework.offerOf(agent);

        // when
        deactivate();

        // then
        assertThat(scene.answers()).contains(new Effect.Confirm(TICKET));
        assertThat(framework.heard(Rescind.class)).containsExactly(new Rescind(offer.id()));
        scene.framework("late");
        scene.advance(Duration.ofMinutes(5));
        assertThat(scene.state().live().offers().all()).isEmpty();
        assertThat(scene.state().whyNotOffered(agent.id()))
                .hasValueSatisfying(why -> assertThat(why).contains(agent.id().value(), "is deactivated"));
    }

    @Test
    void shouldLetItsTasksGoOn() {
        // given
        var framework = scene.framework("web");
        framework.runs("t1", agent);

        // when
        deactivate();
        scene.advance(Duration.ofHours(1));

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_RUNNING);
        assertThat(scene.live(agent.id()).tasks()).hasSize(1);
    }

    @Test
    void shouldOfferItAgainAtOnceWhenItIsReactivated() {
        // given
        var framework = scene.framework("web");
        deactivate();
        assertThat(framework.offers()).isEmpty();

        // when
        reactivate();

        // then
        assertThat(framework.offers()).hasSize(1);
        assertThat(scene.state().whyNotOffered(agent.id())).isEmpty();
    }

    @Test
    void shouldStayDeactivatedThroughATakeoverAndARestart() {
        // given
        deactivate();

        // when
        scene.takeOver();
        agent.register();
        var framework = scene.framework("web");

        // then
        assertThat(framework.offers()).isEmpty();
    }

    @Test
    void shouldDeactivateAnAgentThatIsAway() {
        // given
        agent.closeLink();
        scene.advance(Duration.ofSeconds(80));

        // when
        deactivate();
        agent.register();
        var framework = scene.framework("web");

        // then
        assertThat(framework.offers()).isEmpty();
    }

    @Test
    void shouldConfirmTwice() {
        // given
        deactivate();
        int before = scene.turns().size();

        // when
        deactivate();

        // then
        assertThat(scene.answers()).endsWith(new Effect.Confirm(TICKET));
        assertThat(scene.turns().subList(before, scene.turns().size()))
                .allSatisfy(turn -> assertThat(turn.changes()).isEmpty());
    }

    @Test
    void shouldRefuseAnAgentThatThereIsNot() {
        // when
        scene.submit(new Command.DeactivateAgent(TICKET, new AgentId("nobody")));

        // then
        assertThat(scene.answers().getLast()).isInstanceOfSatisfying(Effect.Refuse.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(RefusalCode.CALLER_NOT_FOUND);
            assertThat(refusal.sentence()).startsWith("Cannot deactivate agent 'nobody': no such agent.");
        });
    }

    @Test
    void shouldRefuseToReactivateWhatIsActive() {
        // when
        reactivate();

        // then
        assertThat(scene.answers().getLast()).isInstanceOfSatisfying(Effect.Refuse.class, refusal -> {
            assertThat(refusal.code()).isEqualTo(RefusalCode.CALLER_STALE);
            assertThat(refusal.sentence()).contains("is not deactivated");
        });
    }
}
