package io.moorage.spark;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import org.apache.spark.SparkConf;

/**
 * The lease that keeps two drivers of a role from running at once. It is an empty named volume with automatic recovery.
 *
 * <p>Only the agent that holds the volume runs its tasks, and kills them before the master gives the volume to another.
 * Tasks on that agent may share a volume, so a lock on its directory excludes them from each other.
 *
 * @param seconds how long the driver runs without contact with a master
 */
record DriverLease(String name, long seconds) {
    static final String NAME = "spark.moorage.driver.lease";
    static final String TIMEOUT = "spark.moorage.driver.leaseTimeout";

    /** The driver's JVM inherits the descriptor, and so holds the lock until it exits. */
    static final String LOCK = """
            if ! command -v flock >/dev/null; then
              echo "Cannot take the driver's lease: flock is missing. Install util-linux on this agent." >&2
              exit 1
            fi
            exec 9<.lease
            if ! flock -n 9; then
              echo "Waiting for another driver with the same lease to exit." >&2
              flock 9 || exit
            fi
            """;

    /** Keeps a lease from replacing the settings of a volume with data. */
    private static final String VOLUME_PREFIX = "spark-lease-";

    private static final long SECONDS_MIN = 10;
    private static final long SECONDS_MAX = 86_400;

    DriverLease {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}") || name.matches("(?i)true|false")) {
            throw new IllegalArgumentException(
                    "'%s' must be a name, such as 'orders', of up to 64 letters, digits, '_', '.' and '-'; got '%s'."
                            .formatted(NAME, name));
        }
        if (seconds < SECONDS_MIN || seconds > SECONDS_MAX) {
            throw new IllegalArgumentException(
                    "'%s' must be between 10s and 1d; got %d s.".formatted(TIMEOUT, seconds));
        }
    }

    static Optional<DriverLease> of(SparkConf conf) {
        if (!conf.contains(NAME)) {
            if (conf.contains(TIMEOUT)) {
                throw new IllegalArgumentException("'%s' needs a name in '%s'.".formatted(TIMEOUT, NAME));
            }
            return Optional.empty();
        }
        return Optional.of(new DriverLease(conf.get(NAME), conf.getTimeAsSeconds(TIMEOUT, "2m")));
    }

    /** Adds the volume to a job in the format {@code moorage: 1}. */
    void addTo(ObjectNode job) {
        job.withObjectProperty("volumes")
                .putObject(".lease")
                .put("name", VOLUME_PREFIX + name)
                .put("size", "1MiB")
                .put("snapshots", "off")
                .putObject("recover")
                .put("after", seconds + "s")
                .put("empty", true);
    }
}
