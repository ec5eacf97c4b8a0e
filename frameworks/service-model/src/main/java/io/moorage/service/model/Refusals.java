package io.moorage.service.model;

import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.Optional;

/** The rejections whose wording is Marathon's. */
public final class Refusals {
    private Refusals() {}

    /** Returns the rejection of a document, if it has problems. As in Marathon, wrong types hide wrong values. */
    static Optional<Refusal> ofProblems(Problems problems) {
        boolean malformed = problems.all().stream().anyMatch(Problems.Problem::wrongType);
        var details = Refusal.detailsOf(problems.all().stream().filter(problem -> problem.wrongType() == malformed));
        return details.isEmpty()
                ? Optional.empty()
                : Optional.of(malformed ? invalidJson(details) : invalidObject(details));
    }

    /** Rejects a value of the wrong JSON type. */
    public static Refusal invalidJson(String path, String error) {
        return invalidJson(List.of(new Refusal.Problem(path, error)));
    }

    /** Rejects an invalid value of the right type. */
    public static Refusal invalidObject(String path, String error) {
        return invalidObject(List.of(new Refusal.Problem(path, error)));
    }

    public static Refusal noApp(AppId id) {
        return Refusal.of(Kind.NOT_FOUND, "App '%s' does not exist".formatted(id));
    }

    public static Refusal taken(AppDefinition existing) {
        return Refusal.of(
                Kind.CONFLICT,
                "%s with id [%s] already exists.".formatted(existing.isPod() ? "A pod" : "An app", existing.id()));
    }

    private static Refusal invalidJson(List<Refusal.Problem> details) {
        return Refusal.of(Kind.MALFORMED, "Invalid JSON", details);
    }

    private static Refusal invalidObject(List<Refusal.Problem> details) {
        return Refusal.of(Kind.INVALID, "Object is not valid", details);
    }
}
