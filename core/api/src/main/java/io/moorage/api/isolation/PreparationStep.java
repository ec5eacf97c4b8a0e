package io.moorage.api.isolation;

import io.moorage.api.ContainerId;
import io.moorage.api.Experimental;
import io.moorage.api.StepField;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.pf4j.ExtensionPoint;

/**
 * An extension that does long work before a task starts, such as a checkout or an installation. It runs only for the tasks that name it in
 * their field {@code prepare}, and those run only on agents that have it. A task's steps run together, after its downloads and before its
 * secrets and isolators.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public interface PreparationStep extends AgentExtension, ExtensionPoint {
    /**
     * One task to prepare.
     *
     * @param values a valid value for each of the step's fields
     * @param directory the absolute path of an empty directory for this step and task. Only the agent can reach it, and deletes it when
     *     the task ends, also after a restart
     * @param progress receives a sentence for {@code moor explain} and the console
     */
    record Task(ContainerConfig config, Map<String, String> values, String directory, Consumer<String> progress) {}

    /**
     * What a step adds to a task.
     *
     * @param variables environment variables; the task's own take precedence
     */
    record Result(Map<String, String> variables, List<Mount> mounts) {
        public static final Result NONE = new Result(Map.of(), List.of());

        public Result {
            variables = Map.copyOf(variables);
            mounts = List.copyOf(mounts);
        }
    }

    /** Returns the fields of the step's entry in definitions. Called once. */
    default List<StepField> fields() {
        return List.of();
    }

    /** Returns how long {@link #prepare} may take. Called once. */
    default Duration timeLimit() {
        return Duration.ofMinutes(10);
    }

    /**
     * Prepares a task. May block until the time limit, and must return when it is interrupted. Any exception fails only this task.
     * If the agent restarts before the task starts, it calls {@link #cleanup} and then this method again.
     *
     * @throws IOException with a cause for the user, as part of a sentence
     */
    Result prepare(Task task) throws IOException, InterruptedException;

    /** Releases anything outside the task's directory. Follows every outcome of {@link #prepare}, and may be repeated. */
    default void cleanup(ContainerId containerId) {}

    /** Releases anything that belongs to other containers. Called once after {@link #open}; an exception fails the plugin. */
    default void recover(List<ContainerConfig> known) {}
}
