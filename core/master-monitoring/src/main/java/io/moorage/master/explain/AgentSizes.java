package io.moorage.master.explain;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.master.server.Call;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.offer.RoleClaim;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Compares a task with all that each agent has, so that work that can never start does not have to be awaited. */
final class AgentSizes {
    private record Size(String agent, double cpus, double mem) {}

    private AgentSizes() {}

    /** Returns why no agent could run the task of the query, whatever else runs there. */
    static Optional<String> shortfall(Call<?, ?> call) {
        var state = call.published().state();
        double cpus = amount(call, "cpus");
        double mem = amount(call, "mem");
        var claim = RoleClaim.accepting(call.query("role").map(Role::new), List.of());
        var agents = state.decided().agents().values().stream()
                .filter(agent -> !agent.gone())
                .toList();
        // The resources of an absent agent are not known.
        if (RentedAgents.anyPool(state)
                || agents.stream().anyMatch(agent -> state.live().agent(agent).isEmpty())) {
            return Optional.empty();
        }
        var names = new AgentNames(state);
        var sizes = agents.stream()
                .map(agent -> {
                    Resources usable = claim.usable(state.live()
                                    .agent(agent)
                                    .orElseThrow()
                                    .info()
                                    .resources())
                            .flattened();
                    return new Size(names.label(agent), usable.units("cpus"), usable.units("mem"));
                })
                .toList();
        if (sizes.stream().anyMatch(size -> size.cpus() >= cpus && size.mem() >= mem)) {
            return Optional.empty();
        }
        return Optional.of(sizes.stream()
                .max(Comparator.comparingDouble(Size::mem).thenComparingDouble(Size::cpus))
                .map(largest -> "It needs %s, and the largest agent, %s, has %s."
                        .formatted(words(cpus, mem), largest.agent(), words(largest.cpus(), largest.mem())))
                .orElse("No agents are registered."));
    }

    private static double amount(Call<?, ?> call, String name) {
        var text = call.query(name).orElse("0");
        if (!text.matches("[0-9]{1,12}(\\.[0-9]{1,20})?")) {
            throw new IllegalArgumentException("'%s' must be a non-negative number.".formatted(name));
        }
        return Double.parseDouble(text);
    }

    private static String words(double cpus, double mem) {
        return "%s cpus and %s of memory"
                .formatted(BigDecimal.valueOf(cpus).stripTrailingZeros().toPlainString(), ReportText.mebibytes(mem));
    }
}
