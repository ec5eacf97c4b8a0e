package io.moorage.cron.model;

import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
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

    /** Returns the variables that all attempts of a run share. */
    public static SortedMap<String, String> ofJob(JobDefinition job, Instant due) {
        var sizes = job.spec().sizes();
        var variables = new TreeMap<String, String>();
        variables.put(CHRONOS_JOB_NAME.key(), job.name().value());
        variables.put(CHRONOS_JOB_OWNER.key(), job.labels().owner());
        variables.put(CHRONOS_JOB_RUN_TIME.key(), Long.toString(due.toEpochMilli()));
        variables.put(CHRONOS_RESOURCE_CPU.key(), String.valueOf(sizes.cpus()));
        variables.put(CHRONOS_RESOURCE_MEM.key(), String.valueOf(sizes.mem()));
        variables.put(CHRONOS_RESOURCE_DISK.key(), String.valueOf(sizes.disk()));
        return variables;
    }

    /** Returns whether every run has the variable. A template must give a default for another one. */
    static boolean alwaysSet(String name) {
        return Stream.of(values())
                .anyMatch(variable ->
                        variable != MOORAGE_ROOT_RUN_TIME && variable.key().equals(name));
    }
}
