package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Named volumes, each addressed by its name or its ID. A snapshot, move or recovery continues after its request is committed. */
public final class NamedVolumeApi {
    static final Parameter ROLE = Parameter.text("role", "The default is the token's only role, or else *.");
    static final String AGENT = "An agent ID or hostname. By default, the master chooses.";
    static final String SNAPSHOT = "A snapshot's ID, or its start. The default is the newest intact one.";

    static final String COPY_ON = "The agent of a kept copy.";
    static final String GENERATION = "The generation of the kept copy. Required if that agent has several.";

    public static final Operation<Empty, NamedVolumePage> PAGE_NAMED_VOLUMES = Operation.get(
                    "/named-volumes", READ, "List one page of named volumes")
            .needs(DECISIONS)
            .with(ListApi.PAGING)
            .with(
                    Parameter.text("role", "A role, with its sub-roles."),
                    Parameter.text(
                            "workload", "The ID of a workload that mounts the volume, or was among the last that did."),
                    Parameter.text("agentId", "The agent that holds the volume."))
            .returns(NamedVolumePage.class);

    public static final Operation<Empty, NamedVolumeDetail> GET_NAMED_VOLUME = Operation.get(
                    "/named-volumes/{name}",
                    READ,
                    "Get a named volume by its ID or name, or else the last destroyed one of that name")
            .needs(DECISIONS)
            .with(ROLE)
            .returns(NamedVolumeDetail.class);

    public static final Operation<VolumeCreateRequest, Empty> CREATE_NAMED_VOLUME =
            change("create", "Create a named volume", VolumeCreateRequest.class).commits();

    public static final Operation<VolumeResizeRequest, Empty> RESIZE_NAMED_VOLUME = change(
                    "resize", "Change the size of a named volume", VolumeResizeRequest.class)
            .commits();

    public static final Operation<Empty, Empty> SNAPSHOT_NAMED_VOLUME =
            change("snapshot", "Start a snapshot", Empty.class).commits();

    public static final Operation<VolumeMoveRequest, Empty> MOVE_NAMED_VOLUME = change(
                    "move", "Start a move, or cancel one by naming the current agent", VolumeMoveRequest.class)
            .commits();

    public static final Operation<VolumeRecoverRequest, Empty> RECOVER_NAMED_VOLUME = change(
                    "recover", "Replace the data of a named volume", VolumeRecoverRequest.class)
            .or(409, LossRequest.REFUSAL, schema("Message"))
            .commits();

    public static final Operation<LossRequest, Empty> DESTROY_NAMED_VOLUME = change(
                    "destroy", "Delete a named volume and its snapshots after 24 hours", LossRequest.class)
            .or(409, LossRequest.REFUSAL, schema("Message"))
            .commits();

    public static final Operation<VolumeUndoRequest, Empty> RESTORE_NAMED_VOLUME = change(
                    "restore",
                    "Bring back a destroyed volume, or make a new volume of a kept copy",
                    VolumeUndoRequest.class)
            .commits();

    public static final Operation<VolumeDeleteRequest, Empty> DELETE_NAMED_VOLUME = change(
                    "delete",
                    "Delete a destroyed volume, given by its ID, or a kept copy at once",
                    VolumeDeleteRequest.class)
            .commits();

    public record NamedVolumePage(
            int total, int offset, int limit, Map<String, Integer> counts, List<NamedVolumeRow> items) {}

    public record NamedVolumeRow(
            String id,
            String name,
            String role,

            @Field(oneOf = {"UNPLACED", "READY", "MOVING", "RESTORING", "LOST", "DESTROYED"})
            String state,

            @Field("The state in lower case, or unreachable while the agent is disconnected.")
            String status,

            @Field("What the volume is doing or waiting for.")
            Optional<String> activity,

            Optional<String> agentId,
            Optional<String> hostname,
            long generation,
            long sizeMib,

            @Field("Absent until the agent has reported it.")
            Optional<Long> usedBytes,

            boolean sizeEnforced,
            Optional<VolumeMove> move,
            boolean snapshotPending,
            Optional<Instant> snapshotRequestedAt,

            @Field("The newest one that is not known to be damaged.")
            Optional<SnapshotRow> newestSnapshot,

            VolumeProtection settings,

            @Field(
                    value = "How many unrelated tasks may write at once.",
                    oneOf = {"one", "many"})
            String writers,

            @Field("The workloads whose definitions or tasks mount it.")
            List<VolumeUser> workloads,

            @Field("The last workloads that mounted it, and no longer do.")
            List<VolumeUser> formerWorkloads,

            List<VolumeProblem> problems,
            Instant createdAt,
            @Field("When a destroyed volume is deleted.") Optional<Instant> keptUntil) {
        public Stream<VolumeUser> currentAndFormerWorkloads() {
            return Stream.concat(workloads.stream(), formerWorkloads.stream());
        }
    }

    public record NamedVolumeDetail(
            @Field(inline = true) NamedVolumeRow volume,
            @Field("Oldest first.") List<SnapshotRow> snapshots,
            @Field("The latest ones, oldest first.") List<VolumeEvent> events,
            List<KeptVolumeCopy> keptCopies,

            @Field(
                    "What a recovery uses by default: the newest snapshot that was taken together with its tasks' other volumes.")
            Optional<SnapshotRow> recoverySnapshot,

            @Field("Whether a recovery starts empty by default.")
            boolean recoversEmpty,

            @Field("Whether a task or a definition mounts it, so that it cannot be destroyed.")
            boolean mounted,

            @Field(
                    "Which of snapshot, move, recover, destroy, restore and delete the caller may request. A move needs another agent.")
            List<String> allowed) {}

    public record VolumeMove(String agentId, String hostname, Instant startedAt, boolean lastPass, long sentBytes) {}

    public record VolumeProtection(
            @Field("0 without automatic snapshots.") Duration snapshotEverySeconds,
            int snapshotsKept,
            @Field("0 if tasks are not frozen.") Duration freezeMaxSeconds,
            boolean hooks,
            @Field("0 without automatic recovery.") Duration leaseSeconds,
            boolean emptyIfLost) {}

    public record VolumeUser(String id, Optional<String> plugin) {}

    public record VolumeProblem(
            @Field(
                    oneOf = {
                        "lost",
                        "unreachable",
                        "restore",
                        "drain",
                        "snapshot",
                        "no-store",
                        "damaged",
                        "full",
                        "too-large",
                        "no-room",
                        "kept-copy"
                    })
            String kind,

            boolean critical,
            String title,
            String message) {}

    public record SnapshotRow(
            String id,
            Instant at,
            long generation,
            boolean automatic,
            long bytes,
            Duration frozenSeconds,
            Optional<Instant> verifiedAt,
            boolean damaged) {}

    public record VolumeEvent(long number, Instant at, String kind, String message) {}

    public record KeptVolumeCopy(
            String agentId,
            String hostname,
            long generation,
            Instant since,
            long usedBytes,

            @Field("Whether it may have data that exists nowhere else. Such a copy does not expire.")
            boolean diverged) {}

    public record VolumeCreateRequest(
            @Field("The default is the size of the volume in 'from'.")
            Optional<Long> sizeMib,

            @Field("The volume whose snapshot is copied. In an environment, also the ID of any volume of the team.")
            Optional<String> from,

            @Field(SNAPSHOT) Optional<String> snapshot,
            @Field(AGENT) Optional<String> agent) {}

    public record VolumeResizeRequest(long sizeMib) {}

    public record VolumeMoveRequest(@Field(AGENT) Optional<String> agent) {}

    public record VolumeRecoverRequest(
            @Field(SNAPSHOT) Optional<String> snapshot,
            @Field("Start without data.") Optional<Boolean> empty,

            @Field(COPY_ON) Optional<String> copyOn,
            @Field(GENERATION) Optional<Long> generation,
            @Field(AGENT) Optional<String> agent,

            @Field("Required if the current data is available.")
            Optional<Boolean> force,

            @Field(LossRequest.LOSE) Optional<List<String>> lose) {}

    public record VolumeUndoRequest(
            @Field("The name that it gets. Required for a kept copy, and if its own name is in use.")
            Optional<String> as,

            @Field(COPY_ON) Optional<String> copyOn,
            @Field(GENERATION) Optional<Long> generation) {}

    public record VolumeDeleteRequest(
            @Field(COPY_ON) Optional<String> copyOn,
            @Field("The generation of the kept copy.") Optional<Long> generation) {}

    private NamedVolumeApi() {}

    private static <Q extends Record> Operation.Builder<Q> change(String action, String summary, Class<Q> request) {
        return Operation.post("/named-volumes/{name}/" + action, WRITE, summary)
                .needs(DECISIONS)
                .with(ROLE)
                .accepts(request);
    }
}
