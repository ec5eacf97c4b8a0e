package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import java.util.Optional;

/**
 * A placement constraint on an agent attribute.
 *
 * @param attribute the attribute name, or {@link AgentOffer#HOSTNAME}
 * @param value a literal for {@link Operator#IS} and {@link Operator#EQUALS}; otherwise a regular expression matched
 *     against the whole attribute
 */
@Experimental
public record AttributeConstraint(String attribute, Operator operator, String value) {
    /** The comparison to apply. An agent without the attribute fails every comparison. */
    public enum Operator {
        IS,
        /** The Chronos name for {@link #IS}. */
        EQUALS,
        LIKE,
        UNLIKE
    }

    /** Returns whether an agent with this value of the attribute qualifies. */
    public boolean holds(Optional<String> found) {
        return found.isPresent()
                && switch (operator) {
                    case IS, EQUALS -> found.get().equals(value);
                    case LIKE -> BoundedPattern.matches(value, found.get()).orElse(false);
                    case UNLIKE -> !BoundedPattern.matches(value, found.get()).orElse(true);
                };
    }

    @Override
    public String toString() {
        return attribute + " " + operator + " " + value;
    }
}
