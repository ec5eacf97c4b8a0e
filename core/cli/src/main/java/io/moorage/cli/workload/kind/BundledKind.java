package io.moorage.cli.workload.kind;

import io.moorage.cli.client.FailedException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * A kind with a format of its own: definitions without a {@code kind} field, and the output that scripts expect for a
 * plain ID. It uses its framework's own API, so it also works with a master that serves no kinds.
 */
public interface BundledKind {
    String name();

    /** Returns the ID in {@code KIND:ID}, or the whole text if it lacks this kind's prefix. */
    default String withoutPrefix(String text) {
        var prefix = name() + ":";
        return text.startsWith(prefix) && !text.equals(prefix) ? text.substring(prefix.length()) : text;
    }

    /** Returns the kind's section of {@code moor ps}. It has no rows if {@code failed} returns. */
    Listing list(Instant now, Consumer<FailedException> failed);

    /** Finds the workloads and tasks that have this ID, or that it abbreviates. */
    List<? extends Workload> search(String id);

    Submission submission(RunRequest request);

    /** Returns how {@code moor run} follows a workload that is defined in the format {@code moorage: 1}. */
    NativeRun.Outcome outcome(RunRequest request);

    /** Returns the kind's additions to the run of a definition that has a {@code kind} field. */
    default RunHooks runHooks() {
        return RunHooks.NONE;
    }
}
