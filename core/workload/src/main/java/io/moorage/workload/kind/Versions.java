package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The versions behind {@code moor history}, {@code diff} and {@code rollback}. The library keeps them in a {@link WorkloadHistory}.
 * Only a kind that stores its earlier definitions anyway implements this. The methods are called for existing workloads.
 *
 * @since 0.6
 */
@Experimental
public interface Versions {
    /**
     * One definition that a workload has had.
     *
     * @param name identifies the version; it must not be a number, because clients count back with numbers
     * @param at empty if it is not known
     * @param author the principal who made it, if one is known
     * @param definition in the syntax in which it was written
     * @param outcome {@code healthy} or {@code failed}, if the kind knows
     * @param commit that of the source code, if the kind knows
     */
    record Version(
            String name,
            Optional<Instant> at,
            Optional<String> author,
            ObjectNode definition,
            Optional<String> outcome,
            Optional<String> failure,
            Optional<String> commit) {
        public Version(
                String name,
                Optional<Instant> at,
                Optional<String> author,
                ObjectNode definition,
                Optional<String> outcome,
                Optional<String> failure) {
            this(name, at, author, definition, outcome, failure, Optional.empty());
        }
    }

    /** Returns the versions that the caller may see, the current one first. */
    List<Version> list(Turn turn, String id);

    /** Returns the name of the version to which a rollback returns by default. */
    Optional<String> rollbackTarget(Turn turn, String id);

    /** Returns the error for a rollback that names no version, while {@link #rollbackTarget} is empty. */
    default String whyNoRollbackTarget(Turn turn, String id) {
        return "Cannot roll back '%1$s': it has no earlier configuration that has worked. Correct the definition, or name a version from 'moor history %1$s'."
                .formatted(id);
    }

    /** Makes a listed version the current one, and keeps the number of instances. Returns warnings for the user. */
    List<String> rollBack(Change change, Version version);
}
