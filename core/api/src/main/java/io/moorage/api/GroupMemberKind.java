package io.moorage.api;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a member of a task group starts and stops, as its {@link #LABEL} specifies. The agent enforces this for the
 * groups of a built-in executor. On any other task the label has no meaning.
 *
 * <p>If an init task fails, the tasks that waited get TASK_FAILED. A sidecar that the agent stops gets TASK_KILLED.
 */
@Experimental
public enum GroupMemberKind {
    /** Runs to success before the other kinds start. Several run one at a time, in the order of the group. */
    INIT,
    /** The default. A group needs at least one. */
    MAIN,
    /** Starts with the main members, and is stopped after the last of them has terminated. */
    SIDECAR;

    /** The task label whose value is a {@link #labelValue}. */
    public static final String LABEL = "moorage.group.kind";

    /**
     * The task label that, with the value {@code true}, makes a {@link #SIDECAR} start first. The other members, including init
     * tasks, wait until its process has started.
     */
    public static final String FIRST_LABEL = "moorage.group.first";

    /** Returns the kind of a task that has been launched. */
    public static GroupMemberKind of(TaskInfo task) {
        boolean member = !task.group().isEmpty()
                && task.executor().filter(executor -> !executor.custom()).isPresent();
        return member ? labelled(task).orElse(MAIN) : MAIN;
    }

    /** Returns the kind that a task's labels specify; empty if the value is invalid. */
    public static Optional<GroupMemberKind> labelled(TaskInfo task) {
        var value = task.labels().get(LABEL);
        return value == null
                ? Optional.of(MAIN)
                : Stream.of(values())
                        .filter(kind -> kind.labelValue().equals(value))
                        .findFirst();
    }

    /** Returns the name in lower case. */
    public String labelValue() {
        return name().toLowerCase(Locale.ROOT);
    }
}
