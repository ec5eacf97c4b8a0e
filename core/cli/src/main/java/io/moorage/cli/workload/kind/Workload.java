package io.moorage.cli.workload.kind;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import java.util.List;
import java.util.Optional;

/**
 * The target of a workload command: a workload of any kind, or one task. {@link WorkloadReport} serves every kind.
 * A command that does not apply fails with {@link #unsupported}.
 */
public interface Workload {
    /** Following a task takes a connection and a thread. */
    int LOG_TASKS_MAX = 50;

    String TOO_MANY_TASKS = "It has more than %d tasks; specify one of them.".formatted(LOG_TASKS_MAX);

    String kind();

    /** Returns the ID of the plugin that runs it, under which the task history lists it. */
    default String plugin() {
        return kind();
    }

    String id();

    /** Returns the type and ID, for a list of ambiguous matches. */
    String label();

    /** Returns the sandboxes whose output {@code moor logs} prints. */
    List<Sandbox> sandboxes();

    /** Returns whether several logs are in one task's sandbox, so that only {@link #sandboxes} can list them. */
    default boolean sharesSandboxes() {
        return false;
    }

    /** Returns whether its tasks are meant to keep running, and are replaced by versions. */
    default boolean replacesTasks() {
        return false;
    }

    /** Returns {@code KIND:ID} of each workload that it owns. */
    default List<String> children() {
        return List.of();
    }

    /** Returns false for a workload that is known only from the task history. */
    default boolean exists() {
        return true;
    }

    /** Returns the sandboxes of which {@code moor files} shows the first. */
    default List<Sandbox> sandboxesToBrowse() {
        return sandboxes();
    }

    /** Returns the tasks in which {@code moor exec} can run. */
    List<Sandbox> running();

    /** Kills its tasks, or returns false to leave that to the kind's action. */
    default boolean kill(Verb verb) {
        return false;
    }

    /** Has a plugin replace this task, and returns false if it is not the task of a plugin's workload. */
    default boolean replace(Verb verb, boolean force) {
        return false;
    }

    /** Removes the workload. With {@code force}, its kind does not wait for what would delay that. */
    default void remove(Verb verb, boolean purge, boolean detach, boolean force) throws InterruptedException {
        throw unsupported("rm");
    }

    default void scale(Verb verb, Optional<String> component, int count, ChangeOptions options)
            throws InterruptedException {
        throw unsupported("scale");
    }

    default FailedException unsupported(String command) {
        return FailedException.refused(
                cannot(command),
                "The kind '%s' does not support 'moor %s'.".formatted(kind(), command),
                alternative(command));
    }

    /** Returns what to use instead of a command that does not apply. */
    default String alternative(String command) {
        return "Change it with 'moor run FILE', or remove it with 'moor rm %s:%s'.".formatted(kind(), id());
    }

    /** Returns the first sentence of a command's error. */
    default String cannot(String command) {
        var action = switch (command) {
            case "rm" -> "remove";
            case "history" -> "show the history of";
            case "diff" -> "compare versions of";
            case "rollback" -> "roll back";
            default -> command;
        };
        return "Cannot %s '%s'.".formatted(action, id());
    }
}
