package io.moorage.master.mesos.operator;

import io.moorage.api.TaskState;
import io.moorage.master.history.Counts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The metrics of one framework, by Mesos' names: below its name and id. */
final class FrameworkMetrics {
    private static final Set<TaskState> ACTIVE = EnumSet.of(
            TaskState.TASK_STAGING,
            TaskState.TASK_STARTING,
            TaskState.TASK_RUNNING,
            TaskState.TASK_KILLING,
            TaskState.TASK_UNREACHABLE,
            TaskState.TASK_UNKNOWN);

    private FrameworkMetrics() {}

    static Map<String, Double> of(Cluster.Framework framework) {
        var info = framework.decided().info();
        var prefix = "master/frameworks/%s/%s/".formatted(step(info.name()), framework.id());
        var metrics = new TreeMap<String, Double>();
        metrics.put(prefix + "subscribed", framework.connected() ? 1.0 : 0.0);
        Counts.OF_FRAMEWORK.forEach(name -> metrics.put(prefix + name, 0.0));
        ACTIVE.forEach(state -> metrics.put(prefix + active(state), 0.0));
        framework.past().tally().forEach((name, count) -> metrics.put(prefix + name, (double) count));
        framework.present().stream()
                .filter(task -> ACTIVE.contains(task.state()))
                .forEach(task -> metrics.merge(prefix + active(task.state()), 1.0, Double::sum));
        metrics.merge(
                prefix + active(TaskState.TASK_UNREACHABLE),
                (double) framework.unreachable().stream()
                        .filter(task -> !task.state().terminal())
                        .count(),
                Double::sum);
        framework
                .live()
                .ifPresent(live -> info.roles()
                        .forEach(role -> metrics.put(
                                prefix + "roles/%s/suppressed".formatted(role.value()),
                                live.suppressed().contains(role) ? 1.0 : 0.0)));
        return metrics;
    }

    /** Collectors take a metric's name apart at its slashes. */
    static String step(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String active(TaskState state) {
        return "tasks/active/" + state.name().toLowerCase(Locale.ROOT);
    }
}
