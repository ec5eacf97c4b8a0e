package io.moorage.master.backup;

import io.moorage.engine.command.Command;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.AuditLog;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.volumes.VolumeIndex;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.protocol.api.BackupApi;
import io.vertx.core.Vertx;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The routes that download a backup, and that review and confirm a restore. */
public final class BackupRoutes implements Feature {

    private final MasterContext master;
    private final Path plugins;
    private final BackupKeys keys;
    private final WorkloadIndex workloads;
    private final VolumeIndex volumes;
    private final AtomicBoolean writing = new AtomicBoolean();

    public BackupRoutes(
            MasterContext master, Path plugins, BackupKeys keys, WorkloadIndex workloads, VolumeIndex volumes) {
        this.master = master;
        this.plugins = plugins;
        this.keys = keys;
        this.workloads = workloads;
        this.volumes = volumes;
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(
                BackupApi.CREATE_BACKUP,
                call -> download(call.context(), call.published().state()));
        routes.handle(
                BackupApi.GET_RESTORE_STATUS,
                call -> call.respond(RestoreReport.status(call.published().state())));
        routes.handle(
                BackupApi.GET_RESTORE_REPORT,
                call -> report(call.context(), call.published().state()));
        routes.command(BackupApi.ALLOW_RESTORE_EDITS, (call, ticket) -> new Command.AllowRestoreEdits(ticket));
        routes.add(BackupApi.CONFIRM_RESTORE, this::confirm);
    }

    /** The schedulers learn of newer volumes before their first offer, so that no instance starts without its own. */
    private void confirm(RoutingContext context) {
        var code = context.request().getParam("code", "");
        var caller = Caller.of(context);
        Runnable submit = () -> master.tickets().submit(context, ticket -> new Command.ConfirmRestore(ticket, code));
        var published = master.visible().unfiltered(context);
        if (!published.state().decided().held()
                || !master.authority().managesBackups(caller)
                || !code.equals(RestoreHold.confirmationCode(published.state()))) {
            submit.run();
        } else {
            workloads
                    .read(caller)
                    .compose(all -> volumes.reattach(all.rows()))
                    .onFailure(error -> Answers.later(context, "Cannot reattach the volumes: " + error.getMessage()))
                    .onSuccess(awaited -> {
                        if (awaited.isEmpty()) {
                            submit.run();
                        } else {
                            Answers.later(
                                    context,
                                    "Cannot reattach the volumes: plugin '%s' is not responding."
                                            .formatted(awaited.getFirst().value()));
                        }
                    });
        }
    }

    private void report(RoutingContext context, ClusterState state) {
        if (!state.decided().held()) {
            Answers.json(context, 200, new BackupApi.RestoreReport(RestoreReport.status(state), Optional.empty()));
            return;
        }
        workloads
                .read(Caller.of(context))
                .compose(all -> volumes.survey()
                        .compose(survey -> context.vertx().executeBlocking(() -> RestoreReport.of(survey, all), false)))
                .onSuccess(json -> Answers.json(context, 200, json))
                .onFailure(error -> Answers.later(context, "Cannot write the report: " + error.getMessage()));
    }

    private void download(RoutingContext context, ClusterState state) {
        if (!writing.compareAndSet(false, true)) {
            Answers.later(context, "Another backup is being written. Retry shortly.");
            return;
        }
        var now = Instant.now();
        context.vertx()
                .executeBlocking(() -> write(context.vertx(), state, now), false)
                .andThen(done -> writing.set(false))
                .onSuccess(file -> AuditLog.before(context, 200, () -> send(context, file)))
                .onFailure(error -> Answers.refuse(context, 500, "Cannot write the backup: " + error));
    }

    /** The file is unlinked once it is open, so a broken download leaves nothing behind. */
    private AsyncFile write(Vertx vertx, ClusterState state, Instant now) throws IOException {
        var plain = createPrivate("backup-state.tmp");
        var file = createPrivate("backup.tmp");
        try {
            BackupFile.write(state, plugins, now, plain);
            EncryptedBackup.write(plain, keys.read(), keys.recoveryKey(), file);
            return vertx.fileSystem().openBlocking(file.toString(), new OpenOptions());
        } finally {
            Files.delete(plain);
            Files.delete(file);
        }
    }

    private Path createPrivate(String name) throws IOException {
        var file = plugins.resolveSibling(name);
        Files.deleteIfExists(file);
        return Files.createFile(
                file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static void send(RoutingContext context, AsyncFile file) {
        var response = context.response();
        if (response.closed()) {
            file.close();
            return;
        }
        context.addEndHandler(done -> file.close());
        response.putHeader("content-type", "application/octet-stream")
                .putHeader("cache-control", "no-store")
                .send(file);
    }
}
