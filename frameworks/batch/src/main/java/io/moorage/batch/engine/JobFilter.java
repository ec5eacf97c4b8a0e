package io.moorage.batch.engine;

import io.moorage.api.Resources;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.spec.TaskSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A cheap test that spares most arrays of a long queue a comparison with every offer. It serves the offers of one event, and rejects
 * only tasks that fit none of them.
 */
final class JobFilter {
    private final List<AgentOffer> offers;
    private final Set<RoleClaim> failedClaims = new HashSet<>();
    private final Set<List<?>> failed = new HashSet<>();
    private final Map<RoleClaim, Largest> largest = new HashMap<>();

    /** The most that any one offer has left of each resource, in thousandths. */
    private record Largest(long cpus, long mem, long disk, long gpus) {}

    JobFilter(List<AgentOffer> offers) {
        this.offers = offers;
    }

    /** The first failure of each claim is left to the caller, because it decides how long the offers are declined for. */
    boolean mayFit(TaskClass tasks) {
        var spec = tasks.spec();
        if (!failedClaims.contains(spec.claim())) {
            return true;
        }
        var most = largest.computeIfAbsent(spec.claim(), this::measure);
        var sizes = spec.sizes();
        return (long) (sizes.cpus() * 1000) <= most.cpus()
                && (long) (sizes.mem() * 1000) <= most.mem()
                && (long) (sizes.disk() * 1000) <= most.disk()
                && sizes.gpuAmount().thousandths() <= most.gpus()
                && !failed.contains(requirements(spec));
    }

    /** Records that the tasks fit no offer. */
    void failed(TaskClass tasks) {
        var spec = tasks.spec();
        failedClaims.add(spec.claim());
        if (!spec.dependsOnPeers()) {
            failed.add(requirements(spec));
        }
    }

    /** Records that the offers have shrunk. */
    void launched() {
        largest.clear();
    }

    /** Returns all that {@link TaskPlacement#matcher} reads of a specification. */
    private static List<?> requirements(TaskSpec spec) {
        return List.of(
                spec.sizes(),
                spec.claim(),
                spec.constraints(),
                spec.machines(),
                spec.mounts(),
                spec.image().isPresent());
    }

    private Largest measure(RoleClaim claim) {
        return new Largest(
                most(claim, Resources.CPUS),
                most(claim, Resources.MEM),
                most(claim, Resources.DISK),
                most(claim, Resources.GPUS));
    }

    private long most(RoleClaim claim, String name) {
        return offers.stream()
                .filter(offer -> offer.role().equals(claim.role()))
                .mapToLong(offer -> offer.free(claim).thousandths(name))
                .max()
                .orElse(0);
    }
}
