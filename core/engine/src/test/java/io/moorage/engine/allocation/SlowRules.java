package io.moorage.engine.allocation;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferConstraints;
import io.moorage.api.OfferConstraints.Constraint;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.engine.AllocationConfig;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the rules say of one pair, read from what both say of themselves, each time anew. */
record SlowRules(AllocationConfig config) {
    boolean mayBeOffered(FrameworkInfo framework, Role role, AgentInfo agent) {
        return gpus(framework, agent)
                && region(framework, agent)
                && interruptible(framework, agent)
                && constraints(framework, role, agent);
    }

    private static boolean interruptible(FrameworkInfo framework, AgentInfo agent) {
        return !agent.attributes().containsKey("moorage.interruptible")
                || "true".equals(framework.profile().labels().get("moorage.machines.interruptible"));
    }

    private boolean gpus(FrameworkInfo framework, AgentInfo agent) {
        boolean has =
                agent.resources().stream().anyMatch(resource -> resource.name().equals("gpus"));
        return !has
                || !config.filterGpuResources()
                || framework.capabilities().contains(FrameworkCapability.GPU_RESOURCES);
    }

    private boolean region(FrameworkInfo framework, AgentInfo agent) {
        if (config.domain().isEmpty() || agent.domain().isEmpty()) {
            return true;
        }
        return agent.domain().get().region().equals(config.domain().get().region())
                || framework.capabilities().contains(FrameworkCapability.REGION_AWARE);
    }

    private static boolean constraints(FrameworkInfo framework, Role role, AgentInfo agent) {
        var terms = framework.offerTerms().get(role);
        if (terms == null || terms.constraints().groups().isEmpty()) {
            return true;
        }
        for (var group : terms.constraints().groups()) {
            boolean all = true;
            for (var constraint : group.constraints()) {
                all &= holds(constraint, agent);
            }
            if (all) {
                return true;
            }
        }
        return false;
    }

    private static boolean holds(Constraint constraint, AgentInfo agent) {
        var value = value(constraint.selector(), agent);
        var text = value.map(known -> known instanceof Value.Text is ? is.text() : null);
        boolean isNoText = value.isPresent() && text.isEmpty();
        return switch (constraint.predicate()) {
            case OfferConstraints.Exists exists -> value.isPresent();
            case OfferConstraints.NotExists not -> value.isEmpty();
            case OfferConstraints.TextEquals equal -> isNoText || text.equals(Optional.of(equal.value()));
            case OfferConstraints.TextNotEquals not -> isNoText || !text.equals(Optional.of(not.value()));
            case OfferConstraints.TextMatches match ->
                isNoText || (text.isPresent() && Pattern.matches(match.regex(), text.get()));
            case OfferConstraints.TextNotMatches not ->
                isNoText || text.isEmpty() || !Pattern.matches(not.regex(), text.get());
        };
    }

    private static Optional<Value> value(OfferConstraints.Selector selector, AgentInfo agent) {
        return switch (selector) {
            case OfferConstraints.Hostname hostname -> Optional.of(new Value.Text(agent.hostname()));
            case OfferConstraints.Attribute attribute ->
                Optional.ofNullable(agent.attributes().get(attribute.name()));
            case OfferConstraints.Region region -> agent.domain().map(domain -> new Value.Text(domain.region()));
            case OfferConstraints.Zone zone -> agent.domain().map(domain -> new Value.Text(domain.zone()));
        };
    }
}
