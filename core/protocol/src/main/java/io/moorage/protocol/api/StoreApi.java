package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.MANAGE_BACKUPS;
import static io.moorage.protocol.Permission.OWN_CREDENTIAL;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;
import static io.moorage.protocol.StandbyMode.FORWARD;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The gate to the cluster's store. An area holds one kind of data of one role, and a grant opens one area for a few minutes. */
public final class StoreApi {
    private static final String NEEDS_GRANT =
            "The header `Authorization: Bearer GRANT` is missing, or the grant has expired or is for other access.";

    public static final Operation<Empty, StoreAreaList> LIST_STORE_AREAS = Operation.get(
                    "/store", READ, "List the store's areas of the caller's roles")
            .needs(LEADER)
            .returns(StoreAreaList.class);

    public static final Operation<StoreGrantRequest, StoreGrant> CREATE_STORE_GRANT = Operation.post(
                    "/store/grants", WRITE, "Get a grant to upload into an area")
            .needs(LEADER)
            .accepts(StoreGrantRequest.class)
            .returns(StoreGrant.class);

    public static final Operation<Empty, Void> READ_STORE_OBJECT = Operation.get(
                    "/store/objects/{objectName*}", OWN_CREDENTIAL, "Download an object of a grant's area")
            .onStandby(FORWARD)
            .with(Parameter.integer("offset", ""))
            .or(403, NEEDS_GRANT)
            .returns(media("application/octet-stream"));

    public static final Operation<Void, Empty> WRITE_STORE_OBJECT = Operation.put(
                    "/store/objects/{objectName*}", OWN_CREDENTIAL, "Upload an object into a grant's area")
            .onStandby(FORWARD)
            .accepts(media("application/octet-stream"))
            .or(403, NEEDS_GRANT)
            .or(411, "The request has no Content-Length.")
            .or(413, "The object exceeds its limit or the quota.")
            .returns(Empty.class);

    private static final String SNAPSHOT_OBJECT = "/store/snapshots/{objectName*}";

    public static final Operation<Empty, Void> READ_SNAPSHOT_OBJECT = Operation.get(
                    SNAPSHOT_OBJECT, OWN_CREDENTIAL, "Read a grant's repository in restic's REST protocol")
            .onStandby(FORWARD)
            .or(206, "The requested range.", media("application/octet-stream"))
            .or(403, NEEDS_GRANT)
            .or(416, "The object is shorter than the range.")
            .or(507, "The store is missing.")
            .returns(media("application/octet-stream"), media("application/vnd.x.restic.rest.v2"));

    public static final Operation<Void, Void> WRITE_SNAPSHOT_OBJECT = Operation.post(
                    SNAPSHOT_OBJECT, OWN_CREDENTIAL, "Add an object to a grant's repository")
            .onStandby(FORWARD)
            .accepts(media("application/octet-stream"))
            .or(403, NEEDS_GRANT)
            .or(411, "The request has no Content-Length.")
            .or(413, "The object exceeds its limit or the quota.")
            .or(507, "The store is missing, full or read-only.")
            .returns(media("application/octet-stream"));

    public static final Operation<Empty, Void> DELETE_SNAPSHOT_LOCK = Operation.delete(
                    SNAPSHOT_OBJECT, OWN_CREDENTIAL, "Delete a lock of a grant's repository")
            .onStandby(FORWARD)
            .or(403, "The grant is not valid, or the object is not a lock.")
            .returns(media("application/octet-stream"));

    public static final Operation<Empty, VolumeExport> EXPORT_VOLUME = Operation.post(
                    "/named-volumes/{name}/export",
                    WRITE,
                    "Get the password of a volume's repository, and a grant to download it")
            .needs(LEADER)
            .with(Parameter.text("role", "By default the token's only role, or else `*`."))
            .or(409, "The volume has no snapshot, or the cluster no store.")
            .returns(VolumeExport.class);

    public static final Operation<Empty, StoreStatus> GET_STORE_STATUS = Operation.get(
                    "/store/status", READ, "Get the location of the store, its problem and its copy")
            .needs(LEADER)
            .returns(StoreStatus.class);

    public static final Operation<LossRequest, StoreAccepted> ACCEPT_STORE = Operation.post(
                    "/store/accept", MANAGE_BACKUPS, "Accept the store that is there in place of a lost one")
            .needs(LEADER)
            .accepts(LossRequest.class, LossRequest.BYTES_MAX)
            .or(409, LossRequest.REFUSAL, schema("Message"))
            .returns(StoreAccepted.class);

    public static final Operation<Empty, Void> READ_STORE_COPY = Operation.get(
                    "/store/copy", OWN_CREDENTIAL, "List the store for a copy, or download an encrypted segment")
            .with(
                    Parameter.text("object", "A name from the list."),
                    Parameter.integer("segment", "Its number, from 0."))
            .or(403, NEEDS_GRANT)
            .or(410, "The object was deleted or replaced.")
            .returns(media("application/octet-stream"));

    public static final Operation<Empty, Empty> REPORT_STORE_COPY = Operation.post(
                    "/store/copy", OWN_CREDENTIAL, "Report the result of updating a copy of the store")
            .with(
                    Parameter.text("host", ""),
                    Parameter.text("directory", "Where the copy is on that host."),
                    Parameter.text("error", "Empty if the copy is complete."))
            .or(403, NEEDS_GRANT)
            .returns(Empty.class);

    private static final String CHECKPOINT_FILE = "/store/checkpoints/{directory}/{fileName}";
    private static final Parameter OWNER = Parameter.text("role", "By default, the token's only role, or else `*`.");
    private static final Parameter SOURCE = Parameter.flag("source", "Read the directory's source instead.");
    private static final String NO_SOURCE = "The directory has no source.";

    public static final Operation<Empty, StoreDirectories> LIST_STORE_DIRECTORIES = Operation.get(
                    "/store/checkpoints", READ, "List the directories of the caller's workloads, except engines")
            .needs(LEADER)
            .onStandby(FORWARD)
            .returns(StoreDirectories.class);

    public static final Operation<DirectorySource, Empty> SET_DIRECTORY_SOURCE = Operation.post(
                    "/store/checkpoints/{directory}",
                    WRITE,
                    "Let a directory's tasks read another until their first write, for at most a day")
            .needs(LEADER)
            .onStandby(FORWARD)
            .with(OWNER)
            .accepts(DirectorySource.class)
            .or(404, "The source has no files.")
            .returns(Empty.class);

    public static final Operation<Empty, Empty> DELETE_STORE_DIRECTORY = Operation.delete(
                    "/store/checkpoints/{directory}", WRITE, "Delete a workload's directory, if it exists")
            .needs(LEADER)
            .onStandby(FORWARD)
            .with(OWNER)
            .returns(Empty.class);

    public static final Operation<Empty, CheckpointFiles> LIST_CHECKPOINT_FILES = Operation.get(
                    "/store/checkpoints/{directory}", READ, "List the files of a workload's directory")
            .needs(LEADER)
            .onStandby(FORWARD)
            .with(OWNER, SOURCE, Parameter.text("prefix", "The start of their names."))
            .or(410, NO_SOURCE)
            .returns(CheckpointFiles.class);

    public static final Operation<Empty, Void> READ_CHECKPOINT_FILE = Operation.get(
                    CHECKPOINT_FILE, READ, "Download a file of a workload's directory")
            .needs(LEADER)
            .onStandby(FORWARD)
            .with(OWNER, SOURCE, Parameter.integer("offset", ""))
            .or(410, NO_SOURCE)
            .returns(media("application/octet-stream"));

    public static final Operation<Void, Empty> WRITE_CHECKPOINT_FILE = Operation.put(
                    CHECKPOINT_FILE, WRITE, "Create or replace a file of a workload's directory")
            .needs(LEADER)
            .onStandby(FORWARD)
            .with(OWNER, Parameter.flag("replace", "With `false`, an existing file stays."))
            .accepts(media("application/octet-stream"))
            .or(409, "The file exists, or is being created.")
            .or(411, "The request has no Content-Length.")
            .or(413, "The file exceeds its limit or the quota.")
            .returns(Empty.class);

    public static final Operation<Empty, Empty> DELETE_CHECKPOINT_FILE = Operation.delete(
                    CHECKPOINT_FILE, WRITE, "Delete a file of a workload's directory, if it exists")
            .needs(LEADER)
            .onStandby(FORWARD)
            .with(OWNER)
            .returns(Empty.class);

    public record StoreStatus(
            @Field("Absent for a caller who may not see the whole cluster, like all that follows.")
            Optional<String> location,

            @Field("Whether the store is outside the known network file systems.")
            boolean local,

            Optional<String> problem,

            @Field("The last complete copy on another host that this leader knows.")
            Optional<StoreCopyStatus> copy,

            Optional<String> copyProblem) {}

    public record StoreCopyStatus(String host, String directory, Instant at) {}

    public record StoreAccepted(
            @Field("The locations that are now the cluster's stores.")
            List<String> locations,

            @Field("The copy on the leader from which the store was filled.")
            Optional<String> filledFrom,

            @Field("The volumes whose missing snapshots were removed from the registry.")
            List<String> volumes,

            List<String> warnings) {}

    public record StoreDirectories(List<StoreDirectory> directories) {}

    public record StoreDirectory(
            @Field("`KIND.ID`, with a dot for each slash.") String name, String role, long bytes) {}

    public record DirectorySource(String name, String role) {}

    public record CheckpointFiles(String directory, List<CheckpointFile> files) {}

    public record CheckpointFile(String name, long bytes) {}

    public record VolumeExport(
            @Field("Ends after a day, 15 idle minutes, a failover or the volume's next export.")
            String grant,

            String password,

            @Field("The newest snapshot that is not known to be damaged, or else the newest.")
            String snapshotId,

            Instant snapshotAt,
            List<RepositoryFile> files) {
        @Override
        public String toString() {
            return "VolumeExport[" + snapshotId + "]";
        }
    }

    public record RepositoryFile(
            @Field("`config`, or a directory and the SHA-256 of the content.")
            String path,

            long bytes) {
        public static boolean isPath(String path) {
            return path.matches("config|(data|index|keys|snapshots)/[0-9a-f]{64}");
        }
    }

    public record StoreAreaList(List<StoreAreaUse> areas) {}

    public record StoreAreaUse(
            @Field("`bundles`, `archive`, `backups`, `snapshots` or `checkpoints`.")
            String area,

            String role,
            long bytes,

            @Field("The limit of the role's tenant; absent if there is none.")
            Optional<Long> quotaBytes,

            @Field("When the data is deleted.") String deletion) {}

    public record StoreGrantRequest(
            @Field("`bundles`, whose objects are named `parts/SHA256`.")
            String area,

            @Field("By default the token's only role, or else `*`.")
            Optional<String> role) {}

    public record StoreGrant(String grant, Instant expiresAt) {}

    private StoreApi() {}
}
