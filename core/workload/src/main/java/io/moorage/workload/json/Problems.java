package io.moorage.workload.json;

import io.moorage.api.Experimental;
import java.util.ArrayList;
import java.util.List;

/** The validation errors of one JSON document, in the order in which they were found. */
@Experimental
public final class Problems {
    /** The number of type errors, and of value errors, that are kept. */
    public static final int PROBLEMS_MAX = 50;

    private final Dialect dialect;
    private final List<Problem> found = new ArrayList<>();

    /** One error. The path is empty for the whole document. */
    public record Problem(String path, String message, boolean wrongType) {}

    public Problems(Dialect dialect) {
        this.dialect = dialect;
    }

    Dialect dialect() {
        return dialect;
    }

    /** Reports a value of the wrong JSON type. */
    public void type(String path, String message) {
        add(new Problem(path, message, true));
    }

    /** Reports an invalid value of the right type. */
    @SuppressWarnings("AnnotateFormatMethod") // Plugins cannot see the annotation's library.
    public void value(String path, String format, Object... arguments) {
        add(new Problem(path, format.formatted(arguments), false));
    }

    public void add(Problem problem) {
        if (found.stream()
                        .filter(other -> other.wrongType() == problem.wrongType())
                        .count()
                < PROBLEMS_MAX) {
            found.add(problem);
        }
    }

    public List<Problem> all() {
        return List.copyOf(found);
    }
}
