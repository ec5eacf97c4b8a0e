package io.moorage.link;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskInfo;
import java.util.regex.Pattern;

/**
 * The workload of a task, derived from the conventions by which schedulers name their tasks.
 *
 * @param id such as {@code /shop/web}; for the step of a workflow, {@code WORKFLOW--STEP}
 * @param part the container of a pod or the component of a gang; otherwise empty
 */
public record WorkloadName(String id, String part) {
    /** Stands for the plugin ID of a framework that uses the Mesos API. */
    public static final String EXTERNAL = "mesos";

    private static final int LENGTH_MAX = 256;
    private static final Pattern MEMBER = Pattern.compile("(.+)\\.([^.]+)-\\d+");

    /** Returns the workload of a task of the given plugin. */
    public static WorkloadName of(String plugin, TaskInfo task) {
        return of(plugin, task.taskId().value(), task.name(), !task.group().isEmpty());
    }

    /** Returns the workload of an executor of the given plugin. */
    public static WorkloadName of(String plugin, ExecutorInfo executor) {
        return new WorkloadName(of(plugin, executor.executorId().value(), executor.name(), false).id, "(executor)");
    }

    private static WorkloadName of(String plugin, String id, String fullName, boolean grouped) {
        var name = shortened(fullName);
        return switch (plugin) {
            case "service" -> new WorkloadName(appId(id), grouped ? name : "");
            case "cron", "batch" -> new WorkloadName(name, "");
            case EXTERNAL -> new WorkloadName(withoutSerialNumber(name), "");
            default -> {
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
