package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.SharedDirectory;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TaskGroupsTest {
    private static final ExecutorInfo BUILT_IN = ExecutorInfo.builtIn(new ExecutorId("e"), Resources.of(0.5, 32, 0));
    private static final ExecutorInfo CUSTOM =
            ExecutorInfo.process(new ExecutorId("e"), Resources.NONE, CommandInfo.shell("run", Map.of()));

    private final EngineHarness agent = EngineHarness.registered();

    @Test
    void shouldKillOnlyTheGroupOfAFailedTask() {
        // given
        launch(BUILT_IN, "a", "b");
        launch(BUILT_IN, "c");
        agent.restart("boot-1");

        // when
        agent.exited("a", new ExitStatus.Exited(1));

        // then
        assertThat(agent.held("b").killDeadline()).isPresent();
        assertThat(agent.held("c").killDeadline()).isEmpty();
    }

    @Test
    void shouldExitWithTheLastTask() {
        // given
        launch(BUILT_IN, "a", "b");

        // when
        var first = agent.exited("a", new ExitStatus.Exited(0));
        var last = agent.exited("b", new ExitStatus.Exited(0));

        // then
        assertThat(told(first)).doesNotContain("signal", "ExecutorExited");
        assertThat(told(last)).endsWith(">ExecutorExited remove");
        assertThat(agent.engine.image().used()).isEqualTo(Resources.NONE);
    }

    @Test
    void shouldKillEveryTaskOnShutdown() {
        // given
        launch(BUILT_IN, "a", "b");

        // when
        var outputs = agent.say(
                new ToAgent.ShutdownExecutor(new ExecutorKey(EngineHarness.FRAMEWORK, BUILT_IN.executorId())));

        // then
        assertThat(told(outputs)).endsWith("+KillAsked signal15 +KillAsked signal15");
    }

    @Test
    void shouldStartNoTaskOfAGroupThatDoesNotFit() {
        // when
        var outputs = launch(BUILT_IN, "a", "b", "c", "d");

        // then
        assertThat(told(outputs)).isEqualTo("+LaunchRefused >TASK_DROPPED ".repeat(4) + ">ExecutorExited");
    }

    @Test
    void shouldMountTheSameDirectoryInEveryTask() {
        // when
        launch(BUILT_IN, "a", "b");

        // then
        assertThat(agent.config("a").volumes())
                .hasSize(1)
                .isEqualTo(agent.config("b").volumes());
    }

    @Test
    void shouldNestMembersInTheirExecutor() {
        // given
        launch(BUILT_IN, "a", "b");
        var executor = agent.engine.image().heldExecutors().getFirst().container();

        // when
        var status = EngineHarness.statuses(agent.started("a")).getFirst();

        // then
        assertThat(status.container().orElseThrow().parent()).contains(executor.containerId());
        assertThat(agent.config("b").networkOwner()).isEqualTo(executor.containerId());
        assertThat(agent.config("a").sandbox())
                .isEqualTo(executor.sandbox() + "/containers/"
                        + agent.container("a").value());
    }

    @Test
    void shouldDeliverWholeGroupsToACustomExecutor() {
        // given
        launch(CUSTOM, "a", "b");
        launch(CUSTOM, "c", "d");
        agent.kill("c");

        // when
        var outputs = agent.handle(
                new AgentInput.FromExecutor(agent.container("e"), new ExecutorCall.Subscribe(List.of(), List.of())));

        // then
        assertThat(told(outputs)).containsOnlyOnce("executor:Launch").endsWith("executor:LaunchGroup");
        assertThat(agent.held("d").state()).isEqualTo(TaskState.TASK_KILLED);
    }

    private List<AgentOutput> launch(ExecutorInfo executor, String... names) {
        var ids = Stream.of(names).map(TaskId::new).toList();
        var tasks = Stream.of(names)
                .map(name -> EngineHarness.task(name).toBuilder()
                        .executor(Optional.of(executor))
                        .group(ids)
                        .sharedDirectories(List.of(new SharedDirectory("data", "in")))
                        .build())
                .toList();
        return agent.say(new ToAgent.Launch(
                EngineHarness.FRAMEWORK, 1, tasks, LaunchTerms.UNSTATED, List.of(executor.executorId())));
    }
}
