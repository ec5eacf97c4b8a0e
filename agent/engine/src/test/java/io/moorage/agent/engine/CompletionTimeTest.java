package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.ExitStatus;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CompletionTimeTest {
    private static final Duration MAX = Duration.ofMinutes(5);

    private final EngineHarness harness = EngineHarness.registered();

    @Test
    void shouldEndATaskThatRanForAsLongAsItMay() {
        // given
        launch(MAX);
        harness.after(Duration.ofMinutes(1));
        harness.started("t");
        harness.acknowledge("t");

        // when
        var early = harness.after(MAX.minusMillis(1));
        var late = harness.after(Duration.ofMillis(1));
        var again = harness.after(ExecutorLifecycle.SIGKILL_AGAIN);
        harness.exited("t", new ExitStatus.Signalled(9));

        // then
        assertThat(early).isEmpty();
        assertThat(told(late)).isEqualTo("+TimeRanOut signal15 signal9");
        assertThat(told(again)).isEqualTo("signal9");
        var last = last();
        assertThat(last.state()).isEqualTo(TaskState.TASK_FAILED);
        assertThat(last.reason()).contains(StatusReason.MAX_COMPLETION_TIME_REACHED);
        assertThat(last.source()).isEqualTo(StatusSource.EXECUTOR);
        assertThat(last.message()).isEqualTo("Command terminated with signal Killed");
    }

    @Test
    void shouldCountOnWhereAnEarlierLifeWasCutOff() {
        // given
        launch(MAX);
        harness.started("t");
        harness.now = harness.now.plus(Duration.ofMinutes(4));

        // when
        harness.restart("boot-1");
        harness.started("t");
        var early = harness.after(Duration.ofSeconds(59));
        var late = harness.after(Duration.ofSeconds(1));

        // then
        assertThat(early).isEmpty();
        assertThat(told(late)).isEqualTo("+TimeRanOut signal15 signal9");
    }

    @Test
    void shouldLeaveTheVerdictToATaskThatEndedWhileTheAgentWasAway() {
        // given
        launch(MAX);
        harness.started("t");
        harness.now = harness.now.plus(MAX.multipliedBy(2));

        // when
        harness.restart("boot-1");
        harness.after(Duration.ZERO);
        harness.exited("t", new ExitStatus.Exited(0));

        // then
        assertThat(last().state()).isEqualTo(TaskState.TASK_FINISHED);
    }

    @Test
    void shouldRememberWhyItEndsATask() {
        // given
        launch(MAX);
        harness.started("t");
        harness.after(MAX);

        // when
        harness.restart("boot-1");
        var adopted = harness.started("t");
        harness.register();
        harness.kill("t");
        harness.say(new ToAgent.Drain(Optional.of(new DrainConfig(Optional.empty(), true)), List.of()));
        harness.exited("t", new ExitStatus.Exited(0));

        // then
        assertThat(told(adopted)).isEqualTo("signal9");
        assertThat(last().state()).isEqualTo(TaskState.TASK_FAILED);
        assertThat(last().reason()).contains(StatusReason.MAX_COMPLETION_TIME_REACHED);
    }

    @Test
    void shouldLeaveATaskToTheKillThatCameFirst() {
        // given
        launch(MAX);
        harness.started("t");
        harness.say(new ToAgent.Kill(EngineHarness.FRAMEWORK, task("t").taskId(), Optional.of(MAX.multipliedBy(2))));

        // when
        var late = harness.after(MAX);
        harness.exited("t", new ExitStatus.Signalled(15));

        // then
        assertThat(told(late)).doesNotContain("TimeRanOut", "signal");
        assertThat(last().state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(last().reason()).isEmpty();
    }

    @Test
    void shouldTakeNoTimeAndMoreThanALifetimeForNoLimit() {
        for (var max : List.of(Duration.ZERO, Duration.ofSeconds(Long.MAX_VALUE))) {
            // given
            var fresh = EngineHarness.registered();
            fresh.launch(task("t").with(Optional.of(max), Optional.empty()));

            // when
            fresh.started("t");
            fresh.acknowledge("t");

            // then
            assertThat(fresh.engine.nextDeadline()).as("%s", max).isEmpty();
        }
    }

    private void launch(Duration max) {
        TaskInfo task = task("t").with(Optional.of(max), Optional.empty());
        var terms = new LaunchTerms(Optional.of(Role.DEFAULT), true, Optional.empty(), false, Optional.empty());
        harness.say(new ToAgent.Launch(
                EngineHarness.FRAMEWORK, harness.engine.image().agentVersion(), List.of(task), terms, List.of()));
    }

    private TaskStatus last() {
        return harness.held("t").pending().getLast();
    }
}
