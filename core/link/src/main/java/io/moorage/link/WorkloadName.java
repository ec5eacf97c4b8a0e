package io.moorage.link;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskInfo;
import java.util.regex.Pattern;

/**
 * The workload of a task, derived from the naming that its scheduler has declared.
 *
 * @param id such as {@code /shop/web}; for the step of a workflow, {@code WORKFLOW--STEP}
 * @param part the container of a pod or the component of a gang; otherwise empty
 */
public record WorkloadName(String id, String part) {
    private static final int LENGTH_MAX = 256;
    private static final Pattern MEMBER = Pattern.compile("(.+)\\.([^.]+)-\\d+");

    /** Returns the workload of a task. */
    public static WorkloadName of(PluginTraits scheduler, TaskInfo task) {
        return of(scheduler, task.taskId().value(), task.name(), !task.group().isEmpty());
    }

    /** Returns the workload of an executor. */
    public static WorkloadName of(PluginTraits scheduler, ExecutorInfo executor) {
        return new WorkloadName(of(scheduler, executor.executorId().value(), executor.name(), false).id, "(executor)");
    }

    /** Returns the ID that a task's workload was submitted with, which for a step is that of its workflow. */
    public static String submitted(PluginTraits scheduler, TaskInfo task) {
        if (scheduler.naming() != PluginTraits.Naming.STEPS) {
            return of(scheduler, task).id;
        }
        // The master drops the environment of an ended task, which leaves only its name.
        var environment = task.command().environment();
        int separator = task.name().lastIndexOf("--");
        return environment.isEmpty() && separator > 0
                ? task.name().substring(0, separator)
                : environment.getOrDefault("MOORAGE_WORKFLOW", task.name());
    }

    private static WorkloadName of(PluginTraits scheduler, String id, String fullName, boolean grouped) {
        var name = shortened(fullName);
        return switch (scheduler.naming()) {
            case INSTANCES -> new WorkloadName(appId(id), grouped ? name : "");
            case NAMES, STEPS -> new WorkloadName(name, "");
            case NUMBERED -> new WorkloadName(withoutSerialNumber(name), "");
            case MEMBERS -> {
                var member = name.contains(".") ? MEMBER.matcher(name) : null;
                yield member != null && member.matches()
                        ? new WorkloadName(member.group(1), member.group(2))
                        : new WorkloadName(name, "");
            }
        };
    }

    /** Cuts a name that a framework chose to 256 characters. */
    public static String shortened(String name) {
        return name.length() <= LENGTH_MAX ? name : name.substring(0, LENGTH_MAX);
    }

    /** The ID is {@code PATH.instance-UUID}, followed for a task by {@code .CONTAINER.NUMBER}. */
    private static String appId(String id) {
        int lastDot = id.lastIndexOf('.');
        int end = id.startsWith(".instance-", lastDot)
                ? lastDot
                : id.lastIndexOf(".instance-", id.lastIndexOf('.', lastDot - 1) - 1);
        return "/" + (end < 0 ? id : id.substring(0, end)).replace('_', '/');
    }

    /** Spark and many others name their tasks {@code NAME 17}. */
    private static String withoutSerialNumber(String name) {
        int space = name.lastIndexOf(' ');
        return space > 0 && name.chars().skip(space + 1L).allMatch(Character::isDigit)
                ? name.substring(0, space)
                : name;
    }
}
