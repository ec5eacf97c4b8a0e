package io.moorage.agent.engine;

import static io.moorage.agent.engine.EngineHarness.task;
import static io.moorage.agent.engine.EngineHarness.told;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value.Scalar;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.reclaim.Eviction;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The agent has 4 CPUs, 4096 MB of memory and 10000 MB of disk. */
class EvictionsTest {
    private static final String CAUSE = "The agent is short of memory.";
    private static final Resources SMALL = Resources.of(1, 128, 0).asRevocable();
    private static final AgentInput OFF = new AgentInput.Estimated(ReclaimEstimate.off("it is disabled"));

    private final EngineHarness agent = EngineHarness.registered();

    @AfterEach
    void requireThatSnapshotsKeepEverything() {
        assertThat(EngineHarness.replay(agent.engine.image().toRecords())).isEqualTo(agent.engine.image());
    }

    @Test
    void shouldLimitRegularAndRevocableTasksSeparately() {
        run("revocable", Resources.of(4, 128, 0).asRevocable());
        run("regular", Resources.of(4, 128, 0));

        agent.launch(task("more-revocable", SMALL), task("more-regular"));

        assertThat(staying()).containsExactly("regular", "revocable");
        assertThat(agent.held("more-revocable").state()).isEqualTo(TaskState.TASK_DROPPED);
        assertThat(agent.held("more-regular").state()).isEqualTo(TaskState.TASK_DROPPED);
    }

    @Test
    void shouldEvictTheRevocableSharesOfADeviceThatARegularTaskNeeds() {
        agent.handle(new AgentInput.UnitsChanged(new TreeMap<>(Map.of("gpus", UnitLayout.of(UnitPolicy.SHARED)))));
        agent.handle(new AgentInput.ResourcesChanged(Resources.of(8, 4096, 0).with("gpus", Scalar.of(2))));
        agent.register();
        agent.launch(share("old", "revocable-1"), share("old-too", "revocable-1"));
        agent.started("old");
        agent.started("old-too");
        agent.launch(share("young", "revocable-2"), share("young-too", "revocable-2"));

        agent.launch(share("regular", "shared-1"));

        assertThat(staying()).containsExactly("old", "old-too", "regular");
    }

    private TaskInfo share(String id, String device) {
        var resources = Resources.of(1, 128, 0).with("gpus", Scalar.of(0.3));
        return task(id, device.startsWith("revocable") ? resources.asRevocable() : resources).toBuilder()
                .devices(new TreeMap<>(Map.of("gpus", device)))
                .build();
    }

    @Test
    void shouldLendOnlyTheRevocableResourcesThatAreConfigured() {
        agent.handle(new AgentInput.ResourcesChanged(Resources.of(4, 4096, 0).plus(SMALL)));
        agent.register();
        agent.handle(OFF);

        agent.launch(task("a", SMALL), task("b", SMALL), task("regular", Resources.of(4, 4096, 0)));

        assertThat(staying()).containsExactly("a", "regular");
    }

    @Test
    void shouldShortenTheGracePeriodAndNotCountExitZeroAsFinished() {
        agent.launch(task("a", SMALL).toBuilder()
                .killGracePeriod(Optional.of(Duration.ofHours(1)))
                .build());
        agent.started("a");
        agent.handle(new AgentInput.LinkClosed(agent.link));

        assertThat(told(evict("a", false))).isEqualTo("+Evicted note +KillAsked signal15");
        assertThat(evict("a", false)).isEmpty();
        assertThat(told(agent.after(Evictions.GRACE_PERIOD_MAX))).isEqualTo("signal9");
        agent.exited("a", new ExitStatus.Exited(0));

        assertEvicted("a");
        assertThat(agent.engine.image().evictions()).isEmpty();
    }

    @Test
    void shouldKillAtOnceIfTheEvictionIsImmediate() {
        run("a", SMALL);
        run("b", SMALL);
        evict("b", false);

        assertThat(told(evict("a", true))).isEqualTo("+Evicted note +KillAsked signal9");
        assertThat(told(evict("b", true))).isEqualTo("+KillAsked signal9");
        assertThat(evict("b", true)).isEmpty();
    }

    @Test
    void shouldIgnoreRegularAndUnknownContainers() {
        run("a", SMALL.scalars());

        assertThat(evict("a", true)).isEmpty();
        assertThat(evict("unknown", true)).isEmpty();
    }

    @Test
    void shouldKeepAKillThatCameFirst() {
        run("a", SMALL);
        agent.say(new ToAgent.Kill(EngineHarness.FRAMEWORK, new TaskId("a"), Optional.of(Duration.ofHours(1))));

        evict("a", false);

        assertThat(agent.held("a").killDeadline()).contains(agent.now.plus(Evictions.GRACE_PERIOD_MAX));
        agent.exited("a", new ExitStatus.Signalled(9));
        assertThat(agent.held("a").state()).isEqualTo(TaskState.TASK_KILLED);
    }

    @Test
    void shouldReportTaskLostToAFrameworkThatIsNotPartitionAware() {
        var framework = new FrameworkInfo(
                "old",
                "",
                List.of(Role.DEFAULT),
                Duration.ZERO,
                Set.of(FrameworkCapability.REVOCABLE_RESOURCES),
                "",
                "");
        agent.say(new ToAgent.Launch(
                EngineHarness.FRAMEWORK,
                1,
                List.of(task("a", SMALL)),
                LaunchTerms.of(Role.DEFAULT, framework),
                List.of()));

        evict("a", false);
        agent.handle(new AgentInput.Container(new ContainerEvent.Failed(agent.container("a"), "Cancelled.")));

        assertThat(agent.held("a").state()).isEqualTo(TaskState.TASK_LOST);
        assertThat(agent.held("a").pending().getLast().preempted()).isTrue();
    }

    @Test
    void shouldFinishEvictingAGroupAfterACrashBehindTheFirstRecord() {
        group("a", "b");
        group("c");
        int before = agent.journal.size();
        evict("a", false);
        agent.journal.subList(before + 1, agent.journal.size()).clear();

        agent.restart("boot-1");
        agent.exited("a", new ExitStatus.Signalled(15));
        agent.exited("b", new ExitStatus.Exited(0));

        assertEvicted("a");
        assertEvicted("b");
        assertThat(staying()).containsExactly("c");
    }

    @Test
    void shouldCountAKillByTheKernelAsAnEvictionOfTheGroup() {
        group("a", "b");

        agent.handle(new AgentInput.Container(new ContainerEvent.Exited(
                agent.container("a"),
                new ExitStatus.Signalled(9),
                CAUSE,
                Optional.of(StatusReason.CONTAINER_PREEMPTED))));
        agent.exited("b", new ExitStatus.Signalled(15));

        assertEvicted("a");
        assertEvicted("b");
    }

    @Test
    void shouldEvictACustomExecutorWithAllItsTasks() {
        launchIn(ExecutorInfo.process(new ExecutorId("e"), SMALL, CommandInfo.shell("run", Map.of())), "a", "b");
        agent.started("e");
        call(new ExecutorCall.Subscribe(List.of(), List.of()));
        assertThat(agent.engine.image().runningContainers().getFirst().task().resources())
                .isEqualTo(Resources.of(3, 384, 0).asRevocable());

        assertThat(told(evict("e", false))).endsWith("executor:Shutdown");
        call(new ExecutorCall.Update(new TaskStatus(
                new TaskId("a"),
                TaskState.TASK_FINISHED,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                agent.now,
                Optional.of(new StatusUuid("u")),
                Optional.empty(),
                Optional.empty())));
        agent.restart("boot-1");
        agent.exited("e", new ExitStatus.Exited(0));

        assertEvicted("a");
        assertEvicted("b");
    }

    @Test
    void shouldEvictTheYoungestThatSufficeForDisk() {
        run("old", Resources.of(1, 1, 4000).asRevocable());
        run("large", Resources.of(1, 1, 4000).asRevocable());
        run("small", Resources.of(1, 1, 1000).asRevocable());
        run("without-disk", SMALL);

        agent.launch(task("first", Resources.of(1, 1, 4000)));
        agent.launch(task("second", Resources.of(1, 1, 1000)));

        assertThat(staying()).containsExactly("first", "old", "second", "small", "without-disk");
    }

    @Test
    void shouldEvictARevocableTaskThatLostTheRaceForTheResources() {
        run("old", Resources.of(1, 1, 4000).asRevocable());
        run("regular", Resources.of(1, 1, 6000));

        agent.launch(task("late", Resources.of(1, 1, 1).asRevocable()));

        assertThat(staying()).containsExactly("old", "regular");
    }

    @Test
    void shouldEvictForCpusOnlyOnceReclaimIsKnownToBeOff() {
        run("old", SMALL);
        run("young", SMALL);
        run("regular", Resources.of(3, 1, 0));
        agent.restart("boot-1");
        assertThat(staying()).hasSize(3);

        agent.handle(OFF);
        assertThat(staying()).containsExactly("old", "regular");
        agent.register();
        agent.launch(task("next"));

        assertThat(staying()).containsExactly("next", "regular");
    }

    @Test
    void shouldCountAGroupAndItsExecutorAsOneVictim() {
        agent.handle(OFF);
        run("old", SMALL);
        group("a", "b");

        agent.launch(task("regular", Resources.of(3, 1, 0)));

        assertThat(staying()).containsExactly("old", "regular");
    }

    private void run(String id, Resources resources) {
        agent.launch(task(id, resources));
        agent.started(id);
        agent.after(Duration.ofSeconds(1));
    }

    private void group(String... ids) {
        launchIn(ExecutorInfo.builtIn(new ExecutorId("e"), SMALL), ids);
        Stream.of(ids).forEach(agent::started);
    }

    private void launchIn(ExecutorInfo executor, String... ids) {
        var group = Stream.of(ids).map(TaskId::new).toList();
        var tasks = group.stream()
                .map(id -> TaskInfo.builder(id, EngineHarness.AGENT)
                        .resources(SMALL)
                        .executor(Optional.of(executor))
                        .group(group)
                        .build())
                .toList();
        agent.say(new ToAgent.Launch(
                EngineHarness.FRAMEWORK, 1, tasks, LaunchTerms.UNSTATED, List.of(executor.executorId())));
    }

    private void call(ExecutorCall call) {
        agent.handle(new AgentInput.FromExecutor(agent.container("e"), call));
    }

    private List<AgentOutput> evict(String task, boolean immediate) {
        return agent.handle(new AgentInput.Evict(new Eviction(agent.container(task), CAUSE, immediate)));
    }

    private List<String> staying() {
        return agent.engine
                .image()
                .heldTasks()
                .filter(held -> held.live() && held.killDeadline().isEmpty())
                .map(held -> held.taskId().value())
                .toList();
    }

    private void assertEvicted(String task) {
        var status = agent.held(task).pending().getLast();
        assertThat(status.state()).isEqualTo(TaskState.TASK_GONE);
        assertThat(status.preempted()).isTrue();
        assertThat(status.message()).isEqualTo(CAUSE);
    }
}
