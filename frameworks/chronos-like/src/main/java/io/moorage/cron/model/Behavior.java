package io.moorage.cron.model;

/**
 * The settings of a job that its reader derives from the syntax's defaults.
 *
 * @param jobVariables whether a task also gets each {@link FormatVariable}
 * @param pinsImages whether the job keeps the images of its first successful run
 * @param startsLate whether a new interval runs at once if its start has passed by less than its epsilon
 */
public record Behavior(RetryRule retry, Start start, boolean jobVariables, boolean pinsImages, boolean startsLate) {
    static final Behavior CHRONOS = new Behavior(RetryRule.CHRONOS, Start.DOWNLOADS_URL, false, false, true);

    /** How a shell command is started. */
    public enum Start {
        /** See {@link UrlCommand}. */
        DOWNLOADS_URL,

        /** It runs in the sandbox, also in an image that has another working directory. */
        ENTERS_SANDBOX
    }

    /** Returns the behavior that the format {@code moorage: 1} documents. */
    static Behavior standard(RetryRule retry) {
        return new Behavior(retry, Start.ENTERS_SANDBOX, true, true, false);
    }
}
