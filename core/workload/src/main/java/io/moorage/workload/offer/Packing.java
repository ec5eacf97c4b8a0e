package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.allocation.AllocationSnapshot;
import io.moorage.api.allocation.Stranding;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.Start;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Whether the {@link OfferRound}s of one scheduler fill the agents in use before empty ones. It remembers the sizes of recent tasks
 * with GPUs or other units, so that it can leave gaps which such tasks fit.
 *
 * <p>Keep one {@code Packing.of(start)}, pass it to each round, and implement {@code Placement.size}.
 */
@Experimental
public final class Packing {
    /** Tries the agents in turn. */
    public static final Packing OFF = new Packing(false);

    /** After this many launches, the earlier ones count half. */
    private static final int LAUNCHES_REMEMBERED = 10_000;

    private static final int SIZES_MAX = 1_000;

    private final boolean enabled;
    private final Map<Resources, Integer> counts = new LinkedHashMap<>();
    private int launches;

    /**
     * An active task of a workload.
     *
     * @param attributes as in {@link AgentOffer#attributes}
     */
    @Experimental
    public record Replica(AgentId agentId, Map<String, String> attributes) {}

    private Packing(boolean enabled) {
        this.enabled = enabled;
    }

    /** Returns the packing for one run of a scheduler. */
    public static Packing of(Start start) {
        return new Packing(true);
    }

    boolean enabled() {
        return enabled;
    }

    static boolean hasUnits(Resources size) {
        return !Resources.BUILT_IN.containsAll(size.byName().keySet());
    }

    void launched(Resources size) {
        if (!hasUnits(size)) {
            return;
        }
        counts.merge(size, 1, Integer::sum);
        if (++launches == LAUNCHES_REMEMBERED || counts.size() > SIZES_MAX) {
            launches = 0;
            counts.replaceAll((same, count) -> count / 2);
            counts.values().removeIf(count -> count == 0);
        }
    }

    /** The waiting task counts once, so that it matters only while few tasks have started. */
    Stranding stranding(Resources waiting) {
        var typical = counts.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> -entry.getValue()))
                .limit(AllocationSnapshot.TYPICAL_MAX)
                .map(entry -> Shape.of(entry.getKey(), entry.getValue()));
        return new Stranding(
                Stream.concat(typical, Stream.of(Shape.of(waiting, 1))).toList());
    }
}
