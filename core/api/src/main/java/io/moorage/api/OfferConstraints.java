package io.moorage.api;

import io.moorage.api.format.TypeName;
import java.util.List;

/**
 * Restrictions on which agents are offered to a framework in one role, as in Mesos' offer constraints. An agent
 * qualifies if it satisfies every constraint of at least one group. Constraints avoid offers that would be declined;
 * they do not place tasks.
 *
 * @param groups the alternative groups; an empty list allows every agent
 */
@Experimental
public record OfferConstraints(List<Group> groups) {
    public static final OfferConstraints NONE = new OfferConstraints(List.of());

    /** The maximum number of constraints per role. Mesos has no limit, but filters work better beyond this size. */
    public static final int CONSTRAINTS_MAX = 256;

    /** The maximum length of a value or pattern, in characters. */
    public static final int TEXT_LENGTH_MAX = 1024;

    public OfferConstraints {
        groups = List.copyOf(groups);
        int constraints =
                groups.stream().mapToInt(group -> group.constraints().size()).sum();
        if (constraints > CONSTRAINTS_MAX) {
            throw new IllegalArgumentException(
                    "A role can have at most %d offer constraints; got %d.".formatted(CONSTRAINTS_MAX, constraints));
        }
    }

    /** Returns a single group that requires all of the given constraints. */
    public static OfferConstraints all(Constraint... constraints) {
        return new OfferConstraints(List.of(new Group(List.of(constraints))));
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /**
     * A set of constraints that must all hold for an agent.
     *
     * @param constraints at least one constraint
     */
    public record Group(List<Constraint> constraints) {
        public Group {
            constraints = List.copyOf(constraints);
            if (constraints.isEmpty()) {
                throw new IllegalArgumentException("An offer constraint group must contain at least one constraint.");
            }
        }
    }

    /** A condition on an attribute or other property of an agent. */
    public record Constraint(Selector selector, Predicate predicate) {
        @Override
        public String toString() {
            return "%s %s".formatted(selector, predicate);
        }
    }

    /** The agent property that a constraint tests. */
    public sealed interface Selector {}

    /** Selects an agent attribute by name. */
    @TypeName("Attribute")
    public record Attribute(String name) implements Selector {
        public Attribute {
            if (name.isEmpty()) {
                throw new IllegalArgumentException("The attribute name of an offer constraint must not be empty.");
            }
        }

        @Override
        public String toString() {
            return "attribute '%s'".formatted(name);
        }
    }

    /** Selects the agent's hostname. */
    @TypeName("Hostname")
    public record Hostname() implements Selector {
        @Override
        public String toString() {
            return "hostname";
        }
    }

    /** Selects the agent's region, which is absent if the agent has no fault domain. */
    @TypeName("Region")
    public record Region() implements Selector {
        @Override
        public String toString() {
            return "region";
        }
    }

    /** Selects the agent's zone, which is absent if the agent has no fault domain. */
    @TypeName("Zone")
    public record Zone() implements Selector {
        @Override
        public String toString() {
            return "zone";
        }
    }

    /**
     * A test of the selected property. As in Mesos, every text predicate holds for a non-text attribute, so the
     * framework must evaluate such attributes itself.
     */
    public sealed interface Predicate {}

    /** Holds if the property is present. */
    @TypeName("Exists")
    public record Exists() implements Predicate {
        @Override
        public String toString() {
            return "exists";
        }
    }

    /** Holds if the property is absent. */
    @TypeName("NotExists")
    public record NotExists() implements Predicate {
        @Override
        public String toString() {
            return "does not exist";
        }
    }

    /** Holds if the property is present and equals the value. */
    @TypeName("TextEquals")
    public record TextEquals(String value) implements Predicate {
        public TextEquals {
            requireLength(value);
        }

        @Override
        public String toString() {
            return "equals '%s'".formatted(value);
        }
    }

    /** Holds if the property is absent or differs from the value. */
    @TypeName("TextNotEquals")
    public record TextNotEquals(String value) implements Predicate {
        public TextNotEquals {
            requireLength(value);
        }

        @Override
        public String toString() {
            return "does not equal '%s'".formatted(value);
        }
    }

    /** Holds if the property is present and fully matches the RE2 pattern. */
    @TypeName("TextMatches")
    public record TextMatches(String regex) implements Predicate {
        public TextMatches {
            requireLength(regex);
        }

        @Override
        public String toString() {
            return "matches '%s'".formatted(regex);
        }
    }

    /** Holds if the property is absent or does not fully match the RE2 pattern. */
    @TypeName("TextNotMatches")
    public record TextNotMatches(String regex) implements Predicate {
        public TextNotMatches {
            requireLength(regex);
        }

        @Override
        public String toString() {
            return "does not match '%s'".formatted(regex);
        }
    }

    private static void requireLength(String text) {
        if (text.length() > TEXT_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "An offer constraint value or pattern must have at most %d characters; got %d."
                            .formatted(TEXT_LENGTH_MAX, text.length()));
        }
    }
}
