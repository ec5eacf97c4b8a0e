package io.moorage.master.usage.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.engine.state.Sight;
import io.moorage.master.usage.AgentUsage;
import io.moorage.master.usage.Quantities;
import io.moorage.master.usage.Usage;
import io.moorage.master.usage.history.Block;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.list.ListQuery;
import io.moorage.workload.list.Listing;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Compares the pool with a separate cluster for each role. A cluster is sized for the peak of each resource, which is
 * the highest mean of one step. Revocable work needs machines, except in the pool while reclaimed resources cover it.
 */
final class Savings {
    static final Listing<RolePeak> LISTING = new Listing<RolePeak>("-cpus", Comparator.comparing(RolePeak::role))
            .search(row -> List.of(row.role()))
            .sort("role", RolePeak::role)
            .sort("cpus", row -> row.peak().cpus())
            .sort("mem", row -> row.peak().mem());

    private final UsageFilter filter;
    private final Sight sight;
    private final Optional<Prices> prices;
    private final Map<String, RolePeak> roles = new HashMap<>();
    private Quantities pooled = Quantities.NONE;
    private Quantities pool = Quantities.NONE;
    private Quantities capacity = Quantities.NONE;
    private double recordedSeconds;

    /** The highest request of one role, and its CPU-seconds. */
    record RolePeak(String role, Quantities peak, long cpusPeakAt, double cpuSeconds) {
        RolePeak plus(RolePeak later) {
            long at = UsageJson.rounded(later.peak.cpus()) > UsageJson.rounded(peak.cpus())
                    ? later.cpusPeakAt
                    : cpusPeakAt;
            return new RolePeak(role, peak.max(later.peak), at, cpuSeconds + later.cpuSeconds);
        }
    }

    Savings(UsageFilter filter, Sight sight, Optional<Prices> prices) {
        this.filter = filter;
        this.sight = sight;
        this.prices = prices;
    }

    /** Adds the summary of the next step. */
    void add(UsageStore.Sum step) {
        if (step.blocks().isEmpty()) {
            return;
        }
        double seconds = step.blocks().stream().mapToLong(Block::recordedMillis).sum() / 1000.0;
        long from = step.blocks().getFirst().from();
        var byRole = new HashMap<String, Usage>();
        filter.select(step.sums(), sight)
                .forEach((key, usage) -> byRole.merge(key.owner().role(), usage, Usage::plus));
        byRole.forEach((role, usage) -> roles.merge(
                role,
                new RolePeak(
                        role,
                        usage.allocated().times(1 / seconds),
                        from,
                        usage.allocated().cpus()),
                RolePeak::plus));
        var all = byRole.values().stream().reduce(Usage.NONE, Usage::plus);
        var agents = step.sums().agents().getOrDefault("", AgentUsage.NONE);
        pooled = pooled.max(all.allocated().times(1 / seconds));
        pool = pool.max(all.allocated().minusUpTo(covered(all, agents)).times(1 / seconds));
        capacity = capacity.max(agents.capacity().times(1 / seconds));
        recordedSeconds += seconds;
    }

    /** Returns the revocable work that reclaimed resources covered. Roles get it in proportion to their revocable work. */
    private static Quantities covered(Usage selected, AgentUsage agents) {
        return new Quantities(
                covered(selected, agents, Quantities::cpus),
                covered(selected, agents, Quantities::mem),
                covered(selected, agents, Quantities::disk),
                covered(selected, agents, Quantities::gpus));
    }

    private static double covered(Usage selected, AgentUsage agents, ToDoubleFunction<Quantities> resource) {
        double all = resource.applyAsDouble(agents.usage().revocable());
        double fraction = all == 0 ? 0 : Math.min(1, resource.applyAsDouble(agents.reclaimedInUse()) / all);
        return fraction * resource.applyAsDouble(selected.revocable());
    }

    ObjectNode json(ListQuery<RolePeak> query) {
        var separate = roles.values().stream().map(RolePeak::peak).reduce(Quantities.NONE, Quantities::plus);
        var json = query.page(roles.values(), this::json);
        json.set("separate", size(separate));
        json.set("pooled", size(pooled));
        json.set("pool", size(pool));
        json.set("savedByPooling", size(separate.minusUpTo(pooled)));
        json.set("savedByReclaim", size(pooled.minusUpTo(pool)));
        json.set("saved", size(separate.minusUpTo(pool)));
        if (sight.equals(Sight.ALL) && filter.role().isEmpty()) {
            json.set("capacity", size(capacity));
        }
        return json;
    }

    private ObjectNode json(RolePeak row) {
        return JsonText.object()
                .put("role", row.role())
                .put("cpusPeakAt", Instant.ofEpochMilli(row.cpusPeakAt()).toString())
                .put("meanCpus", UsageJson.rounded(row.cpuSeconds() / recordedSeconds))
                .set("peak", size(row.peak()));
    }

    private ObjectNode size(Quantities size) {
        var json = UsageJson.all(size);
        prices.ifPresent(known -> json.put("cost", UsageJson.rounded(known.cost(size.times(recordedSeconds)))));
        return json;
    }
}
