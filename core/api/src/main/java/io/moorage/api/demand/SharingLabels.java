package io.moorage.api.demand;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.FrameworkProfile;
import io.moorage.api.TaskInfo;
import java.time.Duration;
import java.util.TreeMap;

/**
 * The labels with which plugins and Mesos frameworks take part in sharing. Each is a framework label, and a task's label of the
 * same name overrides it.
 */
@Experimental
public final class SharingLabels {
    /** If {@code true}, tasks end by themselves, so the master may hold their resources for work that needs them next. */
    public static final String FINITE = "moorage.tasks.finite";

    /**
     * For how many seconds the master holds the resources of a terminated task for its replacement.
     *
     * <p>Name the task with {@code Demand.replacing} in the batch that acknowledges its terminal status.
     */
    public static final String HOLD_SECONDS = "moorage.tasks.hold-seconds";

    /** If {@code true}, the master may ask for tasks to be stopped. Plugins can list such tasks with {@link ElasticTasks} instead. */
    public static final String ELASTIC = "moorage.tasks.elastic";

    /**
     * A task label. Tasks of one framework and role with the same value are lost together, so the master preempts one of them only
     * if nothing cheaper makes room.
     */
    public static final String GANG = "moorage.tasks.gang";

    public static final Duration HOLD_MAX = Duration.ofMinutes(2);

    private SharingLabels() {}

    /** Returns a copy of the framework that has the label. */
    public static FrameworkInfo with(FrameworkInfo framework, String label, String value) {
        var labels = new TreeMap<>(framework.profile().labels());
        labels.put(label, value);
        return framework.with(new FrameworkProfile(framework.profile().checkpoint(), labels));
    }

    public static boolean finite(FrameworkInfo framework, TaskInfo task) {
        return Boolean.parseBoolean(value(framework, task, FINITE));
    }

    /** A task can be elastic only if its framework has the label, because the framework must understand the requests. */
    public static boolean elastic(FrameworkInfo framework, TaskInfo task) {
        return framework.profile().labels().containsKey(ELASTIC)
                && Boolean.parseBoolean(value(framework, task, ELASTIC));
    }

    /** Returns at most {@link #HOLD_MAX}, and zero unless the label is a whole number. */
    public static Duration hold(FrameworkInfo framework, TaskInfo task) {
        var text = value(framework, task, HOLD_SECONDS);
        return text.isEmpty() || text.length() > 18 || !text.chars().allMatch(c -> c >= '0' && c <= '9')
                ? Duration.ZERO
                : Duration.ofSeconds(Math.min(Long.parseLong(text), HOLD_MAX.toSeconds()));
    }

    private static String value(FrameworkInfo framework, TaskInfo task, String label) {
        return task.labels().getOrDefault(label, framework.profile().labels().getOrDefault(label, ""));
    }
}
