package io.moorage.workload.operator;

import io.moorage.api.Stable;
import java.time.Instant;

/**
 * The result of a command in a child's task, or of an action on a child.
 *
 * @param exitCode 0 for success; -1 if it did not start, timed out or has an unknown result
 * @param output a command's standard output, of which the first 512 KiB are kept, or an action's message
 * @param error a command's standard error, or the cause of another failure
 */
@Stable(since = "0.6")
public record Outcome(int exitCode, String output, String error, Instant at) {
    public boolean succeeded() {
        return exitCode == 0;
    }
}
