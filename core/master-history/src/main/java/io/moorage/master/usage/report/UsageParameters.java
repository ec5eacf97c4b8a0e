package io.moorage.master.usage.report;

import io.moorage.master.parts.Parts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The query parameters of a request. Reading one consumes it; an invalid one throws IllegalArgumentException. */
public final class UsageParameters {
    private final Map<String, List<String>> unread;
    private final Set<String> withSteps;
    private final Optional<Parts> parts;

    /** @param withSteps the kinds whose workloads include their steps */
    public UsageParameters(Map<String, List<String>> parameters, Set<String> withSteps) {
        this(parameters, withSteps, Optional.empty());
    }

    /** @param parts the workloads that the parameter {@code owner} selects */
    UsageParameters(Map<String, List<String>> parameters, Set<String> withSteps, Optional<Parts> parts) {
        this.withSteps = withSteps;
        this.parts = parts;
        unread = new TreeMap<>(parameters);
    }

    /** Returns one of the allowed values, of which the first is the default. */
    public String choice(String name, String... allowed) {
        var value = take(name).orElse(allowed[0]);
        if (!List.of(allowed).contains(value)) {
            throw new IllegalArgumentException(
                    "'%s' must be one of %s; got '%.100s'.".formatted(name, String.join(", ", allowed), value));
        }
        return value;
    }

    Optional<String> take(String name) {
        var values = Objects.requireNonNullElse(unread.remove(name), List.<String>of());
        if (values.size() > 1) {
            throw new IllegalArgumentException("'%s' must be given only once.".formatted(name));
        }
        return values.stream().filter(value -> !value.isEmpty()).findFirst();
    }

    Map<String, List<String>> unread() {
        return unread;
    }

    Optional<Parts> takeParts() {
        return take(Parts.PARAMETER).flatMap(owner -> parts);
    }

    Set<String> withSteps() {
        return withSteps;
    }
}
