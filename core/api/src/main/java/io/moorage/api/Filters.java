package io.moorage.api;

import java.time.Duration;

/** The time during which a declined agent is not offered again. Zero sets no filter. */
@Stable
public record Filters(Duration refuse) {
    public static final Duration REFUSE_MAX = Duration.ofDays(365);

    /** The Mesos default of five seconds. */
    public static final Filters DEFAULT = new Filters(Duration.ofSeconds(5));

    public static final Filters NONE = new Filters(Duration.ZERO);

    /** Replaces a negative duration with the default and caps the duration at one year, as Mesos does. */
    public Filters {
        if (refuse.isNegative()) {
            refuse = Duration.ofSeconds(5);
        } else if (refuse.compareTo(REFUSE_MAX) > 0) {
            refuse = REFUSE_MAX;
        }
    }
}
