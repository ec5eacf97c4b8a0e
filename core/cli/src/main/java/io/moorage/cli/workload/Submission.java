package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;

/** The steps of {@code moor run} for one definition. Steps print text and return the result for JSON output. */
interface Submission {
    /** The command line flags that apply to every definition in a file. */
    record Options(boolean detach, boolean force, boolean replace, Duration timeout, Duration watch) {}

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
