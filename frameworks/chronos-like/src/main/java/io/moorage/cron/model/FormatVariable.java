package io.moorage.cron.model;

import java.util.stream.Stream;

/** The further variables of a job in the format {@code moorage: 1}. With them, a job works alike with and without a schedule. */
public enum FormatVariable {
    MOORAGE_RUN_TIME,
    MOORAGE_JOB,
    MOORAGE_INDEX,
    MOORAGE_COUNT,
    MOORAGE_TRY,
    MOORAGE_TASK_ID,
    PYTHONUNBUFFERED;

    static boolean exists(String name) {
        return Stream.of(values()).anyMatch(variable -> variable.name().equals(name));
    }
}
