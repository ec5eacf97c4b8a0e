package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.FetchUri;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExecutorsTest {
    private static final ExecutorInfo INFO =
            ExecutorInfo.process(new ExecutorId("e"), Resources.of(0.5, 64, 0), CommandInfo.shell("run", Map.of()));
    private static final ExecutorKey KEY = new ExecutorKey(EngineHarness.FRAMEWORK, INFO.executorId());

    private final EngineHarness agent = EngineHarness.registered();

    @BeforeEach
    void startExecutorBesideACommandTask() {
        agent.launch(EngineHarness.task("other"));
        agent.started("other");
        agent.say(new ToAgent.Launch(
                KEY.frameworkId(), 1, List.of(task("a")), LaunchTerms.UNSTATED, List.of(INFO.executorId())));
        agent.started("e");
    }

    @AfterEach
    void requireThatSnapshotsKeepEverything() {
        assertThat(EngineHarness.replay(agent.engine.image().toRecords())).isEqualTo(agent.engine.image());
    }

    @Test
    void shouldGrowTheContainerBeforeDeliveringAnotherTask() {
        // when
        var first = subscribe();
        var second = agent.launch(task("b"));

        // then
        assertThat(told(first)).endsWith("executor:Subscribed executor:Launch");
        assertThat(told(second)).contains("resize executor:Launch");
        assertThat(agent.engine.image().executor(KEY).orElseThrow().peak()).isEqualTo(Resources.of(2.5, 320, 0));
    }

    @Test
    void shouldLowerCpusButNotMemoryOnceAfterShortTasks() {
        // given
        subscribe();
        agent.launch(task("b"));
        update("b", TaskState.TASK_FINISHED);

        // when
        var next = agent.launch(task("c"));
        update("c", TaskState.TASK_FINISHED);
        var later = agent.after(ExecutorTasks.SHRINK_DELAY);

        // then
        assertThat(told(next)).doesNotContain("resize");
        assertThat(later)
                .singleElement()
                .isInstanceOfSatisfying(
                        AgentOutput.Resize.class,
                        resize -> assertThat(resize.config().task().resources()).isEqualTo(Resources.of(1.5, 320, 0)));
        assertThat(told(agent.launch(task("d")))).contains("resize executor:Launch");
    }

    @Test
    void shouldPassTheConfiguredTimeoutsToTheExecutor() {
        assertThat(agent.engine.image().executor(KEY).orElseThrow().container().environment())
                .containsEntry("MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD", "7secs")
                .containsEntry("MESOS_RECOVERY_TIMEOUT", "2mins")
                .containsEntry("MESOS_SUBSCRIPTION_BACKOFF_MAX", "1500ms");
    }

    @Test
    void shouldStoreARepeatedUpdateOnce() {
        // given
        subscribe();

        // when
        var first = update("a", TaskState.TASK_RUNNING);
        var second = update("a", TaskState.TASK_RUNNING);

        // then
        assertThat(told(first)).isEqualTo("+Status:TASK_RUNNING >TASK_RUNNING executor:Acknowledged");
        assertThat(told(second)).isEqualTo("executor:Acknowledged");
    }

    @Test
    void shouldReuseAnExecutorWhoseCacheFlagAnOlderReleaseDropped() {
        var id = new ExecutorId("fetching");
        for (boolean cache : List.of(false, true)) {
            var command = INFO.command().fetching(List.of(new FetchUri("/a", false, true, Optional.empty(), cache)));
            var task = task("t" + cache).toBuilder()
                    .executor(Optional.of(ExecutorInfo.process(id, Resources.NONE, command)))
                    .resources(Resources.of(0.1, 1, 0))
                    .build();
            agent.say(new ToAgent.Launch(
                    KEY.frameworkId(), 1, List.of(task), LaunchTerms.UNSTATED, cache ? List.of() : List.of(id)));
        }

        assertThat(agent.held("ttrue").live()).isTrue();
    }

    @Test
    void shouldKillAnExecutorThatNeverSubscribes() {
        // when
        agent.after(EngineHarness.TIMEOUTS.registration());

        // then
        assertDestroyed(TaskState.TASK_FAILED, StatusReason.EXECUTOR_REGISTRATION_TIMEOUT, "did not subscribe");
    }

    @Test
    void shouldKillAnExecutorThatDoesNotReturnAfterARestart() {
        // given
        subscribe();
        restart();

        // when
        agent.after(EngineHarness.TIMEOUTS.reregistration());

        // then
        assertDestroyed(TaskState.TASK_GONE, StatusReason.EXECUTOR_REREGISTRATION_TIMEOUT, "did not reconnect");
    }

    @Test
    void shouldKillAnExecutorThatReportsAnotherTask() {
        // given
        subscribe();

        // when
        var outputs = update("other", TaskState.TASK_FAILED);
        agent.after(ExecutorCalls.ERROR_GRACE_PERIOD);

        // then
        assertThat(told(outputs)).isEqualTo("executor:Rejected");
        assertDestroyed(TaskState.TASK_FAILED, StatusReason.EXECUTOR_TERMINATED, "reported task 'other'");
    }

    @Test
    void shouldKillAnExecutorThatFloods() {
        // given
        subscribe();

        // when
        for (int i = 0; i < ExecutorCalls.CALLS_PER_SECOND_MAX; i++) {
            call(new ExecutorCall.Message(Blob.EMPTY));
        }
        agent.after(ExecutorCalls.ERROR_GRACE_PERIOD);

        // then
        assertDestroyed(TaskState.TASK_FAILED, StatusReason.CONTAINER_LIMITATION, "more than 5000 calls");
    }

    @Test
    void shouldKillAnExecutorThatIgnoresShutdown() {
        // given
        subscribe();
        agent.say(new ToAgent.ShutdownExecutor(KEY));

        // when
        var early = agent.after(Duration.ofSeconds(6));
        agent.after(Duration.ofSeconds(1));

        // then
        assertThat(early).isEmpty();
        assertDestroyed(TaskState.TASK_FAILED, StatusReason.EXECUTOR_TERMINATED, "was shut down");
    }

    @Test
    void shouldFailTasksAndStartNoReplacementWhenTheExecutorExits() {
        // when
        agent.exited("e", new ExitStatus.Exited(3));
        var late = agent.launch(task("b"));

        // then
        assertThat(agent.held("a").pending().getLast().message()).isEqualTo("Executor 'e' exited with status 3.");
        assertThat(told(late)).isEqualTo(">TASK_DROPPED(once)");
    }

    @Test
    void shouldDropOnlyTheTaskThatWasLostInARestart() {
        // given
        subscribe();
        agent.launch(task("b"));
        restart();

        // when
        var outputs = call(new ExecutorCall.Subscribe(List.of(new TaskId("a")), List.of()));

        // then
        assertThat(told(outputs)).doesNotContain("executor:Launch");
        assertThat(agent.held("a").live()).isTrue();
        assertThat(agent.held("b").state()).isEqualTo(TaskState.TASK_DROPPED);
    }

    @Test
    void shouldNeverDeliverATaskThatWasKilledWhileQueued() {
        // when
        agent.kill("a");

        // then
        assertThat(agent.held("a").state()).isEqualTo(TaskState.TASK_KILLED);
        assertThat(told(subscribe())).endsWith("executor:Subscribed executor:Shutdown");
    }

    private void assertDestroyed(TaskState state, StatusReason reason, String message) {
        assertThat(agent.outputs).contains(new AgentOutput.Signal(agent.container("e"), 9));
        assertThat(told(agent.exited("e", new ExitStatus.Signalled(9)))).endsWith(">ExecutorExited remove");
        var status = agent.held("a").pending().getLast();
        assertThat(status.state()).isEqualTo(state);
        assertThat(status.reason()).contains(reason);
        assertThat(status.message()).contains(message);
        assertThat(agent.held("other").state()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(agent.engine.image().used()).isEqualTo(Resources.of(1, 128, 0));
    }

    private void restart() {
        agent.restart("boot-1");
        agent.register();
        agent.started("e");
    }

    private List<AgentOutput> subscribe() {
        return call(new ExecutorCall.Subscribe(List.of(), List.of()));
    }

    private List<AgentOutput> update(String task, TaskState state) {
        return call(new ExecutorCall.Update(new TaskStatus(
                new TaskId(task),
                state,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                agent.now,
                Optional.of(new StatusUuid(task + state)),
                Optional.empty(),
                Optional.empty())));
    }

    private List<AgentOutput> call(ExecutorCall call) {
        return agent.handle(new AgentInput.FromExecutor(agent.container("e"), call));
    }

    private static TaskInfo task(String id) {
        return TaskInfo.builder(new TaskId(id), EngineHarness.AGENT)
                .resources(Resources.of(1, 128, 0))
                .executor(Optional.of(INFO))
                .build();
    }
}
