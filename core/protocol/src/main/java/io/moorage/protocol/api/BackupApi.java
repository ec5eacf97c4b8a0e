package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.DECISIONS;
import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Consistency.TASKS;
import static io.moorage.protocol.Content.media;
import static io.moorage.protocol.Content.schema;
import static io.moorage.protocol.Permission.MANAGE_BACKUPS;
import static io.moorage.protocol.Permission.READ;
import static io.moorage.protocol.Permission.WRITE;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Parameter;
import io.moorage.protocol.json.Field;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Backup and restore. A backup is a POST, so that it is audited and is authenticated even where reads are not. */
public final class BackupApi {
    public static final Operation<Empty, Void> CREATE_BACKUP = Operation.post(
                    "/backup", MANAGE_BACKUPS, "Download a backup that the recovery key decrypts")
            .needs(TASKS)
            .or(503, "Another backup is being written, or some tasks are still unknown.", schema("Message"))
            .returns(media("application/octet-stream"));

    public static final Operation<Empty, BackupStatus> LIST_BACKUPS = Operation.get(
                    "/backups", READ, "Show the state of automatic backups")
            .needs(LEADER)
            .returns(BackupStatus.class);

    public static final Operation<Empty, BackupStatus> STORE_BACKUP = Operation.post(
                    "/backups", MANAGE_BACKUPS, "Write a backup to the store")
            .needs(TASKS)
            .or(409, "The masters have no store for backups.", schema("Message"))
            .or(423, "The cluster is on hold.", schema("Message"))
            .or(502, "The backup has failed.", schema("Message"))
            .returns(BackupStatus.class);

    public static final Operation<Empty, RestoreStatus> GET_RESTORE_STATUS = Operation.get(
                    "/restore", READ, "Check whether a restore is waiting for confirmation")
            .needs(DECISIONS)
            .returns(RestoreStatus.class);

    public static final Operation<Empty, RestoreReport> GET_RESTORE_REPORT = Operation.post(
                    "/restore/report", MANAGE_BACKUPS, "Compare a restored cluster with its backup")
            .needs(DECISIONS)
            .returns(RestoreReport.class);

    public static final Operation<Empty, Empty> ALLOW_RESTORE_EDITS = Operation.post(
                    "/restore/allow-edits", WRITE, "Allow changes to definitions before the confirmation")
            .commits();

    public static final Operation<Empty, Empty> CONFIRM_RESTORE = Operation.post(
                    "/restore/confirm", WRITE, "Confirm a restore")
            .needs(LEADER)
            .with(Parameter.text("code", "The code of the reviewed report."))
            .or(409, "The code is wrong or outdated.", schema("Message"))
            .or(503, "A plugin with volumes does not respond.", schema("Message"))
            .commits();

    public record BackupStatus(
            boolean enabled,

            @Field("Only for callers who see the whole cluster.")
            Optional<String> store,

            @Field("Whether the store is a directory outside the known network file systems.")
            boolean local,

            Optional<Long> intervalSeconds,
            Optional<Integer> keep,

            @Field("When this cluster's newest backup was taken.")
            Optional<Instant> newestAt,

            @Field("Why backups are late, failing or incomplete.")
            Optional<String> problem,

            @Field("The failed attempts since this master started.")
            long failures,

            @Field("The newest 1,000, newest first. Only for callers who see the whole cluster.")
            List<StoredBackup> backups) {}

    public record StoredBackup(
            String name,

            @Field("Absent if the backup's index is damaged.")
            Optional<Instant> takenAt,

            @Field("The size before compression.") Optional<Long> bytes,

            @Field(
                    "False for a backup from before a restore, or of another cluster with the same secret. Those are never deleted.")
            boolean own) {}

    public record RestoreStatus(
            boolean held,
            Optional<Instant> restoredAt,
            Optional<Instant> backupTakenAt,
            Optional<Boolean> editsAllowed) {}

    /** Has details only while the cluster is on hold. */
    public record RestoreReport(
            @Field(inline = true) RestoreStatus status,
            @Field(inline = true) Optional<RestoreDetails> details) {}

    public record RestoreDetails(
            String code,
            long connectedAgents,
            List<RestoredAgent> missingAgents,
            List<AgentDifference> differences,
            List<RestoredTask> newerTasks,
            List<RestoredTask> pendingKills,
            List<MissingFramework> missingFrameworks,
            List<RestoredVolume> reattachedVolumes,
            List<RestoredVolume> unownedVolumes,
            List<RestoredVolume> destroyedVolumes,
            List<RestoredVolume> namedVolumes,
            List<RepeatedWork> repeatedWork,

            @Field(
                    "The principals whose tokens a confirmation revokes, with those of all tasks. Present while later revocations are unknown.")
            Optional<List<String>> suspendedTokens,

            @Field("The kinds and plugins that did not respond, whose work and volumes the report may lack.")
            List<String> unavailable) {}

    public record RestoredAgent(String agentId, String hostname) {}

    public record AgentDifference(@Field(inline = true) RestoredAgent agent, String description) {}

    public record RestoredTask(
            @Field(inline = true) RestoredAgent agent, String frameworkId, String taskId, String name) {}

    public record RestoredVolume(
            String agentId, String hostname, String volumeId, String role, String workload, String description) {}

    public record MissingFramework(String frameworkId, String name) {}

    public record RepeatedWork(String kind, String id, String role, String description) {}

    private BackupApi() {}
}
