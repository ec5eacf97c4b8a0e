package io.moorage.binpacking;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Claimant;
import io.moorage.api.allocation.OfferableAgent;
import io.moorage.api.allocation.PlanDraft;
import io.moorage.api.allocation.Stranding;
import io.moorage.api.demand.Shape;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The order of agents for a task whose size is known: first those on which it strands the least, and among them the fullest. */
final class AgentRanking {
    /** Differences below this fraction of an average agent are rounding errors. */
    private static final double PRECISION = 1e-6;

    private static final Comparator<Fit> BEST_FIRST = Comparator.comparingLong(Fit::stranded)
            .thenComparing(Fit::hasDevices)
            .thenComparing(Fit::idle)
            .thenComparingLong(Fit::imbalance)
            .thenComparingDouble(Fit::free)
            .thenComparing(fit -> fit.agent().id().value());

    private final AllocationSnapshot snapshot;
    private final Stranding stranding;
    private final double cpusInAll;
    private final double memInAll;

    private record Fit(
            OfferableAgent agent, long stranded, boolean hasDevices, boolean idle, long imbalance, double free) {}

    AgentRanking(AllocationSnapshot snapshot) {
        this.snapshot = snapshot;
        // Waiting tasks count once each, so that they matter only while few tasks run.
        var waiting = snapshot.claimants().stream()
                .flatMap(claimant -> claimant.waiting().stream())
                .map(shape -> shape.resources().scalars())
                .distinct()
                .limit(AllocationSnapshot.TYPICAL_MAX)
                .map(size -> Shape.of(size, 1));
        stranding = new Stranding(
                Stream.concat(snapshot.typical().stream(), waiting).toList());
        cpusInAll = total(Resources.CPUS);
        memInAll = total(Resources.MEM);
    }

    private double total(String name) {
        return Math.max(1, snapshot.total().getOrDefault(name, new Scalar(0)).thousandths());
    }

    /** Returns the best agent that has room for the task and whose offer to the claimant would include it. */
    Optional<OfferableAgent> best(PlanDraft draft, Claimant claimant, Resources task, ShareOrder shares) {
        Fit best = null;
        for (var agent : snapshot.agents()) {
            var free = claimant.usable(draft.left(agent)).nonRevocable().flattened();
            if (free.contains(task) && agent.devices().fits(task)) {
                long stranded = stranding.increase(free, agent.devices(), task);
                if (best == null || stranded <= best.stranded()) {
                    var fit = fit(agent, free, task, stranded, shares);
                    if ((best == null || BEST_FIRST.compare(fit, best) < 0)
                            && draft.most(agent, claimant).flattened().contains(task)) {
                        best = fit;
                    }
                }
            }
        }
        return Optional.ofNullable(best).map(Fit::agent);
    }

    private Fit fit(OfferableAgent agent, Resources free, Resources task, long stranded, ShareOrder shares) {
        boolean hasDevices = !agent.devices().pools().isEmpty();
        double imbalance = hasDevices ? 0 : Math.abs(excessCpus(free) - excessCpus(task)) - Math.abs(excessCpus(free));
        return new Fit(
                agent,
                stranded,
                hasDevices,
                agent.free().equals(agent.info().resources()),
                Math.round(imbalance * snapshot.agents().size() / PRECISION),
                shares.dominant(free));
    }

    /** Returns the share of the cluster's CPUs minus that of its memory. An agent that is far from zero runs out of one and strands the other. */
    private double excessCpus(Resources some) {
        return some.thousandths(Resources.CPUS) / cpusInAll - some.thousandths(Resources.MEM) / memInAll;
    }
}
