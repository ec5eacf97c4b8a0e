package io.moorage.pools.fleet;

import io.moorage.api.machine.RentedAgent;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.pools.growth.DemandKey;
import io.moorage.pools.growth.Supply;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The demands that one pool's machines cannot take although their type seems to fit, such as a demand for a port that they lack. */
final class Misfits {
    /** A shortage does not show that the workload or the machine image was corrected, so only another machine can. */
    private static final BackoffPolicy PAUSE = BackoffPolicy.doubling(Duration.ofMinutes(30), Duration.ofHours(16));

    private final Map<DemandKey, Finding> findings = new HashMap<>();

    /** @param seenAt when the last machine that did not take the demand was still there */
    private record Finding(String type, Backlog backlog, int pauses, Instant seenAt) {
        boolean holds(Instant now) {
            return now.isBefore(seenAt.plus(PAUSE.delay(pauses + 1)));
        }
    }

    /** Compares each idle machine with the demands that it was rented for, and returns those for which the pool must not rent. */
    Map<DemandKey, Supply.Misfit> observe(
            List<Rental> machines,
            Function<Rental, MachineWatch> watches,
            Map<DemandKey, Backlog> backlogs,
            Instant now) {
        findings.entrySet().removeIf(each -> each.getValue().backlog().progressed(each.getKey(), backlogs));
        var misfits = new HashMap<DemandKey, Supply.Misfit>();
        for (var rental : machines) {
            var watch = watches.apply(rental);
            if (rental.starting()) {
                watch.unserved.replaceAll((demand, old) -> backlogs.getOrDefault(demand, old));
                continue;
            }
            watch.unserved.entrySet().removeIf(each -> each.getValue().progressed(each.getKey(), backlogs));
            var type = rental.type().orElse("");
            if (watch.hasBeen(RentedAgent.State.ACTIVE, Scaler.LAUNCH_TIME, now)
                    && watch.idleFor(Scaler.LAUNCH_TIME, now)) {
                watch.unserved.forEach((demand, backlog) -> findings.merge(
                        demand,
                        new Finding(type, backlog, 0, now),
                        (old, first) -> new Finding(type, backlog, old.pauses() + (old.holds(now) ? 0 : 1), now)));
            } else if (watch.is(RentedAgent.State.ACTIVE) && watch.idleFor(Duration.ZERO, now)) {
                watch.unserved.keySet().forEach(demand -> misfits.put(demand, new Supply.Misfit(type, false)));
            }
        }
        findings.forEach((demand, finding) -> {
            if (finding.holds(now)) {
                misfits.put(demand, new Supply.Misfit(finding.type(), true));
            }
        });
        return misfits;
    }
}
