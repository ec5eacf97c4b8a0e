package io.moorage.master.http;

import io.moorage.engine.command.Command;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.RestoreHold;
import io.moorage.master.backup.BackupFile;
import io.moorage.master.backup.RestoreReport;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Visible;
import io.moorage.master.volumes.VolumeIndex;
import io.vertx.core.Vertx;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The routes that download a backup, and that review and confirm a restore. */
public final class BackupRoutes {
    private static final String RESTORE = "/moorage/v1/restore";

    private final NativeRoutes.Parts parts;
    private final Path plugins;
    private final VolumeIndex volumes;
    private final ReadBarrier barrier;
    private final AtomicBoolean writing = new AtomicBoolean();

    public BackupRoutes(NativeRoutes.Parts parts, Path plugins, VolumeIndex volumes) {
        this.volumes = volumes;
        this.parts = parts;
        this.plugins = plugins;
        barrier = new ReadBarrier(parts.loop(), Answers::later);
    }

    /** Mounts the routes. A backup is a POST so that it is audited, and authenticated even where reads are not. */
    public void mount(Router router) {
        router.post("/moorage/v1/backup")
                .handler(context ->
                        asAdministrator(context, ReadBarrier.Content.TASKS, state -> download(context, state)));
        router.get(RESTORE)
                .handler(context -> read(
                        context,
                        ReadBarrier.Content.DECISIONS,
                        state -> Answers.json(context, 200, RestoreReport.summary(state))));
        router.post(RESTORE + "/report")
                .handler(context ->
                        asAdministrator(context, ReadBarrier.Content.DECISIONS, state -> report(context, state)));
        router.post(RESTORE + "/allow-edits")
                .handler(context -> parts.tickets().submit(context, Command.AllowRestoreEdits::new));
        router.post(RESTORE + "/confirm").handler(this::confirm);
    }

    /** The schedulers learn of newer volumes before their first offer, so that no instance starts without its own. */
    private void confirm(RoutingContext context) {
        var code = context.request().getParam("code", "");
        var caller = Caller.of(context);
        Runnable submit = () -> parts.tickets().submit(context, ticket -> new Command.ConfirmRestore(ticket, code));
        var published = parts.loop().published();
        if (!published.leads()) {
            Answers.later(context, "This master is not the leader.");
        } else if (!published.state().decided().held()
                || !parts.visible().authority().managesBackups(caller)
                || !code.equals(RestoreHold.confirmationCode(published.state()))) {
            submit.run();
        } else {
            parts.workloads()
                    .read(caller)
                    .compose(workloads -> volumes.reattach(workloads.rows()))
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

    private void asAdministrator(RoutingContext context, ReadBarrier.Content content, Consumer<ClusterState> action) {
        if (parts.visible().authority().managesBackups(Caller.of(context))) {
            read(context, content, action);
        } else {
            Answers.refuse(
                    context,
                    403,
                    "Backups and restores require an administrator, who may view everything and manage all plugins and tokens.");
        }
    }

    private void read(RoutingContext context, ReadBarrier.Content content, Consumer<ClusterState> action) {
        barrier.pass(
                context,
                content,
                () -> action.accept(Visible.pinned(context).orElseThrow().state()));
    }

    private void report(RoutingContext context, ClusterState state) {
        if (!state.decided().held()) {
            Answers.json(context, 200, RestoreReport.summary(state));
            return;
        }
        parts.workloads()
                .read(Caller.of(context))
                .compose(workloads -> volumes.survey()
                        .compose(survey ->
                                context.vertx().executeBlocking(() -> RestoreReport.of(survey, workloads), false)))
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
        var file = plugins.resolveSibling("backup.tmp");
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            BackupFile.write(state, plugins, now, file);
            return vertx.fileSystem().openBlocking(file.toString(), new OpenOptions());
        } finally {
            Files.delete(file);
        }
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
