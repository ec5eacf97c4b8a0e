package io.moorage.workload.spec;

import io.moorage.api.Internal;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.api.OfferConstraints.TextMatches;
import io.moorage.api.OfferConstraints.TextNotEquals;
import io.moorage.api.OfferConstraints.TextNotMatches;
import io.moorage.api.Value;
import io.moorage.api.demand.Groups;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.workload.offer.AgentOffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The constraints on the agent of a workload's next task, translated into conditions that the master can check. */
@Internal
public final class AgentConditions {
    /** Leaves room for two alternatives, each with two further conditions. */
    private static final int CONDITIONS_MAX = OfferConstraints.CONSTRAINTS_MAX / 2 - 2;

    private static final Pattern DECIMAL = Pattern.compile("\\d{1,12}(\\.\\d{1,12})?");

    private static final OfferConstraints.Constraint NOT_INTERRUPTIBLE = new OfferConstraints.Constraint(
            new OfferConstraints.Attribute(MachineAttributes.INTERRUPTIBLE), new OfferConstraints.NotExists());

    private final TaskSpec spec;
    private final Map<String, Groups> peers = new HashMap<>();
    private final Groups noPeers = new Groups(Set.of(), 0);
    private final List<OfferConstraints.Constraint> translated = new ArrayList<>();
    private boolean complete = true;
    private boolean completeWithoutPeerAgents = true;

    /** Translates the constraints. The parameters are those of a {@link TaskCandidate}. */
    public AgentConditions(TaskSpec spec, int wanted, List<Map<String, String>> locations) {
        this.spec = spec;
        for (var constraint : spec.constraints()) {
            if (constraint.dependsOnPeers()) {
                peers.computeIfAbsent(constraint.attribute(), name -> groups(name, wanted, locations));
            }
            var predicates = translate(constraint).filter(all -> translated.size() + all.size() <= CONDITIONS_MAX);
            predicates.ifPresent(all -> all.forEach(predicate ->
                    translated.add(new OfferConstraints.Constraint(selector(constraint.attribute()), predicate))));
            complete &= predicates.isPresent();
            completeWithoutPeerAgents &= predicates.isPresent() || limitsHosts(constraint);
        }
    }

    /** Returns conditions that all must hold. They compare an attribute of any type as text. */
    public List<OfferConstraints.Constraint> translated() {
        return List.copyOf(translated);
    }

    /** Returns the {@link #translated} conditions, and the one against interruptible machines unless the workload allows them. */
    public List<OfferConstraints.Constraint> required() {
        var required = new ArrayList<>(translated);
        if (!spec.machines().interruptible()) {
            required.add(NOT_INTERRUPTIBLE);
        }
        return required;
    }

    /** Returns whether every agent that meets the conditions is allowed. */
    public boolean complete() {
        return complete;
    }

    /** Returns whether that is so once the agents of full hosts, which can be too many to list, are ruled out. */
    public boolean completeWithoutPeerAgents() {
        return completeWithoutPeerAgents;
    }

    /** Returns how many tasks any allowed host can take, if that is the only constraint between the tasks. */
    public Optional<Integer> tasksPerHostMax() {
        var between =
                spec.constraints().stream().filter(Constraint::dependsOnPeers).toList();
        if (between.size() != 1 || !limitsHosts(between.getFirst())) {
            return Optional.empty();
        }
        var constraint = between.getFirst();
        int limit = constraint.operator() == Constraint.Operator.UNIQUE
                ? 1
                : Integer.parseInt(constraint.value().orElseThrow());
        var groups = groupsOf(constraint);
        int fullest = groups.values().stream()
                .mapToInt(groups::size)
                .filter(size -> size < limit)
                .max()
                .orElse(0);
        return Optional.of(Math.max(1, limit - fullest));
    }

    /** Returns whether the agent meets every constraint. */
    public boolean allows(AgentOffer agent) {
        return holds(spec.constraints(), agent::attribute);
    }

    /** Returns whether the constraints between tasks allow another task beside a peer with this location. */
    public boolean allows(Map<String, String> location) {
        return holds(
                spec.constraints().stream().filter(Constraint::dependsOnPeers).toList(),
                name -> Optional.ofNullable(location.get(name)));
    }

    private boolean holds(List<Constraint> constraints, Function<String, Optional<String>> attributes) {
        return constraints.stream().allMatch(one -> one.holds(attributes.apply(one.attribute()), groupsOf(one)));
    }

    private Groups groupsOf(Constraint constraint) {
        return peers.getOrDefault(constraint.attribute(), noPeers);
    }

    private static Groups groups(String attribute, int wanted, List<Map<String, String>> locations) {
        var groups = new Groups(Set.of(), wanted);
        locations.forEach(
                location -> Optional.ofNullable(location.get(attribute)).ifPresent(groups::add));
        return groups;
    }

    private static boolean limitsHosts(Constraint constraint) {
        return constraint.attribute().equals(AgentOffer.HOSTNAME)
                && (constraint.operator() == Constraint.Operator.UNIQUE
                        || constraint.operator() == Constraint.Operator.MAX_PER);
    }

    private static OfferConstraints.Selector selector(String attribute) {
        return switch (attribute) {
            case AgentOffer.HOSTNAME -> new OfferConstraints.Hostname();
            case AgentOffer.REGION -> new OfferConstraints.Region();
            case AgentOffer.ZONE -> new OfferConstraints.Zone();
            default -> new OfferConstraints.Attribute(attribute);
        };
    }

    private Optional<List<OfferConstraints.Predicate>> translate(Constraint constraint) {
        var value = constraint.value().orElse("");
        if (constraint.attribute().isEmpty() || value.length() > OfferConstraints.TEXT_LENGTH_MAX) {
            return Optional.empty();
        }
        if (constraint.dependsOnPeers()) {
            return betweenPeers(constraint);
        }
        return switch (constraint.operator()) {
            case LIKE -> Optional.of(value).filter(PortablePattern::is).map(regex -> List.of(new TextMatches(regex)));
            case UNLIKE ->
                Optional.of(value)
                        .filter(PortablePattern::is)
                        .map(regex -> constraint.strict()
                                ? List.of(new Exists(), new TextNotMatches(regex))
                                : List.of(new TextNotMatches(regex)));
            case IS -> Optional.of(List.of(constraint.strict() ? new TextEquals(value) : sameNumber(value)));
            case EQUALS, CLUSTER, UNIQUE, GROUP_BY, MAX_PER -> Optional.of(List.of(new TextEquals(value)));
        };
    }

    /** Marathon's IS compares numbers by value, so {@code 1.0} also matches the scalar that is written {@code 1}. */
    private static OfferConstraints.Predicate sameNumber(String value) {
        var scalar = DECIMAL.matcher(value).matches()
                ? Value.Scalar.of(Double.parseDouble(value)).toString()
                : value;
        return scalar.equals(value)
                ? new TextEquals(value)
                : new TextMatches((value + "|" + scalar).replace(".", "\\."));
    }

    /** Rules out the groups that cannot grow. If no new group may form, it requires one of the others. */
    private Optional<List<OfferConstraints.Predicate>> betweenPeers(Constraint constraint) {
        var groups = groupsOf(constraint);
        var unused = "\0";
        if (!constraint.holds(Optional.of(unused), groups)) {
            var open = groups.values().stream()
                    .filter(value -> constraint.holds(Optional.of(value), groups))
                    .toList();
            var any = String.join("|", open.stream().map(PortablePattern::quote).toList());
            return open.size() == 1
                    ? Optional.of(List.of(new TextEquals(open.getFirst())))
                    : Optional.of(any)
                            .filter(regex -> !open.isEmpty() && PortablePattern.is(regex))
                            .map(regex -> List.of(new TextMatches(regex)));
        }
        var predicates = new ArrayList<OfferConstraints.Predicate>(List.of(new Exists()));
        groups.values().stream()
                .filter(value -> !constraint.holds(Optional.of(value), groups))
                .limit(CONDITIONS_MAX)
                .forEach(value -> predicates.add(new TextNotEquals(value)));
        return Optional.of(predicates);
    }
}
