package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.Turn;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.Owner;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.json.RecordMapper;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends an operator's calls about its children, within the master's limit, and passes each reply to its callback. */
final class ChildCalls {
    /** The three lanes together stay below the master's limit. */
    private static final int IN_FLIGHT_MAX = IoCall.SendHttp.IN_FLIGHT_MAX / 3;

    private static final int TURN_BYTES = 1024 * 1024;
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

    private final String ownerKind;
    private final RecordMapper mapper = new RecordMapper();
    private final Map<String, Consumer<Reply>> callbacks = new HashMap<>();
    private final Lane polls = new Lane();
    private final Lane requests = new Lane();
    private final Lane commands = new Lane();
    private long number;

    /** A response. Without one, the status is 503. */
    record Reply(int status, JsonNode body, Blob bytes) {
        Reply(int status, JsonNode body) {
            this(status, body, Blob.EMPTY);
        }

        boolean ok() {
            return status < 300;
        }

        /** Returns whether no plugin serves the kind. */
        boolean unserved() {
            return status == 501;
        }

        /** Returns whether the same request may succeed soon. */
        boolean temporary() {
            return status > 501;
        }

        /** Returns the error message, with the problem of each field. */
        String message() {
            var details = body.path("details")
                    .valueStream()
                    .limit(5)
                    .map(detail -> "'%s': %s"
                            .formatted(
                                    ChildMessage.relative(detail.path("path").asText()),
                                    detail.at("/errors/0").asText()))
                    .collect(Collectors.joining(" "));
            return details.isEmpty() ? body.path("message").asText("HTTP status " + status) : details;
        }
    }

    /** Slow commands must not delay changes, so each sort of call has its own limit. */
    private static final class Lane {
        final Map<String, IoCall> waiting = new LinkedHashMap<>();
        final Set<String> sent = new HashSet<>();
    }

    ChildCalls(String ownerKind) {
        this.ownerKind = ownerKind;
    }

    Owner owner(String id) {
        return new Owner(ownerKind, id);
    }

    <T> T read(JsonNode json, Class<T> type) {
        return mapper.read(json, type);
    }

    void send(String kind, Requester caller, ChildMessage message, Consumer<Reply> callback) {
        var id = Long.toString(++number);
        boolean adds = message.type() == ChildMessage.Type.SUBMIT || message.type() == ChildMessage.Type.ACT;
        var call = new IoCall.CallChild(
                id, ownerKind, kind, caller, Blob.utf8(JsonText.print(mapper.write(message))), adds);
        callbacks.put(id, callback);
        (message.type() == ChildMessage.Type.POLL ? polls : requests).waiting.put(id, call);
    }

    void send(
            ChildRecord child,
            Requester caller,
            ChildMessage.Type type,
            Map<String, List<String>> parameters,
            JsonNode body,
            Consumer<Reply> callback) {
        send(
                child.kind(),
                caller,
                new ChildMessage(type, child.owner(), List.of(child.id()), parameters, body),
                callback);
    }

    /** Submits a child with its owner's role and its submitter's rights. */
    void submit(OwnerRecord record, ChildRecord child, boolean dryRun, Consumer<Reply> callback) {
        var definition =
                JsonText.object().put(FieldTable.MARKER, FieldTable.VERSION).put("kind", child.kind());
        child.definition().forEachEntry(definition::set);
        var parameters = new TreeMap<>(child.parameters());
        if (child.once().isPresent()) {
            parameters.put(ChildMessage.DEFAULT_ROLE, List.of(record.role().value()));
        } else {
            definition.remove("role");
            if (!record.role().equals(Role.DEFAULT)) {
                definition.put("role", record.role().value());
            }
        }
        definition.put("id", child.id()).put("source", owner(child.owner()).source());
        parameters.put("force", List.of("true"));
        parameters.put(ChildMessage.OWNERS, owners(child.owner(), record));
        parameters.put("dryRun", List.of(Boolean.toString(dryRun)));
        if (child.takeOver()) {
            parameters.put("takeOver", List.of("true"));
        }
        var submitter = parameters.remove(Context.CONFINE) == null
                ? record.submitter()
                : record.submitter()
                        .confinedTo(new Role(
                                definition.path("role").asText(record.role().value())));
        send(child, submitter.toRequester(), ChildMessage.Type.SUBMIT, parameters, definition, callback);
    }

    /** Returns the names of a workload's owners, followed by its own. */
    List<String> owners(String id, OwnerRecord record) {
        return Stream.concat(record.owners().stream(), Stream.of(owner(id).name()))
                .toList();
    }

    /** Runs a command. The reply has the fields {@code exitCode}, {@code output} and {@code error}. */
    void run(ChildRecord child, Requester caller, TaskId task, List<String> command, Consumer<Reply> callback) {
        var id = Long.toString(++number);
        var call =
                new IoCall.RunInChild(id, ownerKind, child.kind(), caller, child.id(), task, command, COMMAND_TIMEOUT);
        callbacks.put(id, callback);
        commands.waiting.put(id, call);
    }

    void callApi(Request request, Consumer<Reply> callback) {
        var id = Long.toString(++number);
        var call = new IoCall.CallApi(id, request);
        callbacks.put(id, callback);
        commands.waiting.put(id, call);
    }

    void on(IoEvent event) {
        if (event instanceof IoEvent.HttpResponded(var id, var response)) {
            var body = JsonText.parseBytes(response.body().toBytes()) instanceof Parsed.Document(var json)
                    ? json
                    : JsonText.object();
            finish(id, new Reply(response.status(), body, response.body()));
        } else if (event instanceof IoEvent.HttpFailed failed) {
            int status = failed.cause() == IoEvent.FailureCause.NOT_ALLOWED ? 403 : 503;
            finish(failed.id(), new Reply(status, JsonText.object().put("message", failed.message())));
        }
    }

    private void finish(String id, Reply reply) {
        Stream.of(polls, requests, commands).forEach(lane -> lane.sent.remove(id));
        Optional.ofNullable(callbacks.remove(id)).ifPresent(callback -> callback.accept(reply));
    }

    /** Adds waiting calls to the turn. Each reply starts another turn, which sends more. */
    void flush(Turn turn) {
        for (var lane : List.of(polls, requests, commands)) {
            var waiting = lane.waiting.entrySet().iterator();
            for (long bytes = 0; waiting.hasNext() && lane.sent.size() < IN_FLIGHT_MAX && bytes < TURN_BYTES; ) {
                var next = waiting.next();
                lane.sent.add(next.getKey());
                bytes += next.getValue().bytes();
                turn.io(next.getValue());
                waiting.remove();
            }
        }
    }
}
