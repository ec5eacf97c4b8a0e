package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.workload.kind.Versions;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What an {@link Operator} can decide about requests and reports. The methods are pure, and may throw {@link io.moorage.workload.kind.RejectedException}. */
@Experimental(since = "0.6")
public interface OperatorHooks {
    /** The behavior of a kind that overrides nothing. */
    OperatorHooks NONE = new OperatorHooks() {};

    /** The versions of a kind that keeps its own. Such a kind also declares the action {@code rollback}, with the parameter {@code to}. */
    @Experimental(since = "0.6")
    interface OwnVersions {
        /** Returns the versions, the newest first. */
        List<Versions.Version> list(StoredWorkload workload);

        /** Returns the name of the version to which a rollback returns by default. */
        Optional<String> rollbackTarget(StoredWorkload workload);
    }

    /**
     * A change that has ended, such as a release.
     *
     * @param event completes a sentence about the workload
     * @param failure its cause, if it has failed
     */
    @Experimental(since = "0.6")
    record Result(Instant at, String event, Optional<String> failure, Optional<TaskId> failedTask) {}

    /** Returns the role of a submitted workload, which the submitter must own. */
    default Role role(String id, Role requested, JsonNode definition) {
        return requested;
    }

    /**
     * Returns a definition of this kind that an action submits with its caller's rights, such as an earlier one for a rollback. The
     * action then ends at once, and its output has the {@code id} and the number of the {@code submission}. The arguments include {@code force}.
     */
    default Optional<ObjectNode> submissionOf(String action, JsonNode arguments, StoredWorkload workload) {
        return Optional.empty();
    }

    default Optional<OwnVersions> versions() {
        return Optional.empty();
    }

    /** Adds to the report on a workload, which already has its state and its children. */
    default void addToReport(StoredWorkload workload, Workload report) {}

    /** Adds the lines that only {@code moor describe} and {@code rm} need. */
    default void addDetails(StoredWorkload workload, Workload report) {}

    /** Adds the {@link Workload#column columns} of {@code moor ps}. */
    default void addColumns(StoredWorkload workload, Workload report) {}

    /** Returns the latest results, the newest first. They are listed as events. A new one goes to {@code notify}, or else a failure to the cluster's alerts. */
    default List<Result> results(StoredWorkload workload) {
        return List.of();
    }

    /**
     * Returns the kind's list in the console.
     *
     * @param visible returns the caller's workloads
     */
    default Optional<KindPage> kindPage(Supplier<List<StoredWorkload>> visible) {
        return Optional.empty();
    }

    /** Returns a workload's page in the console. */
    default Optional<Page> page(StoredWorkload workload) {
        return Optional.empty();
    }
}
