package io.moorage.master.plugins.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.ClaimantOffers;
import io.moorage.engine.effect.UnrenderedOffers;
import io.moorage.engine.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** How many events may wait for a plugin, and for how long. */
class PluginWorkTest {
    private static final Duration BEHIND_MAX = Duration.ofSeconds(5);
    private static final Incarnation INCARNATION = new Incarnation(new Epoch(new ClusterId("cluster"), 1), 1);

    private final AtomicLong nanos = new AtomicLong();
    private final PluginWork work = new PluginWork(BEHIND_MAX, nanos::get);

    private int deliver(int events) {
        int delivered = 0;
        while (delivered < events
                && work.deliver(new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.TimerFired("timer")))) {
            delivered++;
        }
        return delivered;
    }

    @Test
    void shouldTakeInManyEventsForAWhile() {
        // when
        int delivered = deliver(PluginHostConfig.EVENTS_MAX + 1);

        // then
        assertThat(delivered).isEqualTo(PluginHostConfig.EVENTS_MAX);
    }

    @Test
    void shouldRefuseEventsOnceManyHaveWaitedForTooLong() {
        // given
        deliver(PluginHostConfig.EVENTS_LASTING_MAX + 1);

        // when
        nanos.set(BEHIND_MAX.toNanos());
        int inTime = deliver(1);
        nanos.incrementAndGet();
        int tooLate = deliver(1);

        // then
        assertThat(inTime).isEqualTo(1);
        assertThat(tooLate).isZero();
    }

    @Test
    void shouldNotTakeBackHeldOffersFromASlowPlugin() {
        var queue = new PluginWork(Duration.ofSeconds(1), () -> 0);
        var none = new ClaimantOffers(new Claimant(new FrameworkId("f"), Role.DEFAULT), List.of(), List.of());
        var column = new UnrenderedOffers.Column(0, none, Optional.of("web"));
        var held = new PluginWork.DeliverOffers(INCARNATION, new UnrenderedOffers(ClusterState.EMPTY, List.of(column)));
        var ordinary = offers();
        queue.deliver(ordinary);
        queue.deliver(held);

        assertThat(queue.takeOffers()).containsExactly(ordinary);
        assertThat(queue.poll()).isSameAs(held);

        // A held offer that a restart discards must not block later offers.
        queue.deliver(held);
        queue.forgetEvents();
        queue.deliver(ordinary);
        assertThat(queue.poll()).isSameAs(ordinary);
    }

    private static PluginWork.DeliverOffers offers() {
        return new PluginWork.DeliverOffers(INCARNATION, new UnrenderedOffers(ClusterState.EMPTY, List.of()));
    }

    private static TaskStatus status() {
        return new TaskStatus(
                new TaskId("task"),
                TaskState.TASK_RUNNING,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void shouldLetOffersOvertakeStatusUpdatesAndNothingElse() throws InterruptedException {
        // given
        var update = new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.Update(status()));
        var timer = new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.TimerFired("timer"));
        var first = offers();
        var second = offers();

        // when
        for (var event : List.of(update, update, first, timer, second, update)) {
            work.deliver(event);
        }

        // then
        var taken = new ArrayList<PluginWork.Item>();
        for (var next = work.take(); next != null; next = work.poll()) {
            taken.add(next);
        }
        assertThat(taken).containsExactly(first, second, update, update, timer, update);
    }

    @Test
    void shouldDeliverStatusUpdatesBeforeALargeRoundOfOffers() throws InterruptedException {
        // given
        var update = new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.Update(status()));
        int count = PluginWork.OVERTAKING_MAX + 1;
        var column = new ClaimantOffers(
                new Claimant(new FrameworkId("framework"), Role.DEFAULT),
                Collections.nCopies(count, new AgentId("agent")),
                Collections.nCopies(count, Resources.NONE));
        var many = new PluginWork.DeliverOffers(
                INCARNATION, new UnrenderedOffers(ClusterState.EMPTY, List.of(new UnrenderedOffers.Column(0, column))));

        // when
        work.deliver(update);
        work.deliver(many);

        // then
        assertThat(List.of(work.take(), work.take())).containsExactly(update, many);

        // when later updates keep arriving
        work.deliver(many);
        for (int i = 0; i <= PluginWork.UPDATES_FIRST_MAX; i++) {
            work.deliver(update);
        }

        // then
        for (int i = 0; i < PluginWork.UPDATES_FIRST_MAX; i++) {
            assertThat(work.take()).isSameAs(update);
        }
        assertThat(List.of(work.take(), work.take())).containsExactly(many, update);
    }

    @Test
    void shouldLetNothingOvertakeWhileTooManyWait() throws InterruptedException {
        // given
        var update = new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.Update(status()));
        for (int i = 0; i < PluginWork.OVERTAKEN_MAX + 1; i++) {
            work.deliver(update);
        }
        var offers = offers();
        work.deliver(offers);

        // when
        var taken = List.of(work.take(), work.take(), work.take());

        // then the third, for fewer wait then
        assertThat(taken).containsExactly(update, update, offers);
    }

    @Test
    void shouldJoinTheOffersOfALongQueueUpToAnEventThatMayConcernThem() throws InterruptedException {
        // given
        var update = new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.Update(status()));
        work.deliver(offers());
        for (int i = 0; i < PluginWork.OVERTAKEN_MAX; i++) {
            work.deliver(update);
        }
        work.deliver(offers());
        work.deliver(new PluginWork.DeliverEvent(INCARNATION, new SchedulerEvent.Recovered()));
        work.deliver(offers());

        // when
        var cycles = new ArrayList<Integer>();
        for (var item = work.poll(); item != null; item = work.poll()) {
            if (item instanceof PluginWork.DeliverOffers some) {
                cycles.add(some.cycles().size());
            }
        }

        // then
        assertThat(cycles).containsExactly(2, 1);
    }

    @Test
    void shouldForgetThatManyWaitedOnceThePluginHasCaughtUp() throws InterruptedException {
        // given
        deliver(PluginHostConfig.EVENTS_LASTING_MAX + 1);
        work.take();
        work.take();
        deliver(1);

        // when
        nanos.set(BEHIND_MAX.toNanos() + 1);

        // then
        assertThat(deliver(2)).isEqualTo(2);
    }

    /** What waits for a plugin on a busy machine is no reason to begin anew. */
    @Test
    void shouldLetManyWaitForAsLongAsThePluginDealsWithThem() throws InterruptedException {
        // given
        int waiting = 2 * PluginHostConfig.EVENTS_LASTING_MAX;
        deliver(waiting + 1);

        // when
        for (int i = 0; i < waiting / 2; i++) {
            work.take();
        }
        nanos.set(BEHIND_MAX.toNanos() + 1);
        int inTime = deliver(1);
        nanos.addAndGet(BEHIND_MAX.toNanos() + 1);
        int tooLate = deliver(1);

        // then
        assertThat(inTime).isEqualTo(1);
        assertThat(tooLate).isZero();
    }
}
