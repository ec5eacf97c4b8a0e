package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.allocation.Stranding;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a round tries agents for the tasks of one workload. Replicas go to the zone and then the agent with the fewest
 * of them, and other tasks without GPUs to the agent that got the fewest in this round. Among equals, the best agent strands the
 * fewest GPUs, has no GPUs, is in use, keeps its CPUs and memory in balance, and is the fullest.
 */
final class PackedOrder {
    /** Differences below this fraction of an agent are rounding errors. */
    private static final double PRECISION = 1e-6;

    private static final Comparator<Fit> BEST_FIRST = Comparator.comparing(Fit::tooSmall)
            .thenComparingInt(Fit::inZone)
            .thenComparingInt(Fit::onAgent)
            .thenComparingLong(fit -> fit.score().stranded())
            .thenComparing(fit -> fit.score().hasDevices())
            .thenComparing(fit -> fit.score().idle())
            .thenComparingLong(fit -> fit.score().imbalance())
            .thenComparingDouble(fit -> fit.score().free())
            .thenComparingInt(Fit::position);

    private final List<AgentOffer> offers;
    private final Resources size;
    private final RoleClaim claim;
    private final boolean overZones;
    private final boolean overAgents;
    private final Supplier<Stranding> estimate;
    private final @Nullable Score[] scores;
    private final Map<List<String>, Integer> inZone = new HashMap<>();
    private final Map<AgentId, Integer> onAgent = new HashMap<>();
    private @Nullable Stranding stranding;
    private @Nullable Map<List<String>, PriorityQueue<Fit>> rankedByZone;

    /** @param of the free resources that it was computed for */
    private record Score(
            Resources of, boolean fits, long stranded, boolean hasDevices, boolean idle, long imbalance, double free) {}

    private record Fit(int position, boolean tooSmall, int inZone, int onAgent, Score score) {
        Fit withinZone() {
            return new Fit(position, tooSmall, 0, onAgent, score);
        }
    }

    PackedOrder(
            List<AgentOffer> offers,
            Packing packing,
            Resources size,
            RoleClaim claim,
            Optional<List<Packing.Replica>> replicas) {
        this.offers = offers;
        this.size = size;
        this.claim = claim;
        estimate = () -> packing.stranding(size);
        scores = new Score[offers.size()];
        overZones = replicas.isPresent();
        overAgents = overZones || !Packing.hasUnits(size);
        replicas.orElse(List.of()).forEach(replica -> count(replica.agentId(), zone(replica.attributes()::get)));
    }

    /** Passes offers to {@code launch} until it succeeds, and returns whether it did. Those without room come last, for the explanation. */
    boolean launchOnFirst(Predicate<AgentOffer> launch) {
        Fit best = null;
        for (int position = 0; position < offers.size(); position++) {
            var fit = fit(position);
            best = best == null || (!fit.tooSmall() && BEST_FIRST.compare(fit, best) < 0) ? fit : best;
        }
        if (best == null || tryLaunch(offers.get(best.position()), launch)) {
            return best != null;
        }
        int tried = best.position();
        var rest = IntStream.range(0, offers.size())
                .filter(position -> position != tried)
                .mapToObj(this::fit);
        return (best.tooSmall() ? rest : rest.sorted(BEST_FIRST))
                .anyMatch(fit -> tryLaunch(offers.get(fit.position()), launch));
    }

    /**
     * Like {@link #launchOnFirst}, but it compares all offers only once. It notices that another workload's launch has changed an
     * agent's rank only when it is that agent's turn.
     */
    boolean launchOnFirstRanked(Predicate<AgentOffer> launch) {
        var zones = ranked().values();
        while (true) {
            PriorityQueue<Fit> best = null;
            for (var zone : zones) {
                if (!zone.isEmpty() && (best == null || BEST_FIRST.compare(first(zone), first(best)) < 0)) {
                    best = zone;
                }
            }
            if (best == null) {
                return offers.stream().anyMatch(offer -> tryLaunch(offer, launch));
            }
            int position = best.remove().position();
            if (fit(position).score().fits() && tryLaunch(offers.get(position), launch)) {
                best.add(fit(position).withinZone());
                return true;
            }
        }
    }

    private Fit first(PriorityQueue<Fit> zone) {
        return fit(zone.element().position());
    }

    private Map<List<String>, PriorityQueue<Fit>> ranked() {
        if (rankedByZone == null) {
            rankedByZone = new LinkedHashMap<>();
            for (int position = 0; position < offers.size(); position++) {
                var fit = fit(position);
                if (!fit.tooSmall()) {
                    rankedByZone
                            .computeIfAbsent(zone(offers.get(position)), zone -> new PriorityQueue<>(BEST_FIRST))
                            .add(fit.withinZone());
                }
            }
        }
        return rankedByZone;
    }

    private boolean tryLaunch(AgentOffer offer, Predicate<AgentOffer> launch) {
        boolean launched = launch.test(offer);
        if (launched && overAgents) {
            count(offer.agentId(), zone(offer));
        }
        return launched;
    }

    private void count(AgentId agentId, List<String> zone) {
        onAgent.merge(agentId, 1, Integer::sum);
        if (overZones) {
            inZone.merge(zone, 1, Integer::sum);
        }
    }

    private static List<String> zone(AgentOffer offer) {
        return offer.domain().isEmpty()
                ? List.of()
                : zone(name -> offer.attribute(name).orElse(null));
    }

    private static List<String> zone(Function<String, @Nullable String> attributes) {
        var region = attributes.apply(AgentOffer.REGION);
        var zone = attributes.apply(AgentOffer.ZONE);
        return region == null && zone == null
                ? List.of()
                : Stream.concat(Stream.ofNullable(region), Stream.ofNullable(zone))
                        .toList();
    }

    @SuppressWarnings("ReferenceEquality") // An offer returns the same bundle until a task is launched on it.
    private Fit fit(int position) {
        var offer = offers.get(position);
        var free = offer.free(claim);
        var score = scores[position];
        if (score == null || score.of() != free) {
            score = score(offer, free);
            scores[position] = score;
        }
        return new Fit(
                position,
                !score.fits(),
                inZone.isEmpty() ? 0 : inZone.getOrDefault(zone(offer), 0),
                onAgent.isEmpty() ? 0 : onAgent.getOrDefault(offer.agentId(), 0),
                score);
    }

    private Score score(AgentOffer offer, Resources free) {
        var devices = offer.devices();
        if (!free.contains(size) || !devices.fits(size)) {
            return new Score(free, false, 0, false, false, 0, 0);
        }
        var total = offer.total();
        double cpus = Math.max(1, total.thousandths(Resources.CPUS));
        double mem = Math.max(1, total.thousandths(Resources.MEM));
        double freeCpus = free.thousandths(Resources.CPUS) / cpus;
        double freeMem = free.thousandths(Resources.MEM) / mem;
        boolean idle = freeCpus >= 1 && freeMem >= 1;
        if (!devices.pools().isEmpty()) {
            stranding = Objects.requireNonNullElseGet(stranding, estimate);
            double units =
                    devices.pools().keySet().stream().mapToDouble(free::units).sum();
            return new Score(
                    free, true, stranding.increase(free, devices, size), true, idle, 0, units + freeCpus / 1000);
        }
        // An agent that is far from balance runs out of one resource and strands the other.
        double before = freeCpus - freeMem;
        double after = before - size.thousandths(Resources.CPUS) / cpus + size.thousandths(Resources.MEM) / mem;
        long imbalance = Math.round((Math.abs(after) - Math.abs(before)) / PRECISION);
        return new Score(free, true, 0, false, idle, imbalance, Math.max(freeCpus, freeMem));
    }
}
