package io.moorage.api;

import java.util.List;

/**
 * Of which agents a framework in one of its roles wants offers, as Mesos' offer constraints say it: of those that satisfy every
 * constraint of at least one group. They spare offers that would be declined; they do not place tasks.
 *
 * @param groups one of them is enough; none at all means any agent
 */
public record OfferConstraints(List<Group> groups) {
    public static final OfferConstraints NONE = new OfferConstraints(List.of());

    /** Mesos has no bound; past this one a framework is better off with filters. */
    public static final int CONSTRAINTS_MAX = 256;

    /** Of a value or a pattern, in characters. */
    public static final int TEXT_LENGTH_MAX = 1024;

    public OfferConstraints {
        groups = List.copyOf(groups);
        int constraints =
                groups.stream().mapToInt(group -> group.constraints().size()).sum();
        if (constraints > CONSTRAINTS_MAX) {
            throw new IllegalArgumentException("A role can have at most %d offer constraints; got %d."
                    .formatted(CONSTRAINTS_MAX, constraints));
        }
    }

    /** The agents that satisfy all of these. */
    public static OfferConstraints all(Constraint... constraints) {
        return new OfferConstraints(List.of(new Group(List.of(constraints))));
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /**
     * Constraints that an agent satisfies together.
     *
     * @param constraints not empty
     */
    public record Group(List<Constraint> constraints) {
        public Group {
            constraints = List.copyOf(constraints);
            if (constraints.isEmpty()) {
                throw new IllegalArgumentException("An offer constraint group must contain at least one constraint.");
            }
        }
    }

    /** What one attribute of an agent, or something like one, must be. */
    public record Constraint(Selector selector, Predicate predicate) {
        @Override
        public String toString() {
            return "%s %s".formatted(selector, predicate);
        }
    }

    /** What of an agent is looked at. */
    public sealed interface Selector {}

    /** An attribute of the agent. */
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

    /** The agent's host name. */
    public record Hostname() implements Selector {
        @Override
        public String toString() {
            return "hostname";
        }
    }

    /** The region of the agent's fault domain; an agent without a domain has none. */
    public record Region() implements Selector {
        @Override
        public String toString() {
            return "region";
        }
    }

    /** The zone of the agent's fault domain; an agent without a domain has none. */
    public record Zone() implements Selector {
        @Override
        public String toString() {
            return "zone";
        }
    }

    /**
     * What must hold of it. As in Mesos every predicate about a text holds for an attribute that is no text: its framework
     * judges that itself.
     */
    public sealed interface Predicate {}

    /** It is there. */
    public record Exists() implements Predicate {
        @Override
        public String toString() {
            return "exists";
        }
    }

    /** It is not there. */
    public record NotExists() implements Predicate {
        @Override
        public String toString() {
            return "does not exist";
        }
    }

    /** It is there and is this text. */
    public record TextEquals(String value) implements Predicate {
        public TextEquals {
            requireLength(value);
        }

        @Override
        public String toString() {
            return "equals '%s'".formatted(value);
        }
    }

    /** It is not there, or is another text. */
    public record TextNotEquals(String value) implements Predicate {
        public TextNotEquals {
            requireLength(value);
        }

        @Override
        public String toString() {
            return "does not equal '%s'".formatted(value);
        }
    }

    /** It is there, and all of it matches the pattern, in RE2's syntax. */
    public record TextMatches(String regex) implements Predicate {
        public TextMatches {
            requireLength(regex);
        }

        @Override
        public String toString() {
            return "matches '%s'".formatted(regex);
        }
    }

    /** It is not there, or some of it does not match the pattern, in RE2's syntax. */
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
