package io.moorage.cli.migration.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The direction, output and waits of one cutover or undo. */
public record Move(Verb verb, Direction direction, Duration timeout) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    void say(String line) {
        verb.say(ControlCharacters.escapeLine(line));
    }

    FailedException failure(String id, String why, String remedy) {
        var action = direction == Direction.cutover ? "cut over" : "undo the cutover of";
        return FailedException.refused("Cannot %s '%s'.".formatted(action, id), why, remedy);
    }

    /** Waits until there is no obstacle. A timeout reports the last one. */
    void await(String id, String remedy, Supplier<Optional<String>> obstacle) throws InterruptedException {
        long start = System.nanoTime();
        var printed = new HashSet<String>();
        for (var found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw failure(id, "Timed out after %s: %s.".formatted(Words.duration(timeout), found.get()), remedy);
            }
            if (printed.add(found.get())) {
                say("  waiting: %s".formatted(found.get()));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    public JsonNode result(List<JsonNode> workloads) {
        var json = Json.object().put("direction", direction.name());
        json.putArray("workloads").addAll(workloads);
        return json;
    }
}
