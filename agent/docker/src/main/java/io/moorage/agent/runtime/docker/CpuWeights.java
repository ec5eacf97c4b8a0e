package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.isolation.DockerCpuWeight;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Gives a container the cgroup v2 weight of a process task with the same CPUs. Thread-safe.
 *
 * <p>Docker takes only the shares of cgroup v1, and runtimes convert those in different ways, none in proportion. The agent
 * therefore finds the conversion from a running container's weight, and requests the shares that give the right one.
 * Writing the weight itself would need root, and systemd would reset it.
 */
final class CpuWeights {
    private static final long SHARES_MIN = 2;
    private static final long SHARES_MAX = 262_144;

    /** The formulas are those of "CPU controller" in crun(1), which runc shares. */
    enum Conversion {
        /** Cgroup v1, or a runtime that keeps the proportion. */
        NONE,
        /** Runc before 1.3.2, and crun before 1.23. */
        LINEAR,
        QUADRATIC;

        /** Returns what to request, so that a container gets the weight of a process task with these shares. */
        long request(long shares) {
            long weight = DockerCpuWeight.ofProcessTask(shares);
            return switch (this) {
                case NONE -> Math.min(shares, SHARES_MAX);
                case LINEAR -> invert(CpuWeights::linear, weight);
                case QUADRATIC -> invert(CpuWeights::quadratic, weight);
            };
        }
    }

    private volatile Conversion known = Conversion.NONE;

    /** Returns the shares to request for a new container. */
    long request(long shares) {
        return known.request(shares);
    }

    /**
     * Corrects a running container, and returns false if no known conversion gives it the right weight.
     *
     * @param weight reads its weight, if that is visible
     * @param update requests other shares for it
     */
    boolean correct(long shares, Supplier<OptionalLong> weight, LongConsumer update) {
        long wanted = DockerCpuWeight.ofProcessTask(shares);
        if (weight.get().orElse(wanted) == wanted) {
            return true;
        }
        // The last attempt restores the task's own shares.
        for (var conversion : new Conversion[] {Conversion.QUADRATIC, Conversion.LINEAR, Conversion.NONE}) {
            update.accept(conversion.request(shares));
            var now = weight.get();
            if (now.isEmpty()) {
                return true; // It has exited.
            }
            if (now.getAsLong() == wanted) {
                known = conversion;
                return true;
            }
        }
        return false;
    }

    private static long linear(long shares) {
        return 1 + (shares - SHARES_MIN) * 9999 / (SHARES_MAX - SHARES_MIN);
    }

    private static long quadratic(long shares) {
        double log = Math.log((double) shares) / Math.log(2);
        return shares <= SHARES_MIN ? 1 : (long) Math.ceil(Math.pow(10, (log * log + 125 * log) / 612 - 7.0 / 34));
    }

    /** Takes the middle of the shares that give a weight, where a runtime's rounding does not matter. */
    private static long invert(LongUnaryOperator conversion, long weight) {
        long first = firstReaching(conversion, weight);
        return weight == 10_000 ? SHARES_MAX : (first + firstReaching(conversion, weight + 1) - 1) / 2;
    }

    private static long firstReaching(LongUnaryOperator conversion, long weight) {
        long low = SHARES_MIN;
        long high = SHARES_MAX;
        while (low < high) {
            long middle = (low + high) / 2;
            if (conversion.applyAsLong(middle) >= weight) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
