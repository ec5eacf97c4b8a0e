package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.tasks.Statuses;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.NewTask;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.DrainInfo;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DrainAgentTest {
    private static final Ticket TICKET = new Ticket(7);
    private static final DrainConfig CONFIG = new DrainConfig(Optional.of(Duration.ofSeconds(30)), false);
    private static final DrainConfig THEN_GONE = new DrainConfig(Optional.empty(), true);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework framework = scene.framework("web");

    private void drain(DrainConfig config) {
        scene.submit(new Command.DrainAgent(TICKET, agent.id(), config));
    }

    private void reactivate() {
        scene.submit(new Command.ReactivateAgent(TICKET, agent.id()));
    }

    private AdmittedAgent decided() {
        return scene.state().decided().agents().get(agent.id());
    }

    private Optional<DrainInfo.State> drained() {
        return decided().drain().map(DrainInfo::state);
    }

    private void ends(TaskInfo task, TaskState state) {
        StatusUuid uuid = agent.says(framework.id(), task.taskId(), state);
        framework.call(new Acknowledge(task.taskId(), agent.id(), uuid));
    }

    private String refusal() {
        return ((Effect.Refuse) scene.answers().getLast()).sentence();
    }

    @Test
    void shouldTellTheAgentAndOfferNothingMore() {
        // given
        var task = NewTask.named("t1").on(framework.offerOf(agent)).build();
        framework.accept(framework.offerOf(agent), task);
        agent.says(framework.id(), task.taskId(), TaskState.TASK_RUNNING);
        var rest = framework.offers();
        agent.forgetHeard();

        // when
        drain(CONFIG);

        // then
        assertThat(agent.heard(ToAgent.Drain.class)).containsExactly(new ToAgent.Drain(Optional.of(CONFIG), List.of()));
        assertThat(framework.heard(Rescind.class)).hasSameSizeAs(rest);
        assertThat(framework.offers()).isEmpty();
        assertThat(drained()).contains(DrainInfo.State.DRAINING);
        assertThat(scene.state().whyNotOffered(agent.id()))
                .contains("Agent '%s' is draining.".formatted(agent.id().value()));
    }

    @Test
    void shouldBeDrainedOnceTheLastEndIsAcknowledged() {
        // given
        var task = framework.runs("t1", agent);
        drain(CONFIG);

        // when
        var uuid = agent.says(framework.id(), task.taskId(), TaskState.TASK_KILLED);

        // then
        assertThat(drained()).contains(DrainInfo.State.DRAINING);

        // when
        framework.call(new Acknowledge(task.taskId(), agent.id(), uuid));

        // then
        assertThat(drained()).contains(DrainInfo.State.DRAINED);
        assertThat(scene.live(agent.id()).tasks()).isEmpty();
        assertThat(framework.offers()).isEmpty();
    }

    /** What an agent says but once, of a launch that it could not take, has no uuid. */
    @Test
    void shouldNotWaitForTheAcknowledgementOfWhatIsSaidOnce() {
        // given
        var task = NewTask.named("t1").on(framework.offerOf(agent)).build();
        framework.accept(framework.offerOf(agent), task);
        drain(CONFIG);
        var status = Statuses.of(
                task.taskId(),
                TaskState.TASK_DROPPED,
                StatusReason.AGENT_DRAINING,
                "",
                Optional.of(agent.id()),
                scene.now());

        // when
        scene.submit(new Command.AgentUpdates(
                agent.id(),
                agent.session(),
                new ToMaster.StatusUpdates(
                        List.of(new ToMaster.StatusUpdate(framework.id(), status, TaskState.TASK_DROPPED)))));

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_DROPPED);
        assertThat(drained()).contains(DrainInfo.State.DRAINED);
    }

    @Test
    void shouldBeDrainedAtOnceWhereNothingRuns() {
        // when
        drain(CONFIG);

        // then
        assertThat(drained()).contains(DrainInfo.State.DRAINED);
    }

    @Test
    void shouldOweTheOrderToAnAgentThatIsAwayThroughATakeover() {
        // given
        framework.runs("t1", agent);
        agent.closeLink();
        drain(CONFIG);
        assertThat(drained()).contains(DrainInfo.State.DRAINING);
        scene.takeOver();
        agent.forgetHeard();

        // when
        agent.register();

        // then
        assertThat(agent.heard(ToAgent.Drain.class)).containsExactly(new ToAgent.Drain(Optional.of(CONFIG), List.of()));
        assertThat(drained()).contains(DrainInfo.State.DRAINING);
    }

    @Test
    void shouldFindOutAtRegistrationThatNothingRunsAnyMore() {
        // given
        framework.runs("t1", agent);
        drain(CONFIG);
        scene.takeOver();

        // when
        agent.losesTasks().register();

        // then
        assertThat(drained()).contains(DrainInfo.State.DRAINED);
    }

    @Test
    void shouldNotCallAnAgentDrainedThatIsAway() {
        // given
        var task = framework.runs("t1", agent);
        drain(CONFIG);
        agent.closeLink();

        // when
        scene.advance(Duration.ofMinutes(5));

        // then
        assertThat(drained()).contains(DrainInfo.State.DRAINING);
        assertThat(framework.statesOf("t1")).contains(TaskState.TASK_UNREACHABLE);
        agent.register();
        ends(task, TaskState.TASK_KILLED);
        assertThat(drained()).contains(DrainInfo.State.DRAINED);
    }

    @Test
    void shouldBeReactivatedOnlyOnceItIsDrained() {
        // given
        var task = framework.runs("t1", agent);
        drain(CONFIG);

        // when
        reactivate();

        // then
        assertThat(refusal()).contains("it is still draining. Wait for the drain to finish.");

        // when
        ends(task, TaskState.TASK_KILLED);
        reactivate();

        // then
        assertThat(agent.heard(ToAgent.Drain.class)).endsWith(new ToAgent.Drain(Optional.empty(), List.of()));
        assertThat(framework.offers()).hasSize(1);
        assertThat(decided().deactivatedAt()).isEmpty();
    }

    @Test
    void shouldTellAnAgentThatMissedItThatItDrainsNoMore() {
        // given
        drain(CONFIG);
        agent.closeLink();
        reactivate();

        // when
        agent.register();

        // then
        assertThat(agent.heard(ToAgent.Drain.class)).endsWith(new ToAgent.Drain(Optional.empty(), List.of()));
        assertThat(framework.offers()).hasSize(1);
    }

    @Test
    void shouldTakeAnotherGracePeriodMeanwhile() {
        // given
        framework.runs("t1", agent);
        drain(CONFIG);
        var hurried = new DrainConfig(Optional.of(Duration.ZERO), false);

        // when
        drain(hurried);

        // then
        assertThat(agent.heard(ToAgent.Drain.class)).endsWith(new ToAgent.Drain(Optional.of(hurried), List.of()));
        assertThat(decided().drain().map(DrainInfo::config)).contains(hurried);
    }

    @Test
    void shouldMarkItGoneAtTheEndIfThatIsWanted() {
        // given
        var task = framework.runs("t1", agent);
        drain(THEN_GONE);
        assertThat(decided().gone()).isFalse();

        // when
        ends(task, TaskState.TASK_GONE_BY_OPERATOR);

        // then
        assertThat(framework.statesOf("t1")).endsWith(TaskState.TASK_GONE_BY_OPERATOR);
        assertThat(decided().gone()).isTrue();
        assertThat(agent.heard(ToAgent.MarkedGone.class)).hasSize(1);
        assertThat(scene.state().agent(agent.id())).isEmpty();
    }

    @Test
    void shouldSayKilledToAFrameworkThatDoesNotKnowGoneByOperator() {
        // given
        framework.decline(framework.offerOf(agent), Duration.ofDays(1));
        var legacy = new FakeFramework(scene, "legacy").notPartitionAware().subscribe();
        var task = legacy.runs("t1", agent);
        drain(THEN_GONE);

        // when
        agent.says(legacy.id(), task.taskId(), TaskState.TASK_GONE_BY_OPERATOR);

        // then
        assertThat(legacy.statesOf("t1")).endsWith(TaskState.TASK_KILLED);
    }
}
