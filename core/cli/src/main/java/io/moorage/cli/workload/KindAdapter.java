package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.definition.Definition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The native format of a kind: definitions without a {@code kind} field, short IDs, and the output that scripts expect
 * for them. An adapter uses the framework's own API, so it also works with a master that serves no kinds. Other kinds
 * need no adapter, and naming a kind bypasses it.
 */
public interface KindAdapter {
    /** A section of {@code moor ps}, with the field that holds its rows in the JSON output. */
    record Listing(String field, List<JsonNode> rows, Table table) {}

    /** Returns the adapters by kind, in listing order. */
    static Map<String, KindAdapter> all(AskingVerb verb, MasterClient master) {
        var adapters = new LinkedHashMap<String, KindAdapter>();
        adapters.put("service", new ServiceAdapter(verb, master));
        adapters.put("cron", new CronAdapter(verb, master));
        adapters.put("batch", new BatchAdapter(verb, master));
        return adapters;
    }

    /** Prepares {@code moor run} for a definition, given the file's definitions of this kind by ID. */
    Submission submission(Definition definition, Submission.Options options, Map<String, Definition> siblings);

    /** Returns the kind's section of {@code moor ps}, if it has one. It is empty if {@code failed} returns. */
    default Optional<Listing> list(Consumer<FailedException> failed) {
        return Optional.empty();
    }

    /**
     * Finds the workloads and tasks with exactly this ID.
     *
     * @param optional whether a caller without access to this kind gets no matches instead of an error
     */
    List<WorkloadCommands> find(String id, boolean optional);

    /** Finds a terminal task that the framework remembers after a master restart. */
    default Optional<PlacedTask> findFinishedTask(String id) {
        return Optional.empty();
    }

    /** Finds the workloads and tasks that the ID abbreviates. Call {@link #find} first. */
    default List<WorkloadCommands> findAbbreviated(String id) {
        return List.of();
    }

    /** Returns a sentence that suggests IDs after {@link #find} had no match. */
    default Optional<String> suggestion() {
        return Optional.empty();
    }

    /** Returns whether {@link WorkloadCommands#explain} replaces the plain placement report. */
    default boolean explains() {
        return false;
    }

    static <T> List<T> orEmpty(Supplier<List<T>> request, Consumer<FailedException> failed) {
        try {
            return request.get();
        } catch (FailedException e) {
            failed.accept(e);
            return List.of();
        }
    }
}
