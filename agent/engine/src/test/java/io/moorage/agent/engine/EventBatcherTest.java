package io.moorage.agent.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.Epoch;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EventBatcherTest {
    private static final long HOLD = EventBatcher.HOLD_MAX.toNanos();

    private final EventBatcher batcher = new EventBatcher();

    @Test
    void shouldNotDelayALoneLaunch() {
        launch("a", 0);

        assertThat(admit(1, started("a"))).containsExactly(started("a"));
        assertThat(batcher.remaining(1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldNotDelayConsecutiveLaunches() {
        launch("a", 0);
        assertThat(admit(1, started("a"))).hasSize(1);

        launch("b", 2);

        assertThat(admit(3, started("b"))).hasSize(1);
    }

    @Test
    void shouldHoldABurstUntilItsLastContainerExits() {
        launch("a", 0);
        launch("b", 0);

        admit(10, started("a"));
        admit(20, exited("a"));
        admit(30, started("b"));
        assertThat(batcher.remaining(30)).isEqualTo(HOLD - 20);

        assertThat(admit(40, exited("b"))).containsExactly(started("a"), exited("a"), started("b"), exited("b"));
    }

    @Test
    void shouldNotExtendTheHoldForLaterLaunches() {
        launch("a", 0);
        launch("b", 0);
        admit(0, started("a"));

        launch("c", HOLD - 1);
        admit(HOLD - 1, started("c"));

        assertThat(admit(HOLD)).containsExactly(started("a"), started("c"));
    }

    @Test
    void shouldNotWaitForLongRunningContainers() {
        launch("a", 0);
        launch("b", 0);
        long later = EventBatcher.RECENT.toNanos() + 1;

        assertThat(admit(later, exited("a"))).hasSize(1);
    }

    @Test
    void shouldReleaseAFullBatch() {
        launch("slow", 0);
        launch("slower", 0);
        for (int i = 1; i < EventBatcher.EVENTS_MAX; i++) {
            admit(0, exited("c" + i));
        }

        assertThat(admit(0, exited("last"))).hasSize(EventBatcher.EVENTS_MAX);
    }

    @Test
    void shouldLetLaunchesButNotKillsOvertakeEvents() {
        var epoch = new Epoch(new ClusterId("c"), 1);
        var framework = new FrameworkId("f");
        var launch = new AgentInput.FromMaster(
                1, epoch, new ToAgent.Launch(framework, 1, List.of(), LaunchTerms.UNSTATED, List.of()));
        var kill = new AgentInput.FromMaster(1, epoch, new ToAgent.Kill(framework, new TaskId("t"), Optional.empty()));
        var deadline = new AgentInput.Deadline();
        launch("a", 0);
        launch("b", 0);

        assertThat(admit(0, started("a"), launch)).containsExactly(launch);
        assertThat(admit(0, kill)).containsExactly(started("a"), kill);
        assertThat(admit(0, exited("a"), deadline)).containsExactly(exited("a"), deadline);
    }

    @Test
    void shouldNotLetALaunchEvictATaskThatHasExited() {
        var framework = new FrameworkId("f");
        var resources = Resources.of(1, 32, 0).asRevocable();
        var task =
                TaskInfo.process(new TaskId("a"), "a", new AgentId("A"), resources, CommandInfo.shell(":", Map.of()));
        var config = new ContainerConfig(new ContainerId("a"), framework, task, "/sandbox", new TreeMap<>(), "a");
        var image = AgentImage.EMPTY.apply(new JournalRecord.LaunchAccepted(config, LaunchTerms.UNSTATED));
        var launch = new AgentInput.FromMaster(
                1,
                new Epoch(new ClusterId("c"), 1),
                new ToAgent.Launch(framework, 1, List.of(), LaunchTerms.UNSTATED, List.of()));
        launch("a", 0);
        launch("b", 0);

        assertThat(batcher.admit(List.of(exited("a"), launch), image, 0)).containsExactly(exited("a"), launch);
    }

    private List<AgentInput> admit(long now, AgentInput... arrived) {
        return batcher.admit(List.of(arrived), AgentImage.EMPTY, now);
    }

    private void launch(String id, long now) {
        batcher.launched(new ContainerId(id), now);
    }

    private static AgentInput.Container started(String id) {
        return new AgentInput.Container(new ContainerEvent.Started(new ContainerId(id), 42, ""));
    }

    private static AgentInput.Container exited(String id) {
        return new AgentInput.Container(new ContainerEvent.Exited(new ContainerId(id), new ExitStatus.Exited(0), ""));
    }
}
