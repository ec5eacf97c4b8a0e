package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.resource.CountedResources;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.View;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;

/**
 * The master's test of whether an agent suits a task, whatever runs there. The planner, the holds and the explanations all use
 * it, so that the master keeps no room that a framework would decline.
 *
 * @param protectsServices whether the launch policy has {@code protect_services}
 */
public record AgentSuitability(OfferRules rules, boolean protectsServices) {
    public static AgentSuitability of(ClusterState state, EngineConfig config) {
        var policy = state.decided().rules().launchPolicy().orElse(config.launchPolicy());
        return new AgentSuitability(
                OfferRules.of(config.allocation()), policy.serviceProtection().isPresent());
    }

    static AgentSuitability of(View view) {
        return of(view.state(), view.config());
    }

    boolean suits(FrameworkInfo framework, AgentNeeds needs, LiveAgent agent) {
        return (needs.only.isEmpty() || needs.only.contains(agent.id()))
                && !needs.except.contains(agent.id())
                && suitsIfListed(framework, needs, agent.info());
    }

    /** Ignores the demand's lists of agents, in which a framework leaves out the agents that are out of service. */
    public boolean suitsIfListed(FrameworkInfo framework, AgentNeeds needs, AgentInfo agent) {
        return matches(framework, needs, agent) && isProtected(needs, agent) && hasCapabilities(needs, agent);
    }

    private static boolean hasCapabilities(AgentNeeds needs, AgentInfo agent) {
        for (var name : needs.runtimes) {
            if (RuntimeStatus.CAPABILITIES.contains(name)
                    && !agent.capabilities().contains(name)) {
                return false;
            }
        }
        return true;
    }

    /** Tests a machine that a node pool could rent. Its plugins are not known yet, so it is assumed to have a port filter. */
    boolean suitsTemplate(FrameworkInfo framework, AgentNeeds needs, AgentInfo template) {
        return needs.only.isEmpty() && matches(framework, needs, template);
    }

    /** Tests only the allocator's rules, for work without a demand. */
    boolean mayBeOffered(FrameworkInfo framework, Role role, AgentInfo agent) {
        return rules.mayBeOffered(framework, role, agent);
    }

    private boolean matches(FrameworkInfo framework, AgentNeeds needs, AgentInfo agent) {
        return (needs.runtimes.isEmpty() || agent.hasRuntimes(needs.runtimes))
                && needs.constraints.test(agent)
                && mayBeOffered(framework, needs.role, agent);
    }

    /** A framework that names runtimes also declines an agent that cannot enforce {@code protect_services}. */
    private boolean isProtected(AgentNeeds needs, AgentInfo agent) {
        boolean needed = needs.runtimes.contains(RuntimeStatus.PORT_FILTER)
                || (protectsServices && !needs.runtimes.isEmpty() && ServiceProtection.covers(needs.role));
        return !needed || agent.filtersPorts();
    }

    /** Returns whether a task of this size fits the agent when nothing else runs there. */
    public static boolean fitsEmpty(AgentInfo agent, Role role, Resources need) {
        var all = agent.resources().allocatableTo(role).nonRevocable().flattened();
        return (all.contains(need) || CountedResources.asAmounts(all).contains(need))
                && Devices.of(agent).fits(Waiting.Need.unitsOf(need));
    }
}
