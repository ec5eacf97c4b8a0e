package io.moorage.master.explain;

import io.moorage.api.Resources;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.engine.state.ClusterState;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.offer.RoleClaim;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares a task with what each agent has, so that work that can never start does not have to be awaited.
 *
 * @param shared the totals of the resources that belong to no agent
 * @param has the words between an agent and its amount
 */
record AgentSizes(List<Size> agents, Resources shared, String has) {
    private static final int NAMED_MAX = 5;

    record Size(String hostname, Resources usable) {}

    /** Returns nothing if a larger agent may come. With {@code now}, only the free resources count. */
    static Optional<AgentSizes> of(ClusterState state, RoleClaim claim, boolean now) {
        var sizes = new ArrayList<Size>();
        boolean unknown = RentedAgents.anyPool(state);
        for (var agent : state.decided().agents().values()) {
            var live = state.live().agent(agent);
            unknown |= !agent.gone() && live.isEmpty();
            live.filter(any -> !agent.gone())
                    .map(known ->
                            claim.usable(now ? known.unused() : known.info().resources()))
                    .ifPresent(usable -> sizes.add(new Size(agent.hostname(), usable.flattened())));
        }
        return unknown && !now
                ? Optional.empty()
                : Optional.of(new AgentSizes(
                        sizes, state.decided().clusterResources().total(), now ? "currently has only" : "has"));
    }

    /** Returns why no agent could run one such task. */
    Optional<String> shortfall(Resources wanted) {
        if (agents.isEmpty()) {
            return Optional.of("No agents are registered.");
        }
        var local = new ArrayList<String>();
        for (var name : wanted.byName().keySet()) {
            if (!shared.byName().containsKey(name)) {
                local.add(name);
            } else if (wanted.units(name) > shared.units(name)) {
                return Optional.of("One instance needs %s, and the whole cluster has %s."
                        .formatted(words(name, wanted), words(name, shared)));
            }
        }
        var reasons = new ArrayList<String>();
        for (var agent : agents) {
            var missing = local.stream()
                    .filter(name -> wanted.units(name) > agent.usable().units(name))
                    .toList();
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            if (reasons.size() < NAMED_MAX) {
                reasons.add("needs %s, agent %s %s %s"
                        .formatted(words(missing, wanted), agent.hostname(), has, words(missing, agent.usable())));
            }
        }
        int more = agents.size() - NAMED_MAX;
        return Optional.of("One instance " + String.join("; it ", reasons)
                + (more > 0 ? "; and so on for %d more.".formatted(more) : "."));
    }

    private static String words(List<String> names, Resources resources) {
        return names.stream().map(name -> words(name, resources)).collect(Collectors.joining(" and "));
    }

    private static String words(String name, Resources resources) {
        double amount = resources.units(name);
        return switch (name) {
            case Resources.MEM -> ReportText.mebibytes(amount) + " of memory";
            case Resources.DISK -> ReportText.mebibytes(amount) + " of disk";
            default -> BigDecimal.valueOf(amount).stripTrailingZeros().toPlainString() + " " + name;
        };
    }
}
