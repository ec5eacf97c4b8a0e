package io.moorage.batch.engine;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import io.moorage.workload.task.StatusUpdates;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The brain: events in, calls into the turn. Not thread-safe; its host calls it from one thread at a time. After each event, and after
 * each command, {@link #settle} ends the turn.
 */
public final class BatchEngine {
    private final BatchState state;
    private final Reconciliation<LiveTask> reconciliation;
    private final EventDispatcher<LiveTask> dispatcher;
    private final Steering steering;
    private final JobQueue queue;
    private final Commands commands;
    private final Slots slots;
    private final Submissions submissions;

    /** @param framework as it subscribes */
    public BatchEngine(BatchState state, FrameworkInfo framework, HomeRegion home, boolean archived) {
        this.state = state;
        state.archived(archived);
        queue = new JobQueue(state, framework, home);
        slots = new Slots(state, queue::otherJobWaits);
        reconciliation = new Reconciliation<>(state.tracker(), slots);
        var outputs = new KeptOutputs(state, archived);
        steering = new Steering(state, reconciliation, queue, outputs, slots);
        var updates = new StatusUpdates<>(state.tracker(), reconciliation, slots, state::unreadable);
        dispatcher = new EventDispatcher<>(reconciliation, updates, steering);
        commands = new Commands(state, queue);
        submissions = new Submissions(state, commands, queue, outputs);
    }

    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed subscribed) {
            state.subscribed(subscribed.frameworkId());
        }
        state.ports().on(event);
        queue.on(turn, event);
        slots.on(turn, event).ifPresent(next -> dispatcher.on(turn, next));
    }

    public void settle(Turn turn) {
        steering.settle(turn);
        state.ports().settle(turn);
    }

    public BatchState state() {
        return state;
    }

    public Leases leases() {
        return steering.leases();
    }

    public Submissions submissions() {
        return submissions;
    }

    public Commands commands() {
        return commands;
    }

    public Optional<FrameworkId> frameworkId() {
        return state.frameworkId();
    }

    /** Whether a task's agent has been heard of since this master began to lead. */
    public boolean settled(LiveTask task) {
        return reconciliation.settled(task);
    }

    /** Returns the job's tasks that are unreachable or not {@link #settled}. It visits none while all agents are known. */
    public Stream<LiveTask> outOfReach(Job job) {
        return job.usedSlots() == job.live().size() && reconciliation.allSettled()
                ? Stream.empty()
                : job.live().stream().filter(task -> task.unreachable() || !settled(task));
    }

    /** What of a job waits for offers. */
    public WaitingWork waitingWork(Job job) {
        return new WaitingWork(
                job.id(),
                frameworkId(),
                job.readiness() == Workflow.Readiness.READY ? job.waiting() : 0,
                TaskClass.of(job).spec().claim(),
                job.definition().spec().sizes(),
                queue.ledger(job),
                refusals(job),
                job.definition().spec().secretNames(),
                queue.needs(job));
    }

    /** Why the agents whose offers were looked at last did not do. */
    public List<String> refusals(Job job) {
        return queue.rejections(job);
    }
}
