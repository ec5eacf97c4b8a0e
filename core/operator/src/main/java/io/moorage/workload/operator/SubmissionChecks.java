package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerEvent.Requested;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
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
import java.util.stream.Stream;

/**
 * Rejects a definition whose children would be refused. The request is handled twice: the first pass calls the operator and changes
 * nothing, and the second follows the dry runs of the children. Whatever exceeds the limits here is accepted, because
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

    /** The trial of the request that is being handled. */
    private Optional<Trial> trial = Optional.empty();

    private boolean deferred;

    /** The dry runs of one submission. */
    private record Trial(
            String id, Reconciler.Preview preview, List<ChildRecord> sent, Map<String, ChildCalls.Reply> replies) {
        Optional<ChildRecord> refused() {
            return sent.stream()
                    .filter(child -> reply(child)
                            .filter(reply -> !reply.ok() && !reply.temporary())
                            .isPresent())
                    .findFirst();
        }

        Optional<ChildCalls.Reply> reply(ChildRecord child) {
            return Optional.ofNullable(replies.get(child.name()));
        }
    }

    private record Pending(Requested requested, Instant deadline, Trial trial) {
        Instant dueAt() {
            return trial.replies().size() == trial.sent().size() ? Instant.MIN : deadline;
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
                turn.call(new Respond(requested.requestId(), withTrial(response)));
            }
        } finally {
            firstPass = Optional.empty();
            trial = Optional.empty();
        }
    }

    /** Throws {@link RejectedException} unless the record may be stored in this pass. */
    void require(String id, OwnerRecord next, Instant now) {
        if (trial.isPresent()) {
            return;
        }
        var reconciler = state.find(id).isPresent() ? state.reconciler(id) : new Reconciler(id, state);
        var preview = reconciler.preview(next, now, cause -> new RejectedException(422, cannot(id, cause)));
        if (preview.isEmpty()) {
            // Only the operator can tell whether such children need the submission.
            if (state.children().allApplied(id)) {
                throw new RejectedException(503, cannot(id, "the state of its children is not known yet. Retry."));
            }
            return;
        }
        var names = new HashMap<String, ChildRecord>();
        var sent = Stream.concat(
                        preview.get().checks().stream(),
                        preview.get().changed().stream().limit(CHILDREN_MAX))
                .filter(child -> names.putIfAbsent(child.name(), child) == null)
                .toList();
        var started = new Trial(id, preview.get(), sent, new HashMap<>());
        trial = Optional.of(started);
        if (sent.isEmpty() || firstPass.isEmpty() || pending.size() >= PENDING_MAX) {
            return;
        }
        sent.forEach(child -> state.calls()
                .submit(next, child, true, reply -> started.replies().put(child.name(), reply)));
        pending.add(new Pending(firstPass.get(), now.plus(WAIT_MAX), started));
        deferred = true;
        throw new RejectedException(503, "The request waits for the dry runs of the children.");
    }

    /** Returns whether the operator needs the current submission even if its definition is unchanged. */
    boolean isNeeded() {
        return trial.flatMap(current -> current.preview().verdict())
                .filter(OperatorOutput.Verdict::needed)
                .isPresent();
    }

    /** Finishes at most one request, since its definition can fill a batch. Returns when to call it again. */
    Instant settle(Turn turn, BiFunction<Turn, Request, Response> routes) {
        pending.stream()
                .filter(waiting -> !waiting.dueAt().isAfter(turn.now()))
                .findFirst()
                .ifPresent(due -> {
                    pending.removeIf(waiting -> waiting.requested()
                            .requestId()
                            .equals(due.requested().requestId()));
                    var response = due.trial()
                            .refused()
                            .map(child -> refusal(due.trial(), child))
                            .orElseGet(() -> resume(turn, due, routes));
                    turn.call(new Respond(due.requested().requestId(), response));
                });
        return pending.stream()
                .map(waiting -> waiting.dueAt().isAfter(turn.now()) ? waiting.dueAt() : turn.now())
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private Response resume(Turn turn, Pending due, BiFunction<Turn, Request, Response> routes) {
        var own = turn.resume(due.requested());
        trial = Optional.of(due.trial());
        try {
            return withTrial(routes.apply(own, due.requested().request()));
        } finally {
            trial = Optional.empty();
            own.toBatch().calls().forEach(turn::call);
        }
    }

    /** Adds the operator's verdict and the responses to its dry runs. A child without a response counts as changed. */
    private Response withTrial(Response response) {
        var verdict = trial.flatMap(current -> current.preview().verdict());
        if (verdict.isEmpty()
                || response.status() >= 300
                || !(JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(ObjectNode json))) {
            return response;
        }
        var done = trial.orElseThrow();
        json.put(
                "submission",
                state.find(done.id()).map(OwnerRecord::submissions).orElse(0L));
        json.remove(List.of("before", "after"));
        var children = json.putArray("children");
        for (var child : done.preview().checks()) {
            var entry = children.addObject().put("changed", true);
            done.reply(child)
                    .filter(ChildCalls.Reply::ok)
                    .ifPresent(reply -> reply.body().forEachEntry(entry::set));
            entry.put("kind", child.kind()).put("id", child.id());
            entry.remove(json.path("dryRun").asBoolean() ? List.of("dryRun") : List.of("dryRun", "before", "after"));
        }
        verdict.get().response().forEachEntry(json::set);
        return Answer.json(response.status(), json);
    }

    private Response refusal(Trial refused, ChildRecord child) {
        var reply = refused.reply(child).orElseThrow();
        var json = JsonText.object()
                .put("message", cannot(refused.id(), OutputRules.refusal(child.name(), reply.message())));
        if (refused.preview().verdict().isPresent()) {
            json.put("child", child.name());
            reply.body().optional("details").ifPresent(details -> json.set("details", details));
        }
        return Answer.json(422, json);
    }

    private String cannot(String id, String cause) {
        return "Cannot change %s '%s': %.2000s".formatted(state.kind().name(), id, cause);
    }
}
