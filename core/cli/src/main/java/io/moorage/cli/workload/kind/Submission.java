package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;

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

    void submit();

    /** Reports the outcome of {@link #submit}, waiting for it unless detached. */
    JsonNode await() throws InterruptedException;

    default JsonNode run() throws InterruptedException {
        submit();
        return await();
    }
}
