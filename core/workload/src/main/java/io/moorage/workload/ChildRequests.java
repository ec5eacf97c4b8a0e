package io.moorage.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.Owner;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.RecordMapper;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Serves the requests of operators about their children, for any kind. It passes them to the kind's public routes, after checking
 * in the same turn that the operator owns the workload.
 */
final class ChildRequests {
    private static final String TIMER = "moorage.children";

    private final RecordMapper mapper = new RecordMapper();
    private final Map<String, ChildFeed> feeds = new TreeMap<>();
    private final BiFunction<Turn, Request, Response> routes;
    private final Optional<OwnerAware> owned;
    private Optional<FrameworkId> framework = Optional.empty();
    private Instant timerAt = Instant.MAX;
    private boolean ownEvent;

    ChildRequests(BiFunction<Turn, Request, Response> routes, Optional<OwnerAware> owned) {
        this.routes = routes;
        this.owned = owned;
    }

    /** Returns true if the event is this object's timer. */
    boolean take(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed(var id)) {
            framework = Optional.of(id);
            feeds.values().forEach(ChildFeed::allChanged);
        }
        if (event instanceof SchedulerEvent.TimerFired(var name) && name.equals(TIMER)) {
            timerAt = Instant.MAX;
            ownEvent = true;
        }
        return ownEvent;
    }

    /** Responds to an operator's request, or returns the request that the kind must serve in its place. */
    Optional<Request> handle(Turn turn, SchedulerEvent.Requested requested) {
        var call = Call.of(requested.request());
        var segments = call.segments();
        var reader = new ChildReader(segments.get(3), segments.get(4), routes, owned, () -> framework);
        Consumer<Response> respond = response -> turn.call(new SchedulerCall.Respond(requested.requestId(), response));
        if (!(call.body() instanceof Parsed.Document(var json))) {
            ownEvent = true;
            respond.accept(confirmTask(turn, reader, call));
            return Optional.empty();
        }
        var message = mapper.read(json, ChildMessage.class);
        if (message.type() == ChildMessage.Type.WATCH || message.type() == ChildMessage.Type.POLL) {
            ownEvent = true;
            feeds.computeIfAbsent(
                            feedKey(reader), key -> new ChildFeed(turn.entropy().hex(), reader, mapper))
                    .handle(turn, requested.requestId(), message);
            return Optional.empty();
        }
        var id = message.children().getFirst();
        var rejection = rejection(turn, reader, message, call.flag("trusted", false));
        if (rejection.isEmpty() && message.type() != ChildMessage.Type.ALLOW_STOP) {
            return Optional.of(
                    forward(turn, reader, message, requested.request().caller()));
        }
        if (rejection.isEmpty()) {
            var task = new TaskId(
                    message.parameters().getOrDefault("task", List.of()).getFirst());
            owned.ifPresent(scheduler -> scheduler.allowStop(turn, id, task));
        }
        respond.accept(rejection.orElse(Answer.empty(204)));
        return Optional.empty();
    }

    private static String feedKey(ChildReader reader) {
        return reader.kind() + "/" + reader.ownerKind();
    }

    /** The master asks this before it runs an operator's command in a task. */
    private Response confirmTask(Turn turn, ChildReader reader, Call call) {
        var task = call.parameter("task").orElse("");
        var child = call.parameter("child").orElse("");
        var report = Optional.ofNullable(feeds.get(feedKey(reader)))
                .flatMap(feed -> feed.unchanged(child))
                .filter(known -> !known.revision().isEmpty())
                .orElseGet(() -> reader.read(turn, child));
        return report.instances().stream()
                        .anyMatch(instance -> instance.task().value().equals(task))
                ? Answer.empty(204)
                : Answer.message(404, "Task '%.200s' does not run in a child of the operator.".formatted(task));
    }

    private static Optional<Response> rejection(Turn turn, ChildReader reader, ChildMessage message, boolean trusted) {
        var id = message.children().getFirst();
        var source = new Owner(reader.ownerKind(), message.owner()).source();
        var definition = reader.definition(turn, id).map(found -> found.path("complete"));
        var stored = definition.map(found -> found.path("source").asText());
        if (message.type() != ChildMessage.Type.SUBMIT) {
            return stored.equals(Optional.of(source))
                    ? Optional.empty()
                    : Optional.of(Answer.message(404, "The operator has no child '%.200s'.".formatted(id)));
        }
        if (!message.body().path("id").asText().equals(id)
                || !message.body().path("source").asText().equals(source)) {
            return Optional.of(Answer.message(400, "The definition must name the child and its owner."));
        }
        var former = message.parameters().get(ChildMessage.TAKE_OVER_FROM);
        boolean takeOver = message.parameters().containsKey("takeOver")
                || (former != null
                        && stored.filter(other -> other.isEmpty() || former.contains(other))
                                .isPresent());
        if (takeOver && !trusted) {
            return Optional.of(Answer.message(
                    403,
                    "The operator may not take over workloads. Start the masters with --trust and its plugin's ID."));
        }
        // Anybody can write an owner's name into the field 'source'.
        boolean anyRole = trusted && message.parameters().containsKey(ChildMessage.DEFAULT_ROLE);
        if (definition
                .filter(found -> !anyRole && !Owner.allowsRole(role(withRole(message)), role(found)))
                .isPresent()) {
            return Optional.of(Answer.message(409, ChildMessage.OTHER_ROLE));
        }
        return stored.filter(other -> !other.equals(source) && !takeOver)
                .map(other -> Answer.message(
                        409,
                        "It %s. Remove it, or choose another ID."
                                .formatted(
                                        other.isEmpty()
                                                ? "already exists, and has no owner"
                                                : "belongs to " + Owner.describeSource(other))));
    }

    private static JsonNode withRole(ChildMessage message) {
        var role = message.parameters()
                .getOrDefault(ChildMessage.DEFAULT_ROLE, List.of(Role.DEFAULT.value()))
                .getFirst();
        return message.body() instanceof ObjectNode body && !body.has("role") && !role.equals(Role.DEFAULT.value())
                ? body.deepCopy().put("role", role)
                : message.body();
    }

    private static Role role(JsonNode definition) {
        return new Role(definition.path("role").asText(Role.DEFAULT.value()));
    }

    private static Request forward(Turn turn, ChildReader reader, ChildMessage message, Requester caller) {
        var method = switch (message.type()) {
            case SUBMIT -> "PUT";
            case REMOVE -> "DELETE";
            case ACT -> "POST";
            case READ_RUNS, WATCH, POLL, ALLOW_STOP -> "GET";
        };
        var query = new TreeMap<>(message.parameters());
        query.remove("purge"); // A child's volumes always stay.
        if (query.containsKey(ChildMessage.TAKE_OVER_FROM)) {
            query.put("takeOver", List.of("true"));
        }
        var id = message.children().getFirst();
        var body = message.body();
        if (method.equals("PUT") && reader.definition(turn, id).isEmpty()) {
            body = withRole(message);
            query.put("revision", List.of("none")); // The kind may know the ID in another spelling.
        }
        var path = reader.path(method.equals("PUT") ? "" : id);
        return new Request(method, path, query, Map.of(), Blob.utf8(JsonText.print(body)), caller);
    }

    /** Reports the turn's changes. Call it after the scheduler has settled. */
    void settle(Turn turn) {
        var changed = owned.map(OwnerAware::takeChanged);
        var wakeAt = Instant.MAX;
        for (var feed : feeds.values()) {
            if (changed.isPresent()) {
                feed.changed(changed.get());
            } else if (!ownEvent) {
                feed.allChanged();
            }
            var at = feed.settle(turn);
            wakeAt = at.isBefore(wakeAt) ? at : wakeAt;
        }
        ownEvent = false;
        if (wakeAt.isBefore(timerAt)) {
            timerAt = wakeAt;
            turn.call(new SchedulerCall.SetTimer(TIMER, wakeAt));
        }
    }
}
