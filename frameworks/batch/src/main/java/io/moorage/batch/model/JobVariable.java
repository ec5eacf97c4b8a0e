package io.moorage.batch.model;

import java.util.stream.Stream;

/** The variables that every task of a job gets, besides its parameters. The last two are only set in a workflow. */
public enum JobVariable {
    MOORAGE_JOB,
    MOORAGE_INDEX,
    MOORAGE_COUNT,
    MOORAGE_TRY,
    MOORAGE_TASK_ID,
    MOORAGE_WORKFLOW,
    MOORAGE_STEP;

    static boolean exists(String name) {
        return Stream.of(values()).anyMatch(variable -> variable.name().equals(name));
    }
}
