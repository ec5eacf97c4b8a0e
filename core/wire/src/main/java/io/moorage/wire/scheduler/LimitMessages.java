package io.moorage.wire.scheduler;

import io.moorage.api.Resources;
import io.moorage.api.TaskLimits;
import io.moorage.wire.Message;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How far tasks may go beyond their resources: Mesos' {@code limits}, of which {@code Infinity} is one. */
final class LimitMessages {
    private static final Set<String> LIMITED = Set.of(Resources.CPUS, Resources.MEM);
    private static final double THOUSAND = 1_000;
    private static final double BYTES_PER_MIB = 1 << 20;

    private LimitMessages() {}

    /** @throws IllegalArgumentException with a sentence if there can be no such limit */
    static TaskLimits read(Map<String, Message> limits, Resources resources) {
        limits.forEach((name, limit) -> require(name, amount(limit), resources));
        return new TaskLimits(
                Optional.ofNullable(limits.get(Resources.CPUS)).map(limit -> of(limit, THOUSAND)),
                Optional.ofNullable(limits.get(Resources.MEM)).map(limit -> of(limit, BYTES_PER_MIB)));
    }

    private static void require(String name, double limit, Resources resources) {
        if (!LIMITED.contains(name)) {
            throw new IllegalArgumentException(
                    "Task has a limit for '%s'. Limits are only supported for 'cpus' and 'mem'.".formatted(name));
        }
        double requested = resources.flattened().thousandths(name) / THOUSAND;
        if (requested == 0) {
            throw new IllegalArgumentException(
                    "Task has a limit for '%1$s' but does not request any. Add '%1$s' to its resources."
                            .formatted(name));
        }
        if (!(limit >= requested)) { // no number is not enough either
            throw new IllegalArgumentException(
                    "Task has a limit of %s for '%s', which is less than its request of %s. Raise the limit or lower the request."
                            .formatted(limit, name, requested));
        }
    }

    private static double amount(Message limit) {
        return limit.decimal("value").orElseThrow();
    }

    private static long of(Message limit, double unit) {
        double amount = amount(limit) * unit;
        return amount < TaskLimits.UNBOUNDED ? Math.round(amount) : TaskLimits.UNBOUNDED;
    }
}
