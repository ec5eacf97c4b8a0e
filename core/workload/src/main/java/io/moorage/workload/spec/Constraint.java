package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import io.moorage.api.demand.Groups;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.AttributeConstraint;
import io.moorage.workload.offer.BoundedPattern;
import java.util.Optional;
import java.util.Set;

/**
 * A placement constraint on an agent's hostname, region, zone or attribute.
 *
 * @param strict false for Marathon's rules, under which IS compares numbers by value and an agent without the attribute
 *     meets UNLIKE
 */
@Experimental
public record Constraint(String field, Operator operator, Optional<String> value, boolean strict) {
    /** The operators of Marathon and Chronos. */
    public enum Operator {
        UNIQUE,
        CLUSTER,
        GROUP_BY,
        LIKE,
        UNLIKE,
        MAX_PER,
        IS,
        EQUALS
    }

    /** Returns whether the result depends on where the workload's other tasks run. */
    public boolean dependsOnPeers() {
        return switch (operator) {
            case UNIQUE, GROUP_BY, MAX_PER -> true;
            case CLUSTER -> value.isEmpty();
            case LIKE, UNLIKE, IS, EQUALS -> false;
        };
    }

    /** Returns the name of the attribute, which may be {@link AgentOffer#HOSTNAME}. */
    public String attribute() {
        return field.equals("@hostname") ? AgentOffer.HOSTNAME : field;
    }

    /** Returns whether an agent qualifies while the workload has no other tasks. */
    public boolean holdsFor(ClusterAgent agent) {
        return holds(AgentOffer.attribute(agent, attribute()), new Groups(Set.of(), 0));
    }

    /** Returns the constraint as a check of one agent, or empty if it depends on other tasks. */
    Optional<AttributeConstraint> onAgent() {
        var comparison = switch (operator) {
            case LIKE -> AttributeConstraint.Operator.LIKE;
            case UNLIKE -> AttributeConstraint.Operator.UNLIKE;
            case IS, EQUALS, CLUSTER, UNIQUE, GROUP_BY, MAX_PER -> AttributeConstraint.Operator.IS;
        };
        return value.filter(text -> !dependsOnPeers())
                .map(text -> new AttributeConstraint(attribute(), comparison, text));
    }

    /** Returns whether an agent with this value qualifies, given the groups that the other tasks form. */
    boolean holds(Optional<String> found, Groups peers) {
        if (found.isEmpty()) {
            return operator == Operator.UNLIKE && !strict;
        }
        var actual = found.get();
        var wanted = value.orElse("");
        return switch (operator) {
            case UNIQUE -> peers.size(actual) == 0;
            case CLUSTER -> value.isPresent() ? actual.equals(wanted) : peers.size(actual) == peers.tasks();
            case GROUP_BY -> peers.mayGrow(actual, value.map(Integer::valueOf));
            case MAX_PER -> peers.size(actual) < Integer.parseInt(wanted);
            // An expression that exceeds its step limit holds neither way.
            case LIKE -> BoundedPattern.matches(wanted, actual).orElse(false);
            case UNLIKE -> !BoundedPattern.matches(wanted, actual).orElse(true);
            case EQUALS -> actual.equals(wanted);
            case IS -> actual.equals(wanted) || (!strict && sameNumber(wanted, actual));
        };
    }

    private static boolean sameNumber(String one, String other) {
        try {
            return Math.round(Double.parseDouble(one) * 1000) == Math.round(Double.parseDouble(other) * 1000);
        } catch (NumberFormatException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return field + " " + operator + value.map(" "::concat).orElse("");
    }
}
