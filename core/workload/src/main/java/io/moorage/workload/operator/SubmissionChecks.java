package io.moorage.workload.operator;

import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerEvent.Requested;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.RejectedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Rejects a definition whose children would be refused. The request is handled twice: the first pass calls the operator and changes
 * nothing, and the second follows the dry runs of the changed children. Whatever exceeds the limits here is accepted, because
 * {@link ChildUpdates} checks all children again before it changes any.
 */
final class SubmissionChecks {
    /** Less than the calls in flight, because the dry run of a child of the same kind needs further calls. */
    private static final int PENDING_MAX = 32;

    private static final int CHILDREN_MAX = 200;
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private final OperatorState state;
    private final List<Pending> pending = new ArrayList<>();
    private Optional<Requested> firstPass = Optional.empty();
    private boolean secondPass;
    private boolean deferred;

    private record Pending(
            Requested requested,
            Instant deadline,
            String id,
            List<ChildRecord> children,
            Map<String, ChildCalls.Reply> replies) {
        Instant dueAt() {
            return replies.size() == children.size() ? Instant.MIN : deadline;
        }

        Optional<String> refusal() {
            return children.stream()
                    .flatMap(child -> Optional.ofNullable(replies.get(child.name())).stream()
                            .filter(reply -> !reply.ok() && !reply.temporary())
                            .map(reply -> OutputRules.refusal(child.name(), reply.message())))
                    .findFirst();
        }
    }

    SubmissionChecks(OperatorState state) {
        this.state = state;
    }

    /** Responds to a request now, or in {@link #settle} if {@link #require} has deferred it. */
    void handle(Turn turn, Requested requested, BiFunction<Turn, Request, Response> routes) {
        firstPass = Optional.of(requested);
        deferred = false;
        try {
            var response = routes.apply(turn, requested.request());
            if (!deferred) {
                turn.call(new Respond(requested.requestId(), response));
            }
        } finally {
            firstPass = Optional.empty();
        }
    }

    /** Throws {@link RejectedException} unless the record may be stored in this pass. */
    void require(String id, OwnerRecord next, Instant now) {
        if (secondPass) {
            return;
        }
        var reconciler = state.find(id).isPresent() ? state.reconciler(id) : new Reconciler(id, state);
        var changed = reconciler.preview(next, now, cause -> rejection(id, cause)).stream()
                .limit(CHILDREN_MAX)
                .toList();
        if (changed.isEmpty() || firstPass.isEmpty() || pending.size() >= PENDING_MAX) {
            return;
        }
        var waiting = new Pending(firstPass.get(), now.plus(WAIT_MAX), id, changed, new HashMap<>());
        changed.forEach(child -> state.calls()
                .submit(next, child, true, reply -> waiting.replies().put(child.name(), reply)));
        pending.add(waiting);
        deferred = true;
        throw new RejectedException(503, "The request waits for the dry runs of the children.");
    }

    /** Finishes at most one request, since its definition can fill a batch. Returns when to call it again. */
    Instant settle(Turn turn, BiFunction<Turn, Request, Response> routes) {
        pending.stream()
                .filter(waiting -> !waiting.dueAt().isAfter(turn.now()))
                .findFirst()
                .ifPresent(due -> {
                    pending.remove(due);
                    var response = due.refusal()
                            .map(cause -> rejection(due.id(), cause).response())
                            .orElseGet(() -> resume(turn, due.requested(), routes));
                    turn.call(new Respond(due.requested().requestId(), response));
                });
        return pending.stream()
                .map(waiting -> waiting.dueAt().isAfter(turn.now()) ? waiting.dueAt() : turn.now())
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private Response resume(Turn turn, Requested requested, BiFunction<Turn, Request, Response> routes) {
        var own = turn.resume(requested);
        secondPass = true;
        try {
            return routes.apply(own, requested.request());
        } finally {
            secondPass = false;
            own.toBatch().calls().forEach(turn::call);
        }
    }

    private RejectedException rejection(String id, String cause) {
        return new RejectedException(
                422, "Cannot change %s '%s': %.2000s".formatted(state.kind().name(), id, cause));
    }
}
