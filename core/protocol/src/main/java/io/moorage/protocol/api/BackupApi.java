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

/** Backup and restore. A backup is a POST, so that it is audited and is authenticated even where reads are not. */
public final class BackupApi {
    public static final Operation<Empty, Void> CREATE_BACKUP = Operation.post(
                    "/backup", MANAGE_BACKUPS, "Download a backup")
            .needs(TASKS)
            .returns(media("application/octet-stream"));

    public static final Operation<Empty, Void> GET_RESTORE_STATUS = Operation.get(
                    "/restore", READ, "Check whether a restore is waiting for confirmation")
            .needs(DECISIONS)
            .returns(schema("RestoreStatus"));

    public static final Operation<Empty, Void> GET_RESTORE_REPORT = Operation.post(
                    "/restore/report", MANAGE_BACKUPS, "Compare a restored cluster with its backup")
            .needs(DECISIONS)
            .returns(schema("RestoreReport"));

    public static final Operation<Empty, Empty> ALLOW_RESTORE_EDITS = Operation.post(
                    "/restore/allow-edits", WRITE, "Allow changes to definitions before the confirmation")
            .commits();

    public static final Operation<Empty, Empty> CONFIRM_RESTORE = Operation.post(
                    "/restore/confirm", WRITE, "Confirm a restore")
            .needs(LEADER)
            .with(Parameter.text("code", "The code of the reviewed report."))
            .commits();

    private BackupApi() {}
}
