package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tasks and executors that wait for an image or for files. */
class SlowLaunchTest {
    private final EngineHarness agent = EngineHarness.registered();

    @Test
    void shouldRepeatTheProgressOfATaskOnceAMinute() {
        agent.launch(EngineHarness.task("t"));
        assertThat(progress("t", "0 MB")).extracting(TaskStatus::message).containsExactly("0 MB");
        agent.acknowledge("t");

        agent.after(Duration.ofSeconds(59));
        assertThat(progress("t", "59 MB")).isEmpty();
        agent.after(Duration.ofSeconds(1));

        assertThat(progress("t", "60 MB")).singleElement().satisfies(status -> {
            assertThat(status.state()).isEqualTo(TaskState.TASK_STARTING);
            assertThat(status.message()).isEqualTo("60 MB");
        });
    }

    @Test
    void shouldReportAnotherStepAtOnce() {
        agent.launch(EngineHarness.task("t"));
        progress("t", "Preparing (fetch): Fetching.");
        agent.acknowledge("t");

        assertThat(progress("t", "Preparing (fetch): Fetching.")).isEmpty();
        assertThat(progress("t", "Preparing (secrets): Waiting.")).hasSize(1);
    }

    @Test
    void shouldKeepAnExecutorWhoseImageTakesLongerThanItsRegistrationTimeout() {
        launchExecutor();
        assertThat(progress("e", "0 MB")).isEmpty();

        assertThat(agent.after(Duration.ofHours(1))).noneMatch(AgentOutput.Signal.class::isInstance);

        assertThat(progress("e", "1 MB")).extracting(TaskStatus::state).containsExactly(TaskState.TASK_STARTING);
    }

    @Test
    void shouldCancelTheLaunchOfAnExecutorWhoseOnlyTaskIsKilled() {
        launchExecutor();

        assertThat(agent.kill("t")).contains(new AgentOutput.Signal(agent.container("e"), SignalNames.SIGKILL));
    }

    private void launchExecutor() {
        var info =
                ExecutorInfo.process(new ExecutorId("e"), Resources.of(1, 64, 0), CommandInfo.shell("run", Map.of()));
        var task =
                EngineHarness.task("t").toBuilder().executor(Optional.of(info)).build();
        agent.say(new ToAgent.Launch(
                EngineHarness.FRAMEWORK, 1, List.of(task), LaunchTerms.UNSTATED, List.of(info.executorId())));
    }

    private List<TaskStatus> progress(String container, String message) {
        return EngineHarness.statuses(agent.handle(
                new AgentInput.Container(new ContainerEvent.Progress(agent.container(container), message))));
    }
}
