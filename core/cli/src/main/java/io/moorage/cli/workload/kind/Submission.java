package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;

/** The steps of {@code moor run} for one definition. Steps print text and return the result for JSON output. */
public interface Submission {
    /** Fails if the master would reject the definition. Changes nothing. */
    void validate();

    /** Validates the definition and shows what would change. */
    JsonNode preview();

    /** Returns, after {@link #preview}, whether the tasks are too large for every agent. */
    default boolean neverFits() {
        return false;
    }

    /** After a failure that leaves open whether the master has the definition, it can be called again and has no second effect. */
    void submit();

    /** Reports the outcome of {@link #submit}, waiting for it unless detached. */
    JsonNode await() throws InterruptedException;

    /** Submits and waits. {@code repeating} runs a step again if a failover interrupts it. */
    default JsonNode run(Consumer<Runnable> repeating) throws InterruptedException {
        repeating.accept(this::submit);
        return await();
    }
}
