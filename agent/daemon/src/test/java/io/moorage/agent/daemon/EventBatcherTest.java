package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.agent.engine.AgentInput;
import io.moorage.api.ClusterId;
import io.moorage.api.ContainerId;
import io.moorage.api.Epoch;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.link.ToAgent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventBatcherTest {
    private static final long HOLD = EventBatcher.HOLD_MAX.toNanos();

    private final EventBatcher batcher = new EventBatcher();

    @Test
    void shouldNotDelayALoneLaunch() {
        launch("a", 0);

        batcher.add(started("a"), 1);

        assertThat(batcher.remaining(1)).isZero();
        assertThat(batcher.release()).containsExactly(started("a"));
        assertThat(batcher.remaining(1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void shouldNotDelayConsecutiveLaunches() {
        launch("a", 0);
        batcher.add(started("a"), 1);
        assertThat(batcher.release()).hasSize(1);

        launch("b", 2);
        batcher.add(started("b"), 3);

        assertThat(batcher.remaining(3)).isZero();
    }

    @Test
    void shouldHoldABurstUntilItsLastContainerExits() {
        launch("a", 0);
        launch("b", 0);

        batcher.add(started("a"), 10);
        batcher.add(exited("a"), 20);
        batcher.add(started("b"), 30);
        assertThat(batcher.remaining(30)).isEqualTo(HOLD - 20);

        batcher.add(exited("b"), 40);
        assertThat(batcher.remaining(40)).isZero();
        assertThat(batcher.release()).containsExactly(started("a"), exited("a"), started("b"), exited("b"));
    }

    @Test
    void shouldNotExtendTheHoldForLaterLaunches() {
        launch("a", 0);
        launch("b", 0);
        batcher.add(started("a"), 0);

        launch("c", HOLD - 1);
        batcher.add(started("c"), HOLD - 1);

        assertThat(batcher.remaining(HOLD)).isZero();
    }

    @Test
    void shouldNotWaitForLongRunningContainers() {
        launch("a", 0);
        launch("b", 0);
        long later = EventBatcher.RECENT.toNanos() + 1;

        batcher.add(exited("a"), later);

        assertThat(batcher.remaining(later)).isZero();
    }

    @Test
    void shouldReleaseAFullBatch() {
        launch("slow", 0);
        launch("slower", 0);
        for (int i = 1; i < EventBatcher.EVENTS_MAX; i++) {
            batcher.add(exited("c" + i), 0);
        }
        assertThat(batcher.remaining(0)).isPositive();

        batcher.add(exited("last"), 0);

        assertThat(batcher.remaining(0)).isZero();
    }

    @Test
    void shouldLetLaunchesButNotKillsOvertakeEvents() {
        var epoch = new Epoch(new ClusterId("c"), 1);
        var framework = new FrameworkId("f");
        var launch = new ToAgent.Launch(framework, 1, List.of());
        var kill = new ToAgent.Kill(framework, new TaskId("t"), Optional.empty());

        assertThat(EventBatcher.mayOvertake(new AgentInput.FromMaster(1, epoch, launch)))
                .isTrue();
        assertThat(EventBatcher.mayOvertake(new AgentInput.FromMaster(1, epoch, kill)))
                .isFalse();
        assertThat(EventBatcher.mayOvertake(new AgentInput.Deadline())).isFalse();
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
