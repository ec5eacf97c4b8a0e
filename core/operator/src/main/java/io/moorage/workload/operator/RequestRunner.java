package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.OperatorOutput.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs the commands, actions, dry runs and API calls that one workload requests. Nothing is stored, so a new leader repeats them. */
final class RequestRunner {
    private static final Duration FOLLOW_EVERY = Duration.ofMillis(500);

    private static final int STORE_FULL = 507;

    private final String owner;
    private final Children children;
    private final ChildCalls calls;
    private final boolean force;
    private final Runnable onReply;
    private final Map<Request, Run> runs = new LinkedHashMap<>();

    /** A task runs one command at a time, even if that is no longer requested, so that a late one cannot undo its successor. */
    private final Set<String> busyTasks = new HashSet<>();

    private static final class Run {
        Instant dueAt = Instant.MIN;
        Optional<ChildCalls.Reply> reply = Optional.empty();
        Optional<Outcome> outcome = Optional.empty();

        /** The number of an action's run that has not ended. */
        Optional<Long> number = Optional.empty();
    }

    /** @param force whether an action overrides a change that is in progress */
    RequestRunner(String owner, Children children, ChildCalls calls, boolean force, Runnable onReply) {
        this.force = force;
        this.owner = owner;
        this.children = children;
        this.calls = calls;
        this.onReply = onReply;
    }

    void request(List<Request> wanted) {
        runs.keySet().retainAll(Set.copyOf(wanted));
        wanted.forEach(request -> runs.computeIfAbsent(request, key -> new Run()));
    }

    /** Returns the number of dry runs that have no outcome yet. */
    long openChecks() {
        return runs.entrySet().stream()
                .filter(run -> run.getKey().isCheck() && run.getValue().outcome.isEmpty())
                .count();
    }

    List<OperatorInput.Result> results() {
        return runs.entrySet().stream()
                .flatMap(run ->
                        run.getValue().outcome.map(outcome -> new OperatorInput.Result(run.getKey(), outcome)).stream())
                .toList();
    }

    /** Takes in the replies that have arrived, and returns whether one is an outcome. */
    boolean receive(Instant now) {
        boolean any = false;
        for (var entry : runs.entrySet()) {
            var run = entry.getValue();
            var outcome = run.reply.flatMap(reply -> outcome(entry.getKey(), run, reply, now));
            if (outcome.isPresent()) {
                long every = entry.getKey().everySeconds();
                run.outcome = outcome;
                run.number = Optional.empty();
                run.dueAt = every > 0 ? now.plusSeconds(every) : Instant.MAX;
                any = true;
            } else if (run.reply.isPresent()) {
                run.dueAt = now.plus(FOLLOW_EVERY);
            }
            run.reply = Optional.empty();
        }
        return any;
    }

    /** Starts the requests that are due, and returns when the next one is. */
    Instant advance(OwnerRecord record, Instant now) {
        var next = Instant.MAX;
        for (var entry : runs.entrySet()) {
            var run = entry.getValue();
            if (run.dueAt.isAfter(now)) {
                next = run.dueAt.isBefore(next) ? run.dueAt : next;
            } else if (!busyTasks.contains(entry.getKey().target())) {
                run.dueAt = Instant.MAX;
                start(entry.getKey(), run, record);
            }
        }
        return next;
    }

    private void start(Request request, Run run, OwnerRecord record) {
        var caller = record.submitter().toRequester();
        var target = request.target();
        Consumer<ChildCalls.Reply> callback = reply -> {
            busyTasks.remove(target);
            run.reply = Optional.of(reply);
            onReply.run();
        };
        try {
            if (request.isCheck()) {
                calls.submit(record, children.claiming(ChildRecord.checked(owner, request)), true, callback);
            } else if (request.isForApi()) {
                calls.callApi(forApi(request, caller), callback);
            } else {
                startInChild(request, run, caller, callback);
            }
        } catch (IllegalArgumentException invalid) {
            callback.accept(rejection(String.valueOf(invalid.getMessage())));
        }
    }

    private static io.moorage.api.scheduler.Request forApi(Request request, Requester caller) {
        var body = request.action().equals("GET")
                ? Blob.EMPTY
                : Blob.utf8(JsonText.print(request.arguments().path("body")));
        return new io.moorage.api.scheduler.Request(
                request.action(),
                request.target(),
                request.query(),
                Map.of("content-type", "application/json"),
                body,
                caller);
    }

    private void startInChild(Request request, Run run, Requester caller, Consumer<ChildCalls.Reply> callback) {
        var target = request.target();
        var child = request.action().isEmpty()
                ? children.withTask(owner, target)
                : children.find(target).filter(found -> found.owner().equals(owner));
        if (child.isEmpty()) {
            callback.accept(rejection("'%.320s' is not a child of '%s', or a task of one.".formatted(target, owner)));
        } else if (run.number.isPresent()) {
            var query = Map.of("view", List.of("actions"));
            calls.send(child.get(), caller, ChildMessage.Type.READ_RUNS, query, JsonText.object(), callback);
        } else if (!request.action().isEmpty()) {
            var query = Map.of(
                    "action",
                    List.of(request.action()),
                    "confirm",
                    List.of("true"),
                    "force",
                    List.of(Boolean.toString(force)));
            calls.send(child.get(), caller, ChildMessage.Type.ACT, query, request.arguments(), callback);
        } else {
            var command =
                    request.arguments().valueStream().map(JsonNode::asText).toList();
            calls.run(child.get(), caller, new TaskId(target), command, callback);
            busyTasks.add(target);
        }
    }

    private static ChildCalls.Reply rejection(String message) {
        return new ChildCalls.Reply(400, JsonText.object().put("message", message));
    }

    /** Returns empty if the request must be sent again. */
    private Optional<Outcome> outcome(Request request, Run run, ChildCalls.Reply reply, Instant now) {
        if (request.isCheck() || request.isForApi()) {
            return Optional.of(reply)
                    .filter(any -> !reply.temporary() || reply.status() == STORE_FULL)
                    .map(any -> new Outcome(
                            reply.ok() ? 0 : reply.status(),
                            reply.bytes().toUtf8(),
                            reply.ok() ? "" : reply.message(),
                            now));
        }
        return request.action().isEmpty() ? Optional.of(ofCommand(reply, now)) : ofAction(request, run, reply, now);
    }

    private static Outcome ofCommand(ChildCalls.Reply reply, Instant now) {
        var body = reply.body();
        return reply.ok()
                ? new Outcome(
                        body.path("exitCode").asInt(),
                        body.path("output").asText(),
                        body.path("error").asText(),
                        now)
                : new Outcome(-1, "", reply.message(), now);
    }

    /** Returns empty while the action runs. */
    private Optional<Outcome> ofAction(Request request, Run run, ChildCalls.Reply reply, Instant now) {
        if (reply.temporary()) {
            return Optional.empty();
        }
        if (!reply.ok()) {
            return Optional.of(new Outcome(-1, "", reply.message(), now));
        }
        var state = run.number
                .map(number -> reply.body()
                        .path("runs")
                        .valueStream()
                        .filter(listed -> listed.path("run").asLong() == number)
                        .findFirst()
                        .orElseGet(() -> JsonText.object().put("message", "Its result is no longer known.")))
                .orElse(reply.body());
        if (state.path("state").asText().equals("RUNNING")) {
            run.number = Optional.of(state.path("run").asLong());
            return Optional.empty();
        }
        children.find(request.target()).ifPresent(children::refresh);
        var message = state.path("message").asText();
        return Optional.of(
                state.path("state").asText().equals("SUCCEEDED")
                        ? new Outcome(0, message, "", now)
                        : new Outcome(1, "", message, now));
    }
}
