package io.moorage.engine.notice;

import io.moorage.api.TaskKey;
import java.util.Locale;

/**
 * The object that a change or problem concerns.
 *
 * @param scope the kind of a workload or the framework ID of a task; otherwise empty
 */
public record Subject(Type type, String id, String scope) {
    public static final Subject CLUSTER = new Subject(Type.CLUSTER, "");

    /** The kinds of objects. */
    public enum Type {
        CLUSTER,
        MASTER,
        AGENT,
        FRAMEWORK,
        PLUGIN,
        ROLE,
        SECRET,
        TOKEN,
        WORKLOAD,
        TASK,
        /** A named volume, whose ID is its role, a slash and its name. */
        VOLUME;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Subject(Type type, String id) {
        this(type, id, "");
    }

    public static Subject of(TaskKey task) {
        return new Subject(Type.TASK, task.taskId().value(), task.frameworkId().value());
    }
}
