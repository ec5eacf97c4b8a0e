package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorId;
import io.moorage.api.Filters;
import io.moorage.api.TaskId;
import io.moorage.api.TaskMailbox;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.ReleaseRequest;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.batch.slot.SlotScript;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.task.InstanceListener;
import io.moorage.workload.task.TaskEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Feeds the slots of jobs with {@code reuse} through their {@link TaskMailbox}, and passes other tasks to {@link TaskFacts}.
 *
 * <p>Each running slot has one open request. Its reply commits the new results together with the next indexes, and the
 * request that carries those leaves after that commit. An index goes to another slot only once the outbox shows that it
 * cannot run in this one.
 */
final class Slots implements InstanceListener<LiveTask> {
    private static final int READS = 10;
    private static final int EMPTY_REPLIES_MAX = 600;
    private static final Duration REPLY_MARGIN = Duration.ofSeconds(2);
    private static final int REQUESTS_PER_TURN_MAX = 250;
    private static final int BYTES_PER_TURN = 1 << 20;

    private final BatchState state;
    private final TaskFacts facts;
    private final SlotResults results;
    private final Predicate<Job> otherJobWaits;
    private final Map<TaskId, Exchange> exchanges = new HashMap<>();
    private final Alarms<TaskId> requests = new Alarms<>();
    private long lastRequest;

    /** What is not stored of a slot that has started. */
    private static final class Exchange {
        final SlotPace pace;

        /** A repeated request keeps its ID, so that a slow reply still counts. */
        long requestId;

        int emptyReplies;
        boolean elastic;
        boolean readToEnd;
        boolean leaving;

        /** It is not acknowledged until the outbox is read, so the agent keeps the task and repeats it after a failover. */
        Optional<TaskStatus> terminal = Optional.empty();

        Exchange(Instant now) {
            pace = new SlotPace(now);
        }
    }

    Slots(BatchState state, Predicate<Job> otherJobWaits) {
        this.state = state;
        this.otherJobWaits = otherJobWaits;
        facts = new TaskFacts(state);
        results = new SlotResults(state, facts);
    }

    /** Returns the event to dispatch. A slot's terminal status is returned only with the reply that has its last results. */
    Optional<SchedulerEvent> on(Turn turn, SchedulerEvent event) {
        switch (event) {
            case SchedulerEvent.Subscribed subscribed -> {
                // A reply to an earlier run of the scheduler must not match.
                lastRequest = turn.now().toEpochMilli() << 16;
                exchanges.values().forEach(exchange -> exchange.elastic = false);
                state.tracker().all().stream().filter(Slots::isStartedSlot).forEach(task -> request(turn, task));
            }
            case SchedulerEvent.ReleaseRequested(var all) -> release(turn, all);
            case SchedulerEvent.ExecutorMessage message -> {
                return state.tracker()
                        .find(new TaskId(message.executorId().value()))
                        .filter(task -> task.agentId().equals(message.agentId()))
                        .flatMap(task ->
                                TaskMailbox.Reply.decode(message.data()).flatMap(reply -> replied(turn, task, reply)))
                        .map(SchedulerEvent.Update::new);
            }
            case SchedulerEvent.Update(var status)
            when status.state().terminal() -> {
                return holds(turn, status) ? Optional.empty() : Optional.of(event);
            }
            default -> {}
        }
        return Optional.of(event);
    }

    /** Has the slots on a draining agent exit after their current index. */
    void leave(AgentId agent) {
        state.tracker().on(agent).stream()
                .flatMap(task -> Stream.ofNullable(exchanges.get(task.taskId())))
                .forEach(exchange -> exchange.leaving = true);
    }

    private static boolean isStartedSlot(LiveTask task) {
        return task.slot().isPresent() && task.started();
    }

    private boolean holds(Turn turn, TaskStatus status) {
        var unread = state.tracker()
                .find(status.taskId())
                .filter(task -> isStartedSlot(task)
                        && task.hasIndex()
                        && !state.jobOf(task).removing())
                .filter(task -> status.uuid().isPresent() && status.container().isPresent());
        unread.ifPresent(task -> request(turn, task).terminal = Optional.of(status));
        return unread.isPresent();
    }

    private void release(Turn turn, List<ReleaseRequest> all) {
        all.forEach(request -> request.tasks().stream()
                .flatMap(id -> Stream.ofNullable(exchanges.get(id)))
                .forEach(exchange -> exchange.pace.requested(request)));
        var accepted = all.stream()
                .filter(request -> !request.idleOnly())
                .map(ReleaseRequest::id)
                .toList();
        if (!accepted.isEmpty()) {
            turn.call(new SchedulerCall.AcceptInverseOffers(accepted, new Filters(SlotPace.TURN)));
        }
    }

    /** Has a new request sent at the end of the turn, and discards the replies to earlier ones. */
    private Exchange request(Turn turn, LiveTask task) {
        var exchange = exchanges.computeIfAbsent(task.taskId(), first -> new Exchange(turn.now()));
        exchange.requestId = ++lastRequest;
        requests.set(task.taskId(), Optional.of(turn.now()));
        return exchange;
    }

    private Optional<TaskStatus> replied(Turn turn, LiveTask task, TaskMailbox.Reply reply) {
        var exchange = exchanges.get(task.taskId());
        if (exchange == null || reply.id() != exchange.requestId) {
            return Optional.empty();
        }
        var slot = task.slot().orElseThrow();
        var before = slot.toJson();
        boolean atEnd = slot.offset() + reply.data().length() >= reply.size();
        var exits = slot.read(reply, state.jobOf(task).definition().work().range());
        exits.forEach(exit -> results.exited(turn, task, exit));
        if (reply.data().length() > 0) {
            exchange.pace.reported(exits.size(), turn.now());
        }
        exchange.readToEnd = exchange.terminal.isPresent() && (atEnd || slot.isDamaged());
        if (reply.running()) {
            steer(turn, task, exchange, reply, atEnd);
        }
        if (!slot.toJson().equals(before)) {
            state.slotChanged(task);
        }
        request(turn, task);
        return exchange.terminal.filter(status -> exchange.readToEnd);
    }

    private void steer(Turn turn, LiveTask task, Exchange exchange, TaskMailbox.Reply reply, boolean atEnd) {
        var pace = exchange.pace;
        var slot = task.slot().orElseThrow();
        var job = state.jobOf(task);
        boolean begun = slot.isFirstStarted() || slot.done() > 0;
        boolean overdue = slot.isFirstStarted()
                && job.definition()
                        .timeoutSeconds()
                        .filter(limit -> pace.isOverdue(limit, turn.now()))
                        .isPresent();
        // Closing comes first, so that the kill cannot hit the next index.
        if (overdue && slot.isClosed()) {
            slot.markLate();
        }
        if (slot.isDamaged() || slot.isLate() || (!reply.written() && !slot.isFirstStarted())) {
            slot.close();
            turn.kill(task);
        } else if (slot.isClosed()) {
            // The slot may be about to start the first index. It sees the closed inbox before any other.
            results.release(task, atEnd && reply.written() ? 1 : Integer.MAX_VALUE);
        } else if (!begun) {
            // An index that empties the outbox before its first read would leave the slot waiting forever.
            if (++exchange.emptyReplies > EMPTY_REPLIES_MAX) {
                slot.close();
            }
        } else if (overdue
                || job.ending()
                || state.isPaused(job.submissionId())
                || exchange.leaving
                || pace.isOver(slot, exchanges.size(), () -> otherJobWaits.test(job), turn.now())) {
            slot.close();
        } else if (atEnd) {
            assign(turn, task, pace);
        }
    }

    private void assign(Turn turn, LiveTask task, SlotPace pace) {
        var slot = task.slot().orElseThrow();
        var job = state.jobOf(task);
        int length = Math.min(pace.queueLength(exchanges.size()), SlotPace.INDEXES_MAX - slot.done());
        int share = Math.ceilDiv(job.waiting(task.fallback()), Math.max(1, job.usedSlots()));
        for (int left = Math.min(length - slot.queue().size(), share); left > 0; left--) {
            int ordinal = job.nextWaiting(task.fallback());
            job.assign(ordinal);
            slot.queue().add(ordinal);
            pace.assigned(turn.now());
        }
        if (slot.queue().isEmpty()) {
            slot.close();
        }
    }

    /** Sends the requests that are due, and returns when the next one is. */
    Optional<Instant> settle(Turn turn) {
        for (int count = 0, bytes = 0; count < REQUESTS_PER_TURN_MAX && bytes < BYTES_PER_TURN; count++) {
            var due = requests.due(turn.now());
            if (due.isEmpty()) {
                break;
            }
            bytes += send(turn, state.tracker().find(due.get()).orElseThrow());
        }
        return requests.first();
    }

    private int send(Turn turn, LiveTask task) {
        var exchange = Objects.requireNonNull(exchanges.get(task.taskId()));
        var slot = task.slot().orElseThrow();
        var job = state.jobOf(task);
        int interval = exchange.terminal.isPresent() ? 0 : SlotPace.intervalMillis(exchanges.size());
        var inbox = SlotScript.inbox(job.definition().work(), slot, job::tries);
        var request = new TaskMailbox.Request(exchange.requestId, slot.offset(), interval, READS, inbox);
        turn.call(new SchedulerCall.MessageExecutor(
                task.agentId(), new ExecutorId(task.taskId().value()), request.encode()));
        requests.set(
                task.taskId(),
                Optional.of(turn.now().plusMillis((long) interval * READS).plus(REPLY_MARGIN)));
        // Revocable slots are evicted instead.
        reportElastic(turn, task, exchange, !slot.isClosed() && !task.fallback());
        return inbox.length();
    }

    private static void reportElastic(Turn turn, LiveTask task, Exchange exchange, boolean elastic) {
        if (exchange.elastic != elastic) {
            exchange.elastic = elastic;
            var tasks = elastic ? List.of(task.taskId()) : List.<TaskId>of();
            turn.call(new SchedulerCall.ReportElastic(
                    new ElasticTasks(task.taskId().value(), tasks, tasks.size())));
        }
    }

    /** Stops the requests to a slot, and returns whether its outbox has been read to the end. */
    private boolean forget(Turn turn, LiveTask task) {
        requests.set(task.taskId(), Optional.empty());
        var exchange = Optional.ofNullable(exchanges.remove(task.taskId()));
        exchange.ifPresent(last -> reportElastic(turn, task, last, false));
        return exchange.filter(last -> last.readToEnd).isPresent();
    }

    @Override
    public void reached(Turn turn, LiveTask task, TaskStatus status) {
        facts.reached(turn, task, status);
        if (task.slot().isPresent() && status.state() == TaskState.TASK_RUNNING) {
            request(turn, task);
        }
    }

    @Override
    public void ended(Turn turn, LiveTask task, TaskStatus status) {
        if (task.slot().isEmpty()) {
            facts.ended(turn, task, status);
        } else if (!task.started() || (forget(turn, task) && !task.slot().get().isDamaged())) {
            results.ended(turn, task, status);
        } else if (TaskEnd.of(status, task.location()).cause() == TaskEnd.Cause.INTERRUPTION) {
            results.release(task, 0);
            state.removeTask(task);
        } else {
            results.lost(turn, task, "the last results of its slot are lost. " + status.message());
        }
    }

    @Override
    public void gone(Turn turn, LiveTask task, TaskStatus status) {
        if (isStartedSlot(task)) {
            ended(turn, task, status);
        } else {
            facts.gone(turn, task, status);
        }
    }

    void expired(Turn turn, LiveTask task) {
        if (isStartedSlot(task)) {
            forget(turn, task);
            results.abandoned(turn, task);
        } else {
            facts.expired(turn, task);
        }
    }

    @Override
    public void preempting(Turn turn, LiveTask task) {
        facts.preempting(turn, task);
    }

    @Override
    public void draining(Turn turn, LiveTask task) {
        facts.draining(turn, task);
    }

    @Override
    public void unreachable(Turn turn, LiveTask task) {
        facts.unreachable(turn, task);
    }

    @Override
    public boolean stopping(LiveTask task) {
        return facts.stopping(task);
    }
}
