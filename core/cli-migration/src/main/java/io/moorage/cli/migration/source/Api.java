package io.moorage.cli.migration.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import java.util.Optional;
import java.util.function.Predicate;

/** The HTTP API of a Mesos master, Marathon or Chronos, in either cluster. */
public interface Api {
    /** Returns the name for messages and for the origin of imported definitions. It contains no credentials. */
    String address();

    Answer send(String method, String path, Optional<JsonNode> body);

    default Answer get(String path) {
        return send("GET", path, Optional.empty());
    }

    /** Returns a complete response of the expected shape, or fails. */
    default JsonNode read(String path, Predicate<JsonNode> expected) {
        return check(get(path), path, expected);
    }

    default JsonNode check(Answer answer, String path, Predicate<JsonNode> expected) {
        var what = "Cannot read '%s' from %s.".formatted(path, address());
        var json = answer.orFail(what, "Check the address and your access, then repeat the command.")
                .json();
        if (!expected.test(json)) {
            throw FailedException.refused(
                    what,
                    json.isMissingNode()
                            ? "The response is incomplete or not JSON."
                            : "The response lacks the expected fields.",
                    "Check that the address is that of the API, then repeat the command.");
        }
        return json;
    }

    /** Returns whether the JSON is a list of objects that all have a text in the given field. */
    static boolean lists(JsonNode json, String key) {
        return json.isArray()
                && json.valueStream().allMatch(one -> one.path(key).isTextual());
    }
}
