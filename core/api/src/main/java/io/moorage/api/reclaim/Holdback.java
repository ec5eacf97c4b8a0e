package io.moorage.api.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import java.time.Duration;
import java.util.Objects;

/**
 * Unused resources that an estimator does not reclaim yet. {@code moor explain} shows them to the owner of waiting work.
 *
 * @param amounts the plain amounts by which the estimate will grow if the tasks' use stays as it is
 * @param cause words that complete "held back for", such as {@code the warm-up of new tasks}
 * @param remaining the time until then
 */
@Stable
public record Holdback(Resources amounts, String cause, Duration remaining) {
    public Holdback {
        Objects.requireNonNull(amounts);
        Objects.requireNonNull(cause);
        if (remaining.isNegative() || remaining.toDays() > 366) {
            throw new IllegalArgumentException("A holdback must end within a year; got %s.".formatted(remaining));
        }
    }
}
