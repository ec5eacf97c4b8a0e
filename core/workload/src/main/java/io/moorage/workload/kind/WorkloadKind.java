package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.TaskId;
import io.moorage.api.WorkloadIds;
import io.moorage.api.scheduler.Response;
import io.moorage.api.volume.DataLoss;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.notify.Notifier;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The operations behind {@code moor run}, {@code ps}, {@code describe}, {@code logs}, {@code scale}, {@code explain},
 * {@code rm} and the actions for one kind of workload. {@link KindRoutes} handles HTTP, unknown IDs, dry runs and the caller's role.
 * Methods run in the scheduler's turn, must not block and may throw {@link RejectedException}.
 *
 * <p>Name tasks {@code ID} or {@code ID.COMPONENT-N}, so that the task list finds their workload. To serve several
 * kinds, implement this interface for each and call {@code KindRoutes.answer}.
 */
@Stable
public interface WorkloadKind {
    /** Returns the IDs of all workloads, in the order in which they are listed. */
    Collection<String> ids();

    /** Reports on a workload, or returns empty if the ID is unknown. */
    Optional<Workload> find(Turn turn, String id);

    /** Reports on a workload for a list, which shows no tasks, hints or definition. Override it if those are expensive. */
    default Optional<Workload> summary(Turn turn, String id) {
        return find(turn, id);
    }

    /**
     * Reports on a workload for {@code moor ps}. Override it to add {@link Workload#column columns} or a status to the {@link #summary}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default Optional<Workload> listed(Turn turn, String id) {
        return summary(turn, id);
    }

    /** Returns the row that the web UI lists. Override it to add a more precise status, columns or events. */
    @Experimental
    default Optional<ListEntry> listEntry(Turn turn, String id) {
        return summary(turn, id).map(workload -> workload.toListEntry(turn.now()));
    }

    /**
     * Reads a definition that lacks the line {@code moorage: 1}, without changing any state, and returns the action that creates
     * or updates the workload. The action is skipped in a dry run, if the cursor has errors, or if the definition has a field that
     * was not read. By default, such definitions are rejected, so a new kind implements only {@link #format}.
     *
     * @param definition the definition, with {@code role} filled in unless it is {@code *}; {@code kind}, {@code id} and {@code role} are already read
     */
    default Runnable prepare(Change change, Cursor definition) {
        throw new RejectedException(
                422,
                "Cannot read the definition of '%s': its kind accepts only the current format. Add the line 'moorage: 1'."
                        .formatted(change.id()));
    }

    /**
     * Returns the role in which a valid definition would run. A dry run reports it, so that a client uploads bundles to that role.
     */
    default Role roleOf(Change change, Cursor definition) {
        return change.role();
    }

    /** Returns the largest count that {@link #scale} accepts, so that an error states the same limit as a definition's. */
    @Experimental(since = "0.6")
    default int countMax() {
        return KindRoutes.COUNT_MAX;
    }

    /** Resizes an existing {@link Workload#scalableComponent}. The count is at most {@link KindRoutes#COUNT_MAX}. */
    default void scale(Change change, String component, int count) {
        throw new RejectedException(422, "This kind of workload cannot be scaled.");
    }

    /**
     * Stops a task of an existing workload, and starts another in its place. With {@link Change#force}, it gets no time to finish its work.
     */
    default void replace(Change change, TaskId task) {
        find(change.turn(), change.id())
                .flatMap(Workload::replacement)
                .orElseThrow(() -> new RejectedException(422, "This kind of workload cannot replace one task."))
                .accept(change, task);
    }

    /**
     * Returns the kind's actions, including {@link Action#restart}, {@link Action#kill}, {@link Action#pause} and {@link Action#resume}.
     * A kind whose reports come from a {@link io.moorage.workload.supervisor.GangSupervisor} has these four without declaring them.
     *
     * @since 0.6
     */
    default List<Action> actions() {
        return List.of();
    }

    /**
     * Returns the store of the runs of actions, and of versions if the kind has a {@link #format}.
     *
     * @since 0.6
     */
    @Experimental
    default Optional<WorkloadHistory> workloadHistory() {
        return Optional.empty();
    }

    /**
     * Returns the versions that the kind stores itself. The library then keeps none.
     *
     * @since 0.6
     */
    @Experimental
    default Optional<Versions> versions() {
        return Optional.empty();
    }

    /** Stops an existing workload. It may stay visible as STOPPING until its tasks are terminal. */
    void remove(Change change);

    /**
     * Returns the data that {@link #remove} gives up with {@link Change#purge}. {@link KindRoutes} refuses a purge that does not name all of it.
     *
     * @since 0.6
     */
    @Experimental
    default List<DataLoss> purgeLosses(Change change) {
        return List.of();
    }

    /**
     * Returns the notifier with which the kind supports the field {@code notify}. {@link KindRoutes} then reads, checks and
     * stores that field.
     */
    @Experimental
    default Optional<Notifier> workloadNotifier() {
        return Optional.empty();
    }

    /**
     * Returns whether {@code notify} is a part of the definitions that the kind stores. The kind then reads and checks that field, and passes it to
     * its {@link #workloadNotifier}.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default boolean storesNotifyField() {
        return false;
    }

    /**
     * Returns the kind's list in the console. By default, it has the kind's name and the common columns.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default Optional<KindPage> kindPage(Turn turn) {
        return Optional.empty();
    }

    /**
     * Returns the console's page of an existing workload or unlisted definition. By default, the console shows its report.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    default Optional<Page> page(Turn turn, String id) {
        return Optional.empty();
    }

    /** Reads and validates the ID of a definition. By default, it is a DNS label in the field {@code id}. */
    default String readId(Cursor definition) {
        var id = definition.requiredText("id", 63);
        if (!id.isBlank() && !WorkloadIds.isName(id)) {
            definition.invalidAt("id", "Must consist of lower-case letters, digits and inner hyphens.");
        }
        return id;
    }

    /**
     * Reads an ID that may be a path such as {@code shop/web}, for an override of {@link #readId}. Task IDs cannot have its slashes.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    static String readPathId(Cursor definition, int lengthMax) {
        var id = definition.requiredText("id", lengthMax);
        if (!id.isBlank()) {
            WorkloadIds.problem(id, lengthMax).ifPresent(message -> definition.invalidAt("id", "%s", message));
        }
        return id;
    }

    /** Returns the kind's support for the format {@code moorage: 1}. */
    default Optional<KindFormat> format() {
        return Optional.empty();
    }

    /** Returns the kind whose definitions create this kind's workloads in the format {@code moorage: 1}, if that is another one. */
    @Experimental(since = "0.6")
    default Optional<String> definedAs() {
        return Optional.empty();
    }

    /** Adds the lines that only {@code moor describe}, {@code rm} and the end of {@code moor run} need to a report of {@link #find}. */
    @Experimental(since = "0.6")
    default void addDetails(Turn turn, String id, Workload report) {}

    /** Returns the progress of an existing workload whose tasks are replaced by versions. The CLI follows it after each change. */
    @Experimental(since = "0.6")
    default Optional<Rollout> rollout(Turn turn, String id) {
        return Optional.empty();
    }

    /** Returns the warnings of {@code moor run} about a submitted workload. In a dry run, it need not exist. */
    @Experimental(since = "0.6")
    default List<String> warnings(Turn turn, String id, boolean dryRun) {
        return List.of();
    }

    /**
     * Returns the competitors for a workload's name in Mesos-DNS, from which the CLI derives the name and warns of conflicts. The object has
     * the workload's absolute {@code id}, and {@code createdAt} with the epoch milliseconds of each existing workload that has a similar ID.
     */
    @Experimental(since = "0.6")
    default Optional<ObjectNode> dnsRivals(Turn turn, String id) {
        return Optional.empty();
    }

    /**
     * Reports on a workload whose tasks have {@link Workload#taskDetails}, for a table of its own in {@code moor ps --tasks}.
     *
     * @param start selects the tasks whose IDs, or the short forms of them, start with it; empty for all
     */
    @Experimental(since = "0.6")
    default Optional<Workload> listedTasks(Turn turn, String id, String start) {
        return Optional.empty();
    }

    /** Returns the updates in progress, for {@code moor deployments}. They must be limited to the caller's roles. */
    @Experimental(since = "0.6")
    default List<Rollout.Step> deployments(Turn turn) {
        return List.of();
    }

    /**
     * Serves {@code moor usage machines}: the {@code rows} of costs between the parameters {@code from} and {@code to}, each with {@code workload},
     * {@code role}, {@code provider}, {@code machineHours} and {@code cost}. Returns empty if the kind rents no machines.
     */
    @Experimental(since = "0.6")
    default Optional<Response> costs(Turn turn, Call call) {
        return Optional.empty();
    }

    /** Serves {@code moor rebalance} for the caller's workloads, or returns empty if the kind moves no tasks. */
    @Experimental(since = "0.6")
    default Optional<Response> rebalance(Turn turn, Call call) {
        return Optional.empty();
    }

    /**
     * Returns what a command prints with {@code --output json} instead of the report. For {@code ps}, {@code tasks} and {@code
     * deployments}, the ID is empty, the fields of all kinds are merged, and the kind must leave out what the caller may not see.
     *
     * @param command one of those three, or {@code describe}, {@code explain}, {@code history}, or {@code run} for any change
     */
    @Experimental(since = "0.6")
    default Optional<ObjectNode> output(Turn turn, String command, String id) {
        return Optional.empty();
    }
}
