package io.moorage.workload.task;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Task reconciliation, both after a scheduler restart and periodically. Tasks on an agent that has not reported in this
 * incarnation are neither replaced nor removed, because they may still be running.
 */
@Experimental
public final class Reconciliation<I extends LaunchedTask> {
    public static final Duration EVERY = Duration.ofMinutes(10);
    /**
     * The maximum number of tasks from gone agents processed per turn, which keeps the resulting writes well within the
     * batch limit.
     */
    public static final int GONE_PER_TURN_MAX = 500;

    /** The periodic reconciliation asks about this many tasks at a time, apart from the rest of one agent. */
    private static final int SLICE_TASKS = 2_000;

    private static final Duration SLICE_PAUSE = Duration.ofSeconds(1);

    /** After a restart, it asks about this many tasks in each pause. */
    private static final int RETURN_SLICE_TASKS = 10_000;

    private static final Duration RETURN_PAUSE = Duration.ofMillis(100);
    private static final Duration ANSWER_TIME = Duration.ofMinutes(1);

    /** The master accepts 10,000 calls in one batch. */
    private static final int KILLS_PER_TURN_MAX = 5_000;

    private final InstanceTracker<?, I> tracker;
    private final InstanceListener<I> listener;
    private final Set<AgentId> unsettled;
    private final Deque<I> gone = new ArrayDeque<>();
    private final Deque<AgentId> unasked = new ArrayDeque<>();
    private final SequencedSet<AgentId> returned = new LinkedHashSet<>();
    private final Deque<I> unkilled = new ArrayDeque<>();
    private final DisplacedTasks<I> displaced;
    private @Nullable Turn killingTurn;
    private int kills;
    private int askedInSlice;
    private Instant nextSliceAt = Instant.MIN;
    private Instant answeredBy = Instant.MIN;
    private boolean subscribed;
    private Instant reconcileAt = Instant.MAX;

    /**
     * Creates the reconciliation state for a new incarnation.
     *
     * @param tracker a tracker that contains exactly the stored tasks
     */
    public Reconciliation(InstanceTracker<?, I> tracker, InstanceListener<I> listener) {
        this.tracker = tracker;
        this.listener = listener;
        displaced = new DisplacedTasks<>(tracker, listener);
        unsettled = new HashSet<>(tracker.agents());
    }

    /** Returns whether the framework is subscribed, so that the master accepts its calls. */
    public boolean subscribed() {
        return subscribed;
    }

    /** Returns whether every task is {@link #settled}. */
    public boolean allSettled() {
        return unsettled.isEmpty();
    }

    /** Returns whether the task's agent has reported or is known to be unavailable. */
    public boolean settled(I instance) {
        return !unsettled.contains(instance.agentId());
    }

    /**
     * Reconciles the tasks on agents whose state is known and resends pending kills. The remaining agents are handled
     * as their recovery outcomes arrive.
     */
    public void subscribed(Turn turn) {
        subscribed = true;
        unasked.clear();
        reconcile(turn);
        unkilled.clear();
        kill(turn, tracker.all().stream().filter(listener::stopping).toList());
    }

    /**
     * Kills any number of tasks, thousands of them in later turns. Store first that they are {@link InstanceListener#stopping}, so
     * that a restart continues with the rest. Before the subscription, it does nothing.
     */
    public void kill(Turn turn, Collection<I> instances) {
        if (subscribed) {
            unkilled.addAll(instances);
            sendKills(turn);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each turn is one object.
    private void sendKills(Turn turn) {
        if (unkilled.isEmpty()) {
            return;
        }
        kills = turn == killingTurn ? kills : 0;
        killingTurn = turn;
        while (kills < KILLS_PER_TURN_MAX && !unkilled.isEmpty()) {
            tracker.find(unkilled.removeFirst().taskId()).ifPresent(instance -> {
                kills += instance.taskIds().size();
                turn.kill(instance);
            });
        }
    }

    /** Handles the recovery outcome of one agent. When many are back at once, most stay unsettled until a later turn asks about them. */
    public void recovered(Turn turn, AgentId agentId, AgentFate fate) {
        if (fate == AgentFate.BACK) {
            askOrQueue(turn, List.of(agentId));
            return;
        }
        returned.remove(agentId);
        unsettled.remove(agentId);
        var instances = tracker.on(agentId);
        if (fate == AgentFate.UNREACHABLE) {
            instances.forEach(instance -> listener.unreachable(turn, instance));
        } else {
            // Their records stay until they are ended, so nothing is lost in between.
            gone.addAll(instances);
        }
        instances.forEach(listener::settled);
    }

    /** Handles the end of recovery by reconciling the tasks on agents for which no outcome was reported. */
    public void recovered(Turn turn) {
        askOrQueue(turn, tracker.agents().stream().filter(unsettled::contains).toList());
        unsettled.retainAll(returned);
    }

    private void askOrQueue(Turn turn, List<AgentId> agents) {
        boolean waiting = !returned.isEmpty();
        returned.addAll(agents);
        if (!waiting) {
            askReturned(turn);
        }
    }

    /** The timer for the next slice queues behind the responses, so they never outrun the scheduler. */
    private void askReturned(Turn turn) {
        // The clock may have been set back.
        if (!turn.now().isBefore(nextSliceAt) || turn.now().plus(RETURN_PAUSE).isBefore(nextSliceAt)) {
            askedInSlice = 0;
            nextSliceAt = turn.now().plus(RETURN_PAUSE);
        }
        var slice = new ArrayList<I>();
        while (askedInSlice + slice.size() < RETURN_SLICE_TASKS && !returned.isEmpty()) {
            var agent = returned.removeFirst();
            slice.addAll(tracker.on(agent));
            if (unsettled.remove(agent)) {
                answeredBy = turn.now().plus(ANSWER_TIME);
            }
        }
        askedInSlice += slice.size();
        if (subscribed) {
            turn.reconcile(slice);
        }
        slice.forEach(listener::settled);
    }

    /**
     * Returns a deadline for a task to start, postponed while the statuses after a restart may be on their way. The task may have
     * started while no scheduler ran.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public Instant startDeadline(Instant deadline) {
        return deadline.isAfter(answeredBy) ? deadline : answeredBy;
    }

    /** Handles a timer by running the reconciliation that is due. */
    public void awake(Turn turn) {
        if (!returned.isEmpty()) {
            askReturned(turn);
        }
        if (!turn.now().isBefore(reconcileAt)) {
            reconcile(turn);
        }
    }

    private void reconcile(Turn turn) {
        if (unasked.isEmpty()) {
            unasked.addAll(tracker.agents());
        }
        var slice = new ArrayList<I>();
        while (slice.size() < SLICE_TASKS && !unasked.isEmpty()) {
            var agent = unasked.removeFirst();
            if (!unsettled.contains(agent)) {
                slice.addAll(tracker.on(agent));
            }
        }
        turn.reconcile(slice);
        reconcileAt = turn.now().plus(unasked.isEmpty() ? EVERY : SLICE_PAUSE);
    }

    /**
     * Reports up to {@link #GONE_PER_TURN_MAX} tasks from gone agents to the listener. Call this at the end of each
     * turn, before planning.
     */
    public void settle(Turn turn) {
        displaced.settle(turn);
        sendKills(turn);
        for (int ended = 0; ended < GONE_PER_TURN_MAX && !gone.isEmpty(); ended++) {
            tracker.find(gone.removeFirst().taskId())
                    .ifPresent(instance -> listener.gone(turn, instance, gone(turn, instance)));
        }
    }

    private TaskStatus gone(Turn turn, I instance) {
        return new TaskStatus(
                instance.taskId(),
                TaskState.TASK_GONE_BY_OPERATOR,
                StatusSource.MASTER,
                Optional.of(StatusReason.AGENT_REMOVED_BY_OPERATOR),
                "Agent '%s' was permanently removed from the cluster."
                        .formatted(instance.agentId().value()),
                Optional.of(instance.agentId()),
                turn.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the time at which reconciliation next needs a turn, or {@link Instant#MAX} for never. */
    public Instant wakeAt(Instant now) {
        var next = displaced.wakeAt().isBefore(reconcileAt) ? displaced.wakeAt() : reconcileAt;
        next = !returned.isEmpty() && nextSliceAt.isBefore(next) ? nextSliceAt : next;
        return gone.isEmpty() && unkilled.isEmpty() ? next : now;
    }
}
