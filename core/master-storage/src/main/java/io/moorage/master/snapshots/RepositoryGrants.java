package io.moorage.master.snapshots;

import io.moorage.api.AgentId;
import io.moorage.api.tenancy.Environment;
import io.moorage.engine.state.RestoreHold;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.server.HttpException;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Decides who may use a repository. Each request of a grant is checked against the registry again, so an agent's access ends with the
 * snapshot or restore for which it was given. Thread-safe; blocks, and rejects with an {@link HttpException}.
 */
record RepositoryGrants(Repositories repositories, RepositorySchedule maintenance) {
    static final Duration EXPORT_TIME_MAX = Duration.ofHours(24);

    /** Packs have about 16 MiB, but the list of one directory is never split. */
    static final long OBJECT_BYTES_MAX = 1L << 30;

    /** The user of the one grant that can write. */
    static final String HOLDER = "holder";

    ToAgent.RepositoryAccess open(AgentId agent, ToMaster.OpenRepository request)
            throws IOException, InterruptedException {
        Predicate<NamedVolume> entitled = volume -> volume.heldBy(agent)
                && volume.generation() == request.generation()
                && !volume.lost()
                && !volume.unconfirmed()
                && volume.destroyedAt().isEmpty()
                && (request.write()
                        ? volume.snapshotRequest().isPresent()
                        : VolumeRegistry.sourceOf(volume).isPresent());
        // The agent can have its orders before readers see them.
        var volume = repositories
                .registry
                .await(request.volumeId(), entitled)
                .orElseThrow(() -> new HttpException(
                        403, "The agent has no order to back up or restore this generation of the volume."));
        var unchanged = entitled.and(now -> request.write()
                ? now.snapshotRequest().equals(volume.snapshotRequest())
                : now.source().equals(volume.source()));
        RepositoryView view = () -> require(repositories.registry.matches(volume.id(), unchanged));
        return request.write()
                ? toBackUp(request.requestId(), volume, view)
                : toRestore(request.requestId(), volume, view);
    }

    private ToAgent.RepositoryAccess toRestore(long requestId, NamedVolume volume, RepositoryView view)
            throws IOException {
        var sourceId = VolumeRegistry.sourceOf(volume).orElseThrow().volumeId();
        if (!repositories.registry.matches(
                sourceId, source -> Environment.mayCopyVolume(source.role(), volume.role()))) {
            throw new HttpException(403, "The snapshot's volume does not exist in this role.");
        }
        var repository = repositories.of(sourceId);
        var user = "restore " + volume.id();
        if (repository.isUsedBy(user)) {
            repository.suspect = true; // The last attempt has failed.
        }
        var grant = repository.grantNow(user, view);
        if (!repository.objects.listAll().containsKey(RepositoryObjects.CONFIG)) {
            throw missingRepository();
        }
        return new ToAgent.RepositoryAccess(requestId, grant, repository.records.password(), "", false);
    }

    private ToAgent.RepositoryAccess toBackUp(long requestId, NamedVolume volume, RepositoryView view)
            throws IOException {
        if (repositories.registry.held()) {
            throw new HttpException(423, RestoreHold.MESSAGE);
        }
        var repository = repositories.of(volume.id());
        repository.revoke(HOLDER);
        maintenance.beforeBackup(volume);
        var grant = repository.grantUnlessBusy(HOLDER, new AppendOnly(repositories, volume, view));
        if (grant.isEmpty()) {
            return new ToAgent.RepositoryAccess(
                    requestId, "", "", "The master is still deleting old snapshots of the volume.", true);
        }
        var paths = repository.objects.listAll().keySet();
        if (!paths.contains(RepositoryObjects.CONFIG)) {
            if (!volume.snapshots().isEmpty()
                    || !paths.stream().allMatch(path -> path.startsWith(RepositoryObjects.KEYS))) {
                throw missingRepository();
            }
            // An interrupted 'restic init' leaves a key, which makes the next one fail.
            for (var key : paths) {
                repository.objects.delete(key);
            }
        }
        repository.records.update();
        return new ToAgent.RepositoryAccess(requestId, grant.get(), repository.records.password(), "", false);
    }

    /**
     * Opens the recorded snapshots as they are now. A volume has one export at a time, so this ends an earlier one.
     *
     * @param authorized whether the caller still has the right to the export
     */
    StoreApi.VolumeExport export(NamedVolume volume, BooleanSupplier authorized) throws IOException {
        var repository = repositories.of(volume.id());
        var clock = repositories.store.clock();
        var expiresAt = clock.instant().plus(EXPORT_TIME_MAX);
        var shown = ConcurrentHashMap.<String>newKeySet();
        var grant = repository.grantNow("export", new RepositoryView() {
            @Override
            public void check() {
                require(clock.instant().isBefore(expiresAt) && authorized.getAsBoolean());
            }

            @Override
            public boolean shows(String path) {
                return shown.contains(path);
            }
        });
        var recorded = Retention.ids(volume);
        var files = repository.objects.listAll().entrySet().stream()
                .filter(file ->
                        StoreApi.RepositoryFile.isPath(file.getKey()) && Retention.showsOnly(recorded, file.getKey()))
                .map(file -> new StoreApi.RepositoryFile(file.getKey(), file.getValue()))
                .toList();
        files.forEach(file -> shown.add(file.path()));
        var newest = volume.newestSnapshot().orElseGet(volume.snapshots()::getLast);
        if (!shown.contains(RepositoryObjects.CONFIG)) {
            throw missingRepository();
        }
        return new StoreApi.VolumeExport(grant, repository.records.password(), newest.id(), newest.at(), files);
    }

    static HttpException missingRepository() {
        return new HttpException(
                409,
                "The volume's repository is missing from the store, or lacks its 'config'. Check that the masters' store is mounted and complete. If the snapshots are lost, ask an operator to run 'moor store accept'.");
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw Repository.invalidGrant();
        }
    }

    private record AppendOnly(Repositories repositories, NamedVolume volume, RepositoryView access)
            implements RepositoryView {
        @Override
        public void check() {
            access.check();
        }

        @Override
        public void write(String path, InputStream content, long length) throws IOException {
            if (length > OBJECT_BYTES_MAX) {
                throw new HttpException(413, "An object may have at most %d bytes.".formatted(OBJECT_BYTES_MAX));
            }
            var repository = repositories.of(volume.id());
            repository.upload(path, length, () -> {
                boolean exists = repository.objects.exists(path);
                if (exists && repository.objects.confirm(path, content, length)) {
                    return; // An earlier attempt has succeeded, although it was reported as failed.
                }
                // restic tries only 20 keys, so further ones could hide the real key.
                if (exists
                        || (path.startsWith(RepositoryObjects.KEYS)
                                && repository.objects.exists(RepositoryObjects.CONFIG))) {
                    throw new HttpException(403, "An agent cannot replace an object or add a key.");
                }
                repositories.requireRoom(volume);
                repository.objects.put(path, content, length);
            });
        }
    }
}
