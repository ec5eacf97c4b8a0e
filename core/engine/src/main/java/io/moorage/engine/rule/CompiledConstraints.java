package io.moorage.engine.rule;

import com.google.re2j.Pattern;
import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Attribute;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.OfferConstraints.Exists;
import io.moorage.api.OfferConstraints.Hostname;
import io.moorage.api.OfferConstraints.NotExists;
import io.moorage.api.OfferConstraints.Region;
import io.moorage.api.OfferConstraints.TextEquals;
import io.moorage.api.OfferConstraints.TextMatches;
import io.moorage.api.OfferConstraints.TextNotEquals;
import io.moorage.api.OfferConstraints.TextNotMatches;
import io.moorage.api.OfferConstraints.Zone;
import io.moorage.api.Value;
import io.moorage.api.Value.Text;
import io.moorage.engine.rule.OfferRule.AgentTest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Offer constraints with their patterns compiled. Patterns are matched in linear time, whatever is in them. Equal where the constraints
 * are.
 */
final class CompiledConstraints implements AgentTest {
    private final OfferConstraints constraints;
    private final Map<String, Pattern> patterns = new HashMap<>();

    /** @throws com.google.re2j.PatternSyntaxException unless {@link LegalConstraints} finds nothing wrong with them */
    CompiledConstraints(OfferConstraints constraints) {
        this.constraints = constraints;
        for (var group : constraints.groups()) {
            for (var constraint : group.constraints()) {
                LegalConstraints.pattern(constraint.predicate())
                        .ifPresent(regex -> patterns.computeIfAbsent(regex, Pattern::compile));
            }
        }
    }

    @Override
    public boolean passes(AgentInfo agent) {
        return passes(constraint -> holds(constraint, agent));
    }

    /** Also compares scalars, ranges and sets, which pass every text predicate of an offer constraint. */
    boolean passesAsText(AgentInfo agent) {
        return passes(constraint ->
                holds(constraint, value(constraint, agent).map(value -> new Text(value.toString()))));
    }

    private boolean passes(Predicate<Constraint> holds) {
        return constraints.groups().stream()
                .anyMatch(group -> group.constraints().stream().allMatch(holds));
    }

    private boolean holds(Constraint constraint, AgentInfo agent) {
        return holds(constraint, value(constraint, agent));
    }

    private boolean holds(Constraint constraint, Optional<Value> value) {
        return switch (constraint.predicate()) {
            case Exists() -> value.isPresent();
            case NotExists() -> value.isEmpty();
            case TextEquals(var wanted) ->
                value.map(known -> equals(known, wanted, true)).orElse(false);
            case TextNotEquals(var other) ->
                value.map(known -> equals(known, other, false)).orElse(true);
            case TextMatches(var regex) ->
                value.map(known -> matches(known, regex, true)).orElse(false);
            case TextNotMatches(var regex) ->
                value.map(known -> matches(known, regex, false)).orElse(true);
        };
    }

    private static Optional<Value> value(Constraint constraint, AgentInfo agent) {
        return switch (constraint.selector()) {
            case Attribute(var name) -> Optional.ofNullable(agent.attributes().get(name));
            case Hostname() -> Optional.of(new Text(agent.hostname()));
            case Region() -> agent.domain().map(FaultDomain::region).map(Text::new);
            case Zone() -> agent.domain().map(FaultDomain::zone).map(Text::new);
        };
    }

    private static boolean equals(Value known, String text, boolean wanted) {
        return !(known instanceof Text is) || is.text().equals(text) == wanted;
    }

    private boolean matches(Value known, String regex, boolean wanted) {
        return !(known instanceof Text is) || pattern(regex).matches(is.text()) == wanted;
    }

    private Pattern pattern(String regex) {
        return Objects.requireNonNull(patterns.get(regex));
    }

    @Override
    public String reason(AgentInfo agent) {
        return "The framework only accepts offers from agents with %s, but %s."
                .formatted(
                        constraints.groups().stream()
                                .map(group -> group.constraints().stream()
                                        .map(Constraint::toString)
                                        .collect(Collectors.joining(" and ")))
                                .collect(Collectors.joining(", or ")),
                        constraints.groups().stream()
                                .flatMap(group -> group.constraints().stream())
                                .filter(constraint -> !holds(constraint, agent))
                                .map(constraint -> "this agent's %s is %s"
                                        .formatted(
                                                constraint.selector(),
                                                value(constraint, agent)
                                                        .map(value -> "'%s'".formatted(value))
                                                        .orElse("not set")))
                                .distinct()
                                .collect(Collectors.joining(" and ")));
    }

    @Override
    public boolean readsHostname() {
        return constraints.groups().stream()
                .flatMap(group -> group.constraints().stream())
                .anyMatch(constraint -> constraint.selector() instanceof Hostname);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CompiledConstraints that && constraints.equals(that.constraints);
    }

    @Override
    public int hashCode() {
        return constraints.hashCode();
    }
}
