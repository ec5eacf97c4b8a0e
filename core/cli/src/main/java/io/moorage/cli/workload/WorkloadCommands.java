package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.workload.service.App;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The commands for one workload or task. {@link KindCommands} serves every kind, and each {@link KindAdapter} has its own
 * implementation. A command that does not apply fails with an explanation.
 */
public interface WorkloadCommands {
    /** Following a task takes a connection and a thread. */
    int LOG_TASKS_MAX = 50;

    int ERROR_LINES_MAX = 10;

    static WorkloadCommands find(AskingVerb verb, String id) {
        return new WorkloadLookup(verb, verb.master()).find(id);
    }

    String id();

    /** Returns the type and ID, for error messages. */
    String label();

    void describe();

    /** Returns the sandboxes whose output {@code moor logs} prints. */
    List<Sandbox> sandboxes();

    /** Returns the task in which {@code moor exec} runs. The function makes the error from its cause. */
    Sandbox execTarget(Function<String, FailedException> noTask);

    void kill();

    default void remove(boolean purge) {
        throw unsupported("rm");
    }

    /** Waits until a removed workload has stopped, if its kind reports that. */
    default void awaitRemoval() throws InterruptedException {}

    default void scale(Optional<String> component, int count, ChangeOptions options) throws InterruptedException {
        throw unsupported("scale");
    }

    default void explain(PlacementPrinter printer) {
        throw unsupported("explain");
    }

    /** Returns the app, for a command that applies only to apps. */
    default App app(String command) {
        throw unsupported(command);
    }

    default FailedException unsupported(String command) {
        return FailedException.refused(
                "Cannot %s '%s'.".formatted(command, id()),
                "Expected an app, but found %s.".formatted(label()),
                alternative());
    }

    /** Returns the advice for a command that does not apply. */
    default String alternative() {
        return "List the apps with 'moor ps'.";
    }
}
