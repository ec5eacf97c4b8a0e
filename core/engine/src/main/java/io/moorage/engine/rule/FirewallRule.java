package io.moorage.engine.rule;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.state.Decided;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a team's Mesos framework from agents without a firewall. A plugin reads that in an offer and declines, but Mesos' offers
 * have no such field.
 */
final class FirewallRule implements OfferRule {
    private static final Optional<AgentTest> FILTERS = Optional.of(new Filters());

    static boolean appliesTo(Decided decided, FrameworkId id, Role role) {
        var policy = decided.rules()
                .launchPolicy()
                .filter(stored -> stored.serviceProtection().isPresent());
        if (policy.isEmpty()
                || !ServiceProtection.covers(role)
                || decided.framework(id)
                        .filter(framework -> framework.plugin().isEmpty())
                        .isEmpty()) {
            return false;
        }
        boolean ofTeam = decided.tokens().values().stream()
                .anyMatch(token -> !token.readOnly() && token.roles().stream().anyMatch(role::within));
        return Requester.of(ofTeam ? List.of(role) : List.of(), policy.get())
                .rules(role)
                .isPresent();
    }

    @Override
    public String name() {
        return "firewall";
    }

    @Override
    public Optional<AgentTest> test(FrameworkInfo framework, Role role) {
        return FILTERS;
    }

    private record Filters() implements AgentTest {
        @Override
        public boolean passes(AgentInfo agent) {
            return agent.filtersPorts();
        }

        @Override
        public String reason(AgentInfo agent) {
            return "The agent has no working firewall plugin, which 'protect_services' needs for a team's tasks.";
        }
    }
}
