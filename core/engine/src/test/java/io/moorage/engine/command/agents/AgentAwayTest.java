package io.moorage.engine.command.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerEvent.Failure;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgentAwayTest {
    private static final Duration AWAY = Duration.ofSeconds(75);
    private static final Duration ALMOST = AWAY.minusMillis(1);

    private final Scene scene = new Scene();
    private final FakeAgent agent = scene.agent("host1");
    private final FakeFramework framework = scene.framework("web");

    @Test
    void shouldRescindOffersAndMakeNoneWhenTheLinkCloses() {
        // given
        var offer = framework.offerOf(agent);

        // when
        agent.closeLink();

        // then
        assertThat(framework.heard(Rescind.class)).containsExactly(new Rescind(offer.id()));
        scene.advance(ALMOST);
        assertThat(framework.offers()).isEmpty();
    }

    @Test
    void shouldPresumeThatTasksRunUntilTheAgentIsUnreachable() {
        // given
        framework.runs("t1", agent);
        agent.closeLink();

        // when
        scene.advance(ALMOST);

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_RUNNING);
        scene.advance(Duration.ofMillis(1));
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_RUNNING, TaskState.TASK_UNREACHABLE);
        assertThat(framework.heard(Failure.class)).containsExactly(new Failure(agent.id()));
        assertThat(standing()).isEqualTo(Standing.UNREACHABLE);
        assertThat(scene.state().live().agentPages()).isEmpty();
        assertThat(scene.state().live().frameworks().get(framework.id()).tasks())
                .isEmpty();
    }

    @Test
    void shouldNotCountAPauseOfTheMasterAgainstTheAgent() {
        // given
        var pause = Duration.ofMinutes(2);
        agent.closeLink();

        // when
        scene.leadership().paused(pause);
        scene.advance(ALMOST.plus(pause));

        // then
        assertThat(standing()).isEqualTo(Standing.ADMITTED);
        scene.advance(Duration.ofMillis(1));
        assertThat(standing()).isEqualTo(Standing.UNREACHABLE);
    }

    @Test
    void shouldCountFromWhenASilentAgentWasLastHeardOf() {
        // given
        framework.runs("t1", agent);
        var silence = Duration.ofSeconds(30);
        agent.losesLinkAfter(silence);

        // when
        scene.advance(ALMOST.minus(silence));

        // then
        assertThat(standing()).isEqualTo(Standing.ADMITTED);
        scene.advance(Duration.ofMillis(1));
        assertThat(standing()).isEqualTo(Standing.UNREACHABLE);
        assertThat(framework.statuses("t1").getLast().message()).contains("not responded for 75 s");
    }

    @Test
    void shouldNotWaitAnyMoreForAnAgentThatMissedAllItsPings() {
        // given
        agent.losesLinkAfter(AWAY.plusSeconds(15));

        // when
        scene.advance(Duration.ZERO);

        // then
        assertThat(standing()).isEqualTo(Standing.UNREACHABLE);
    }

    @Test
    void shouldGiveMoreTimeToReturnAfterATakeoverThanAfterALostLink() {
        // given
        var patient = new Scene(new DrfAllocator(), EngineConfig.DEFAULT.awaiting(AWAY.multipliedBy(8)));
        var left = patient.agent("host1");
        left.closeLink();
        patient.advance(AWAY);
        assertThat(standing(patient, left)).isEqualTo(Standing.UNREACHABLE);
        left.register();

        // when
        patient.takeOver();
        patient.advance(AWAY.multipliedBy(7));

        // then
        assertThat(standing(patient, left)).isEqualTo(Standing.ADMITTED);
        patient.advance(AWAY);
        assertThat(standing(patient, left)).isEqualTo(Standing.UNREACHABLE);
    }

    @Test
    void shouldSayLostToAFrameworkThatIsNotPartitionAware() {
        // given
        framework.decline(framework.offerOf(agent), Duration.ofDays(1));
        var legacy = new FakeFramework(scene, "legacy").notPartitionAware().subscribe();
        legacy.runs("t1", agent);
        agent.closeLink();

        // when
        scene.advance(AWAY);

        // then
        assertThat(legacy.statesOf("t1")).containsExactly(TaskState.TASK_RUNNING, TaskState.TASK_LOST);
    }

    @Test
    void shouldSayNothingOfATaskThatWasOver() {
        // given
        var task = framework.runs("t1", agent);
        agent.says(framework.id(), task.taskId(), TaskState.TASK_FINISHED);
        agent.closeLink();

        // when
        scene.advance(AWAY);

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_RUNNING, TaskState.TASK_FINISHED);
    }

    @Test
    void shouldBeginToCountAnewWhenTheAgentCameBackInBetween() {
        // given
        agent.closeLink();
        scene.advance(ALMOST);
        agent.register();
        agent.closeLink();

        // when
        scene.advance(ALMOST);

        // then
        assertThat(standing()).isEqualTo(Standing.ADMITTED);
        scene.advance(Duration.ofMillis(1));
        assertThat(standing()).isEqualTo(Standing.UNREACHABLE);
    }

    @Test
    void shouldWaitAsLongForTheAgentsOfAnEarlierLeader() {
        // given
        scene.takeOver();

        // when
        scene.advance(ALMOST);

        // then
        assertThat(standing()).isEqualTo(Standing.ADMITTED);
        scene.advance(Duration.ofMillis(1));
        assertThat(standing()).isEqualTo(Standing.UNREACHABLE);
        assertThat(scene.state().live().awaited()).isEmpty();
    }

    @Test
    void shouldNotHearTheClosingOfAnOlderLink() {
        // given
        long old = agent.session();
        agent.register();

        // when
        scene.submit(new Command.AgentLinkClosed(agent.id(), old, Duration.ZERO));

        // then
        assertThat(framework.offers()).hasSize(1);
        assertThat(scene.live(agent.id()).connected()).isTrue();
    }

    @Test
    void shouldNotHearWhatComesOverAnOlderLink() {
        // given
        var task = framework.runs("t1", agent);
        long old = agent.session();
        agent.register();
        agent.speaksOver(old);

        // when
        agent.says(framework.id(), task.taskId(), TaskState.TASK_FAILED);
        agent.acceptsLaunch(framework.id(), task.taskId());
        agent.hasShutDown(framework.id());

        // then
        assertThat(framework.statesOf("t1")).containsExactly(TaskState.TASK_RUNNING);
        assertThat(scene.live(agent.id()).tasks()).hasSize(1);
    }

    @Test
    void shouldGiveUpManyAgentsTogetherAndReportEachTaskOnce() {
        // given
        framework.runs("kept", agent);
        var lost = IntStream.range(0, 50).mapToObj(i -> scene.agent("lost" + i)).toList();
        lost.forEach(each -> framework.runs("on-" + each.id().value(), each));
        framework.forgetHeard();

        // when
        lost.forEach(FakeAgent::closeLink);
        scene.advance(AWAY);

        // then
        assertThat(lost).allSatisfy(each -> {
            assertThat(standing(scene, each)).isEqualTo(Standing.UNREACHABLE);
            assertThat(framework.statesOf("on-" + each.id().value())).containsExactly(TaskState.TASK_UNREACHABLE);
        });
        assertThat(framework.statesOf("kept")).isEmpty();
    }

    @Test
    void shouldStoreNothingAndReportNoTaskWhileALinkFlaps() {
        // given
        framework.runs("t1", agent);
        framework.forgetHeard();
        var turns = new ArrayList<Turn>();
        scene.observe(released -> turns.add(released.turn()));

        // when
        for (int flap = 0; flap < 100; flap++) {
            agent.closeLink();
            scene.advance(Duration.ofSeconds(5));
            agent.register();
        }

        // then
        assertThat(turns).flatMap(Turn::changes).isNotEmpty().noneMatch(DurableChange.class::isInstance);
        assertThat(framework.statesOf("t1")).isEmpty();
    }

    private Standing standing() {
        return standing(scene, agent);
    }

    private static Standing standing(Scene of, FakeAgent agent) {
        return of.state().decided().agents().get(agent.id()).standing();
    }
}
