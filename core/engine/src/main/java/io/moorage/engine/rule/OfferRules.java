package io.moorage.engine.rule;

import com.google.re2j.PatternSyntaxException;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.AllocationConfig;
import io.moorage.engine.rule.OfferRule.AgentTest;
import io.moorage.engine.state.Decided;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules that a master keeps, in the order in which they are told. */
public record OfferRules(List<OfferRule> all) {
    public OfferRules {
        all = List.copyOf(all);
    }

    public static OfferRules of(AllocationConfig config) {
        var rules = new ArrayList<OfferRule>();
        config.domain().ifPresent(domain -> rules.add(new RegionRule(domain)));
        if (config.filterGpuResources()) {
            rules.add(new GpuRule());
        }
        rules.add(new InterruptibleRule());
        rules.add(new ConstraintRule());
        return new OfferRules(rules);
    }

    /** Adds the rules that apply to a framework in this role, and that a machine passes only once its agent has registered. */
    public OfferRules forClaimant(Decided decided, FrameworkId id, Role role) {
        var rules = FirewallRule.appliesTo(decided, id, role) ? with(new FirewallRule()) : this;
        return Environment.of(role).isPresent() ? rules.with(new EnvironmentRule()) : rules;
    }

    private OfferRules with(OfferRule rule) {
        return new OfferRules(Stream.concat(all.stream(), Stream.of(rule)).toList());
    }

    /** What they ask of agents for a framework in that role; equal for claimants to whom the same applies. */
    public List<AgentTest> tests(FrameworkInfo framework, Role role) {
        return all.stream().flatMap(rule -> rule.test(framework, role).stream()).toList();
    }

    public boolean mayBeOffered(FrameworkInfo framework, Role role, AgentInfo agent) {
        return refusal(framework, role, agent).isEmpty();
    }

    /** The first rule that says no. */
    public Optional<OfferRule> refusal(FrameworkInfo framework, Role role, AgentInfo agent) {
        return all.stream()
                .filter(rule -> !rule.mayBeOffered(framework, role, agent))
                .findFirst();
    }

    /** Returns a test of a demand's constraints, which compare all attributes as text. No agent passes an invalid pattern. */
    public static Predicate<AgentInfo> matcher(OfferConstraints constraints) {
        try {
            return constraints.isEmpty() ? agent -> true : new CompiledConstraints(constraints)::passesAsText;
        } catch (PatternSyntaxException invalid) {
            return agent -> false;
        }
    }
}
