package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.spec.Origin;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A kind's support for definitions in the format {@code moorage: 1}. {@link KindRoutes} validates and completes them, skips those that
 * change nothing, and keeps the older syntax from replacing them. The methods run like those of {@link WorkloadKind}.
 */
@Stable
public interface KindFormat {
    /**
     * A validated change.
     *
     * @param definition the complete definition that {@link #describe} will return after the action
     * @param warnings sentences for the user
     */
    record Prepared(ObjectNode definition, Runnable action, List<String> warnings) {
        public Prepared {
            warnings = List.copyOf(warnings);
        }

        public Prepared(ObjectNode definition, Runnable action) {
            this(definition, action, List.of());
        }
    }

    /**
     * A workload as a complete definition in the format.
     *
     * @param converted whether the workload is defined in the older syntax
     * @param lost one message for each setting that the format cannot express, starting with the field's name in single quotes
     */
    record Described(ObjectNode definition, boolean converted, List<String> lost) {
        public Described {
            lost = List.copyOf(lost);
        }

        public Described(ObjectNode definition) {
            this(definition, false, List.of());
        }
    }

    /** Returns a table for each value of {@code kind} that the routes accept. Most kinds have one. */
    List<FieldTable> tables();

    /**
     * Reads a definition that its table has accepted, without changing any state. The result is ignored if this reports an error.
     *
     * @param definition has {@code role} unless that is {@code *}
     */
    Prepared prepare(Change change, Values definition);

    /** Returns when a {@link Prepared#definition} would run next, for a dry run. It is empty for work without a schedule. */
    @Experimental(since = "0.6")
    default List<Instant> nextRuns(Turn turn, ObjectNode definition) {
        return List.of();
    }

    /** Returns a stored workload, or empty if the ID is unknown. */
    Optional<Described> describe(Turn turn, String id);

    /** Returns the origin of a workload that is defined in the format. Override it if {@link #describe} is expensive. */
    @Experimental
    default Optional<Origin> origin(Turn turn, String id) {
        return describe(turn, id).filter(found -> !found.converted()).map(found -> Origin.of(found.definition()));
    }

    /** Returns whether a workload has stopped or given up, so that even its unchanged definition must be applied. */
    default boolean needsRestart(Turn turn, String id) {
        return false;
    }

    /**
     * Returns whether a workload has failed, and the action of {@link #prepare} starts it again if {@link Change#retry} is set. Finite
     * work needs only an action named {@code retry}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default boolean restartsOnRetry(Turn turn, String id) {
        return false;
    }

    /**
     * Stores a definition that only names another owner in {@code source}, and disturbs nothing. By default it returns false, and the action of {@link
     * #prepare} runs instead.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default boolean changeSource(Change change, String source) {
        return false;
    }

    /**
     * Returns the digests to which the current version has resolved its images, by tag. If a change {@link Change#movesImages}, the action
     * of {@link #prepare} runs even for an unchanged definition.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default Map<String, String> images(Turn turn, String id) {
        return Map.of();
    }

    /**
     * Makes the current version use those of {@link Change#images} that it names. It is called after any action, in the same turn.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default void pinImages(Change change) {}

    /** Returns the IDs of the definitions that are stored, but that {@link WorkloadKind#ids} does not list. */
    default Collection<String> unlistedIds() {
        return List.of();
    }

    /**
     * Returns a complete definition without what {@link #prepare} derives from its other fields. The argument must not be modified.
     *
     * @since 0.6
     */
    @Experimental
    default ObjectNode withoutDerived(ObjectNode definition) {
        return definition;
    }

    /**
     * Returns the definition of a workload in the older syntax, for its history. By default, that of its report is used.
     *
     * @since 0.6
     */
    @Experimental
    default Optional<ObjectNode> inOlderSyntax(Turn turn, String id) {
        return Optional.empty();
    }

    /**
     * Copies the settings that a rollback keeps from the current definition to an earlier one. By default, that is {@code instances}.
     *
     * @since 0.6
     */
    @Experimental
    default void keepInRollback(ObjectNode current, ObjectNode earlier) {
        if (earlier.has("instances") && current.has("instances")) {
            earlier.set("instances", current.get("instances"));
        }
    }

    /** Converts a definition in the kind's older syntax, without changing any state. */
    default Described convert(Turn turn, ObjectNode older) {
        throw new RejectedException(422, "This kind of workload cannot convert definitions.");
    }
}
