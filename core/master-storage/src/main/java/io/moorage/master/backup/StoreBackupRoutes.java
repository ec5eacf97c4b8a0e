package io.moorage.master.backup;

import io.moorage.engine.state.Sight;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.stores.StoreThreads;
import io.moorage.protocol.api.BackupApi;
import java.util.List;
import java.util.Optional;

/** The routes that list the backups in the store and add one. */
public record StoreBackupRoutes(Optional<AutomaticBackups> backups, StoreThreads threads) implements Feature {
    private static final BackupApi.BackupStatus DISABLED = new BackupApi.BackupStatus(
            false,
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            List.of());

    @Override
    public void mount(Routes routes) {
        routes.handle(BackupApi.LIST_BACKUPS, call -> {
            var unread = backups.filter(AutomaticBackups::hasPutOffReading);
            if (!call.sight().equals(Sight.ALL)) {
                call.respond(forTenant(status()));
            } else if (unread.isEmpty()) {
                call.respond(status());
            } else {
                threads.submit(unread.get(), unread.get()::readNow)
                        .onSuccess(call::respond)
                        .onFailure(error -> StoreThreads.fail(call.context(), error));
            }
        });
        routes.handle(BackupApi.STORE_BACKUP, call -> {
            var target = backups.orElseThrow(() -> new HttpException(
                    409, "The masters have no store for backups. Install a store's plugin on them, and restart them."));
            threads.submit(target, target::writeNow)
                    .onSuccess(call::respond)
                    .onFailure(error -> StoreThreads.fail(call.context(), error));
        });
    }

    public BackupApi.BackupStatus status() {
        return backups.map(AutomaticBackups::status).orElse(DISABLED);
    }

    /** The location and the cause of a problem are only for operators. */
    private static BackupApi.BackupStatus forTenant(BackupApi.BackupStatus all) {
        return new BackupApi.BackupStatus(
                all.enabled(),
                Optional.empty(),
                all.local(),
                all.intervalSeconds(),
                all.keep(),
                all.newestAt(),
                all.problem().map(cause -> "Backups need attention. An operator can see the cause."),
                all.failures(),
                List.of());
    }
}
