package io.moorage.master.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.notice.Notice;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.turn.Turn;
import io.moorage.link.ReclaimEstimate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventRingTest {
    private static final AgentId AGENT = new AgentId("a");
    private static final ChangeText WORDS = new ChangeText(id -> "host1", id -> "marathon");

    @Test
    void shouldKnowTheTimesOfDroppedTurnsAndEstimateTheOldest() {
        var ring = new EventRing(1, 1);
        var changes = List.<Change>of(new LiveChange.RecoverySettled(AGENT));
        for (int turn = 0; turn < 2 * (EventRing.TIMES_MAX + 1); turn++) {
            ring.released(new Turn(turn, changes, List.of(), ClusterState.EMPTY), Instant.ofEpochMilli(500L * turn));
        }

        assertThat(ring.timeOf(5, Instant.MAX)).isEqualTo(new EventRing.Time(Instant.ofEpochSecond(2), false));
        assertThat(ring.timeOf(1, Instant.MAX)).isEqualTo(new EventRing.Time(Instant.ofEpochSecond(1), true));
    }

    @Test
    void shouldDescribeARepeatedStatusOnceAndBookkeepingOnRequest() {
        var task = task("web.instance-5c08b95f-1._app.1");
        var changes = List.of(
                new LiveChange.TaskAccepted(task, AGENT),
                failure(task),
                failure(task),
                failure(task("duo.instance-5c08b95f-1.side.1")),
                new DurableChange.RestoreDifferenceFound(AGENT, "A task is new"));

        assertThat(new TurnNotices(() -> WORDS, false).of(changes))
                .map(Notice::message)
                .containsExactly(
                        "Task 'web.5c08b95f' failed on 'host1'.",
                        "Task 'duo.5c08b95f.side' failed on 'host1'.",
                        "Restore difference found: agent 'host1', detail 'A task is new'.");
        assertThat(new TurnNotices(() -> WORDS, true).of(changes))
                .map(Notice::message)
                .hasSameSizeAs(changes)
                .startsWith("Task accepted: task 'web.5c08b95f', framework 'marathon', agent 'host1'.");
    }

    @Test
    void shouldForgetTheOldestStatusOfAStream() {
        var notices = new TurnNotices(() -> WORDS, false);
        notices.of(IntStream.rangeClosed(0, TurnNotices.STATUSES_MAX)
                .mapToObj(number -> failure(task("t" + number)))
                .toList());

        assertThat(notices.of(List.of(failure(task("t2")), failure(task("t0")))))
                .map(Notice::message)
                .containsExactly("Task 't0' failed on 'host1'.");
    }

    private static TaskKey task(String id) {
        return new TaskKey(new FrameworkId("f"), new TaskId(id));
    }

    private static Change failure(TaskKey task) {
        var status = new TaskStatus(
                task.taskId(),
                TaskState.TASK_FAILED,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.of(AGENT),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return new LiveChange.TaskUpdated(task, AGENT, TaskState.TASK_FAILED, Optional.of(status));
    }

    @Test
    void shouldNeitherSendEstimatesNorDropEventsForThem() {
        var ring = new EventRing(1, 1);
        var start = ring.newest();
        var agent = new AgentId("a");
        var estimate = new LiveChange.ReclaimEstimated(agent, ReclaimEstimate.UNREPORTED);
        var admitted =
                new DurableChange.AgentAdmitted(agent, 0, "host", Instant.EPOCH, Resources.NONE, Optional.empty());

        ring.released(new Turn(1, List.of(admitted, estimate), List.of(), ClusterState.EMPTY), Instant.EPOCH);
        ring.released(new Turn(2, List.of(estimate), List.of(), ClusterState.EMPTY), Instant.EPOCH);

        assertThat(ring.after(start)).isInstanceOfSatisfying(EventRing.Next.Turn.class, next -> {
            assertThat(next.entry().buffer().toString())
                    .contains("AgentAdmitted")
                    .doesNotContain("Reclaim");
            assertThat(ring.after(next.entry().sequence())).isInstanceOf(EventRing.Next.Nothing.class);
        });
    }
}
