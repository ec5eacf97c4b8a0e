package io.moorage.framework.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.spec.UnreachablePolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The fields {@code timeout}, {@code retries}, {@code backoff} and {@code lostAfter} of a job in the format {@code moorage: 1}.
 *
 * @param retries the attempts after the first
 * @param unreachable has no timeout for {@code lostAfter: never}
 */
public record AttemptFields(
        Optional<Duration> timeout,
        int retries,
        SortedSet<Integer> exitCodes,
        boolean retryTimedOut,
        boolean retryDisrupted,
        Duration backoff,
        UnreachablePolicy unreachable) {
    private static final String NEVER = "never";

    public AttemptFields {
        exitCodes = Collections.unmodifiableSortedSet(new TreeSet<>(exitCodes));
    }

    public static AttemptFields read(Values job) {
        var retries = job.object("retries").orElseThrow();
        var codes = new TreeSet<Integer>();
        retries.json().path("exitCodes").forEach(code -> codes.add(code.intValue()));
        if (!codes.isEmpty() && retries.integer("count") == 0) {
            retries.invalid("exitCodes", "Needs 'count', the number of retries.");
        }
        return new AttemptFields(
                job.optionalDuration("timeout"),
                retries.integer("count"),
                codes,
                retries.flag("timedOut"),
                retries.flag("disrupted"),
                job.duration("backoff"),
                new UnreachablePolicy(job.optionalDuration("lostAfter"), retries.flag("lost")));
    }

    public void write(ObjectNode job) {
        var json = job.put("timeout", timeout.map(Units::text).orElse(NEVER))
                .put("backoff", Units.text(backoff))
                .put("lostAfter", unreachable.timeout().map(Units::text).orElse(NEVER))
                .putObject("retries")
                .put("count", retries)
                .put("timedOut", retryTimedOut)
                .put("lost", unreachable.retry())
                .put("disrupted", retryDisrupted);
        exitCodes.stream()
                .filter(code -> retries > 0)
                .forEach(code -> json.withArrayProperty("exitCodes").add(code));
    }
}
