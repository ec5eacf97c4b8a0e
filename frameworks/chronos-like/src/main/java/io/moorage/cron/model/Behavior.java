package io.moorage.cron.model;

/**
 * The settings of a job that its reader derives from the syntax's defaults.
 *
 * @param retry applies to the tasks of this framework. A job with {@link BatchWork} has one only if it started before an upgrade or
 *     a conversion
 * @param startsLate whether a new interval runs at once if its start has passed by less than its epsilon
 */
public record Behavior(RetryRule retry, boolean startsLate) {
    static final Behavior CHRONOS = new Behavior(RetryRule.CHRONOS, true);
}
