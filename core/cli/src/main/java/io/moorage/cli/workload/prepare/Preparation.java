package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.workload.prepare.PreparedTasks;

/**
 * One kind of local input in a task's fields. A task is a definition, or one of its steps, containers or components. One
 * instance serves all definitions of a command, so it can prepare an input that several of them name once.
 */
public interface Preparation {
    /** A valid ID that names no bundle. */
    String PLACEHOLDER = PreparedTasks.PLACEHOLDER;

    /** Returns what a definition must declare to have this input prepared. */
    default Definition.Trait trait() {
        return Definition.Trait.UPLOADS_FILES;
    }

    /** Returns whether the task has such an input. */
    boolean appliesTo(ObjectNode task);

    /** Replaces the input with any valid value, for the dry run that finds the workload's role. */
    void stub(ObjectNode task);

    /** Replaces the input with its reference. For a dry run, it uploads and starts nothing. */
    void prepare(ObjectNode task, Destination destination) throws InterruptedException;

    /** Does the same for a part of an application, whose release runs any job that the input needs. */
    default void preparePart(ObjectNode task, Destination destination) throws InterruptedException {
        prepare(task, destination);
    }

    /** Returns whether it can take minutes, so that a definition should be validated first. */
    default boolean isSlow() {
        return true;
    }
}
