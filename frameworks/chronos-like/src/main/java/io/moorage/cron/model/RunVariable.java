package io.moorage.cron.model;

import java.util.stream.Stream;

/** The variables that the task of a run gets. */
public enum RunVariable {
    LOWER_CASE_TASK_ID,
    MESOS_TASK_ID,
    CHRONOS_JOB_NAME,
    CHRONOS_JOB_OWNER,
    CHRONOS_JOB_RUN_TIME,
    CHRONOS_JOB_RUN_ATTEMPT,
    CHRONOS_RESOURCE_CPU,
    CHRONOS_RESOURCE_MEM,
    CHRONOS_RESOURCE_DISK,
    MOORAGE_ROOT_RUN_TIME;

    public String key() {
        return this == LOWER_CASE_TASK_ID ? "mesos_task_id" : name();
    }

    /** Returns whether every run has the variable. A template must give a default for another one. */
    static boolean alwaysSet(String name) {
        return Stream.of(values())
                .anyMatch(variable ->
                        variable != MOORAGE_ROOT_RUN_TIME && variable.key().equals(name));
    }
}
