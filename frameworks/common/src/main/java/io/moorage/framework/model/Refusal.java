package io.moorage.framework.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.stream.Stream;

/**
 * The reason why a request is rejected.
 *
 * @param details the errors at single places of the request body; empty if the message is enough
 * @param blockers the IDs of the operations in progress that cause a {@link Kind#CONFLICT}
 */
public record Refusal(Kind kind, String message, List<Problem> details, List<String> blockers) {
    public Refusal {
        details = List.copyOf(details);
        blockers = List.copyOf(blockers);
    }

    /** The HTTP status of a rejection. */
    public enum Kind {
        MALFORMED(400, "Bad Request"),
        FORBIDDEN(403, "Forbidden"),
        NOT_FOUND(404, "Not Found"),
        WRONG_METHOD(405, "Method Not Allowed"),
        CONFLICT(409, "Conflict"),
        NO_JSON(415, "Unsupported Media Type"),
        INVALID(422, "Unprocessable Content");

        private final int status;
        private final String reasonPhrase;

        Kind(int status, String reasonPhrase) {
            this.status = status;
            this.reasonPhrase = reasonPhrase;
        }

        public int status() {
            return status;
        }

        public String reasonPhrase() {
            return reasonPhrase;
        }
    }

    /** An error at one place of the request body. */
    public record Problem(String path, String error) {}

    public static Refusal of(Kind kind, String message) {
        return of(kind, message, List.of());
    }

    public static Refusal of(Kind kind, String message, List<Problem> details) {
        return new Refusal(kind, message, details, List.of());
    }

    /** Returns the distinct validation errors of a document as details. */
    public static List<Problem> detailsOf(Stream<Problems.Problem> problems) {
        return problems.map(problem -> new Problem(problem.path(), problem.message()))
                .distinct()
                .toList();
    }

    /** Returns this rejection for an enclosing document, in which the rejected part is at the given path. */
    public Refusal under(String path) {
        var moved = details.stream().map(problem -> new Problem(path + problem.path(), problem.error()));
        return new Refusal(kind, message, moved.toList(), blockers);
    }

    /** Returns the message and details in the format of the native API. */
    public ObjectNode toJson() {
        var json = JsonText.object().put("message", message);
        for (var problem : details) {
            var entry = json.withArrayProperty("details").addObject();
            entry.put("path", problem.path()).putArray("errors").add(problem.error());
        }
        return json;
    }
}
