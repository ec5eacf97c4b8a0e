package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The records of a {@link WorkloadHistory}, and their JSON. */
final class HistoryRecords {
    private static final int MESSAGE_LENGTH_MAX = 1000;

    private HistoryRecords() {}

    /** Who made a version and when. The first version of a workload that is older than its history has neither. */
    record Stamp(long number, Optional<Instant> at, Optional<String> author, boolean scaled) {
        static Stamp read(JsonNode json) {
            return new Stamp(
                    json.path("number").asLong(1),
                    text(json, "at").map(Instant::parse),
                    text(json, "author"),
                    json.path("scaled").asBoolean());
        }

        ObjectNode toJson() {
            var json = JsonText.object().put("number", number);
            at.ifPresent(time -> json.put("at", time.toString()));
            author.ifPresent(name -> json.put("author", name));
            return scaled ? json.put("scaled", true) : json;
        }
    }

    /** A replaced definition. It is stored as text, so that the record is no deeper than a definition may be. */
    record Earlier(Stamp stamp, Role role, String text) {
        static Earlier read(JsonNode json) {
            return new Earlier(
                    Stamp.read(json),
                    new Role(json.path("role").asText()),
                    json.path("definition").asText());
        }

        ObjectNode toJson() {
            return stamp.toJson().put("role", role.value()).put("definition", text);
        }

        Optional<ObjectNode> definition() {
            return JsonText.parse(text) instanceof Parsed.Document(ObjectNode json)
                    ? Optional.of(json)
                    : Optional.empty();
        }
    }

    /** A workload's versions, the newest first. */
    record Log(Stamp current, List<Earlier> earlier) {
        static Log read(JsonNode json) {
            return new Log(
                    Stamp.read(json),
                    json.path("earlier").valueStream().map(Earlier::read).toList());
        }

        ObjectNode toJson() {
            var json = current.toJson();
            earlier.forEach(old -> json.withArrayProperty("earlier").add(old.toJson()));
            return json;
        }

        Log withoutOldest() {
            return new Log(current, earlier.subList(0, earlier.size() - 1));
        }
    }

    /** One run of an action. */
    record Run(
            long number,
            String action,
            Role role,
            Optional<String> author,
            Instant startedAt,
            Optional<Instant> finishedAt,
            Action.Result result) {
        static Run read(JsonNode json) {
            return new Run(
                    json.path("run").asLong(),
                    json.path("action").asText(),
                    new Role(json.path("role").asText()),
                    text(json, "author"),
                    Instant.parse(json.path("startedAt").asText()),
                    text(json, "finishedAt").map(Instant::parse),
                    new Action.Result(
                            Action.State.valueOf(json.path("state").asText()),
                            json.path("message").asText(),
                            json.optional("output")));
        }

        ObjectNode toJson() {
            var json = JsonText.object()
                    .put("run", number)
                    .put("action", action)
                    .put("role", role.value())
                    .put("state", result.state().name())
                    .put("message", result.message())
                    .put("startedAt", startedAt.toString());
            finishedAt.ifPresent(at -> json.put("finishedAt", at.toString()));
            author.ifPresent(name -> json.put("author", name));
            result.output().ifPresent(output -> json.set("output", output));
            return json;
        }

        /** A run that ends after its request keeps a short output, which its client cannot get in another way. */
        Run with(Action.Result next, Instant now) {
            var message = next.message().substring(0, Math.min(next.message().length(), MESSAGE_LENGTH_MAX));
            var end = Optional.of(now).filter(any -> next.state() != Action.State.RUNNING);
            var output = next.output()
                    .filter(json ->
                            running() && end.isPresent() && json.toString().length() <= MESSAGE_LENGTH_MAX);
            return new Run(
                    number, action, role, author, startedAt, end, new Action.Result(next.state(), message, output));
        }

        boolean running() {
            return result.state() == Action.State.RUNNING;
        }
    }

    private static Optional<String> text(JsonNode json, String field) {
        return Optional.ofNullable(json.path(field).textValue());
    }
}
