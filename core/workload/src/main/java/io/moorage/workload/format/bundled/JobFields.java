package io.moorage.workload.format.bundled;

import io.moorage.workload.format.Field;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.BuildField;
import io.moorage.workload.spec.NotifyField;
import io.moorage.workload.spec.TaskFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields of jobs and workflows. */
final class JobFields {
    private static final int TASKS_MAX = 200_000;
    private static final int STEPS_MAX = 200;
    private static final int VARIABLES_MAX = 32;
    private static final int PRIORITY_MAX = 1_000_000;

    /** Which tasks a job or step has. */
    private static final List<Field> WORK = List.of(
            TaskFields.COMMAND,
            Field.integer(
                            "array",
                            1,
                            TASKS_MAX,
                            "Runs the command for each index, which it gets in MOORAGE_INDEX: a count, or a range such as 1-100 or 10-100:5.")
                    .or(Field.text("array", 64, ""))
                    .formerly("instances", "count", "completions"),
            Field.text(
                            "matrix",
                            "Runs the command for each combination of these values, which it gets as environment variables.")
                    .list(TASKS_MAX)
                    .map("NAME", VARIABLES_MAX),
            Field.text("tasks", 64 * 1024, "One shell command for each task, instead of 'command'.")
                    .list(10_000),
            Field.flag(
                    "gang", "Whether all tasks start, fail and restart together. They find each other in GANG_PEERS."),
            TaskFields.OUTPUTS);

    /** How the tasks run. Steps inherit these. */
    private static final List<Field> SHARED = Field.merge(
            TaskFields.ALL.stream()
                    .filter(field -> !field.name().equals(TaskFields.COMMAND.name()))
                    .map(JobFields::forGangs)
                    .toList(),
            TaskFields.REVOCABLE,
            TaskFields.REMOTE_REGIONS,
            TaskFields.SPAN_REGIONS,
            Field.integer("concurrency", 1, 5_000, "How many tasks run at once.")
                    .byDefault(1_000)
                    .formerly("parallelism"),
            Field.integer(
                            "priority",
                            -PRIORITY_MAX,
                            PRIORITY_MAX,
                            "Work with a higher value starts before other work of its role.")
                    .byDefault(0)
                    .formerly("highPriority"),
            Field.duration("timeout", 1, "The time limit of each attempt.")
                    .or("never")
                    .byDefault("never")
                    .formerly("timeoutSeconds", "maxCompletionTime", "activeDeadlineSeconds"),
            Field.object(
                            "retries",
                            "How often a failed task runs again.",
                            Field.integer(
                                            "count",
                                            0,
                                            1_000,
                                            "The number of attempts after the first; at most 99 unless a single task has a schedule.")
                                    .byDefault(0)
                                    .formerly("attempts"),
                            Field.integer(
                                            "exitCodes",
                                            1,
                                            255,
                                            "Only these exit codes are retried. If omitted, every failure is.")
                                    .list(255),
                            Field.flag("timedOut", "Whether an attempt that exceeded 'timeout' is retried.")
                                    .byDefault(true),
                            Field.flag(
                                    "lost",
                                    "Whether a task that was given up after 'lostAfter' runs again, at least once. It may still be running on its host."),
                            Field.flag(
                                            "disrupted",
                                            "Whether a task that was stopped for a drain or for other work runs again without using an attempt.")
                                    .byDefault(true))
                    .shortFor("count")
                    .byDefault(Map.of())
                    .formerly("retry", "retryUnreachable", "retryDisrupted", "backoffLimit"),
            Field.duration("backoff", 0, "The time before a retry. It needs a single task or a gang.")
                    .byDefault("0s"),
            Field.duration(
                            "lostAfter",
                            Duration.ZERO,
                            Duration.ofDays(365),
                            "How long a task's host can be unreachable before the task is given up.")
                    .or("never")
                    .byDefault("10m")
                    .formerly("unreachableTimeoutSeconds"),
            Field.text("executor", "The path of a custom Mesos executor, which gets the command as its arguments."),
            Field.flag("torchVariables", "Whether a gang also gets PyTorch's variables, such as MASTER_ADDR and RANK.")
                    .byDefault(true));

    /** The fields of a job or workflow as a whole. */
    private static final List<Field> WHOLE = List.of(
            ScheduleField.FIELD,
            Field.object(
                            "parameters",
                            "Environment variables that each run sets. The definition is then only stored, and 'moor batch dispatch' runs it.",
                            Field.text(
                                    "default",
                                    "The value of a run that gives none. Without it, the parameter is required."))
                    .shortFor("default")
                    .map("NAME", VARIABLES_MAX)
                    .byDefault("", definition -> Optional.empty()),
            Field.duration(
                            "forgetAfter",
                            1,
                            "How long finished work and its results are kept. After that, the same file runs it again.")
                    .or("never")
                    .byDefault("never")
                    .formerly("forgetAfterSeconds", "ttlSecondsAfterFinished"),
            Field.text(
                            "labels",
                            "Notes by name, which have no effect. The pages of scheduled work show 'owner', 'ownerName' and 'description'.")
                    .map("NAME", 100)
                    .formerly("owner", "ownerName", "description"),
            NotifyField.FIELD);

    private static final List<Field> JOB_ONLY = List.of(
            Field.text(
                            "after",
                            Cursor.NAME_LENGTH_MAX,
                            "The IDs of workloads that must succeed or be ready first. A name without a slash also finds one of the same submission in the job's own group. With a schedule, use 'schedule.after'.")
                    .list(100)
                    .formerly("dependencies"),
            Field.integer(
                            "ports",
                            0,
                            32,
                            "How many ports a single task or each member of a gang gets, in PORT0 onwards.")
                    .byDefault(0),
            Field.duration(
                            "lease",
                            1,
                            "Cancels the job after this time without a POST to /moorage/v1/batch/ID/lease, so that it ends with its client.")
                    .formerly("leaseSeconds"),
            Field.flag("reuse", "Whether one process or container runs many indexes in turn, which suits short tasks."),
            Field.integer(
                    "outputsFrom", 0, Integer.MAX_VALUE, "The only index that must have the outputs and saves them."),
            Field.flag(
                    "partialOutputs", "With 'outputsFrom', whether the other indexes save the outputs that they have."),
            BuildField.ONLY,
            Field.rejected("steps", "Only a workflow has steps. Write 'kind: workflow'."));

    private static final List<Field> EDGES = List.of(
            steps("after", "The steps that must all succeed first.").formerly("dependencies", "needs"),
            steps("afterFailure", "The steps of which at least one must fail."),
            steps("afterAlways", "The steps that must finish first, with any result."),
            steps("inputs", "The steps whose outputs are copied into the sandbox.")
                    .byDefault("all that it runs after", step -> Optional.empty()));

    static final FieldTable JOB = new FieldTable("job", all(WORK, SHARED, JOB_ONLY, PortFields.JOB, WHOLE));

    static final FieldTable WORKFLOW = new FieldTable(
            "workflow",
            all(
                    SHARED,
                    List.of(
                            Field.object(
                                            "steps",
                                            "The steps by name. Each is a job, and the workflow's task fields are its defaults.",
                                            all(WORK, EDGES, SHARED))
                                    .map("NAME", STEPS_MAX)
                                    .inheriting(SHARED)
                                    .required(),
                            Field.rejected(
                                    "after",
                                    "A workflow cannot wait for other work. Make that work a step, or use 'schedule.after'.")),
                    WHOLE));

    private JobFields() {}

    private static Field steps(String name, String description) {
        return Field.text(name, Cursor.NAME_LENGTH_MAX, description).list(STEPS_MAX);
    }

    /** MPI, NCCL and Gloo connect to ports that they choose themselves, which a container's own network would hide. */
    private static Field forGangs(Field field) {
        return field.name().equals("network")
                ? field.byDefault(
                        "own with an image, but host for a gang or a process",
                        task -> Optional.of(
                                task.has("image") && !task.path("gang").asBoolean() ? "own" : "host"))
                : field;
    }

    @SafeVarargs
    private static List<Field> all(List<Field>... groups) {
        var fields = new ArrayList<Field>();
        for (var group : groups) {
            fields.addAll(group);
        }
        return fields;
    }
}
