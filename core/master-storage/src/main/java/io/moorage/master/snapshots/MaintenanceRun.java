package io.moorage.master.snapshots;

import io.moorage.codec.DiskFiles;
import io.moorage.endpoints.restic.Restic;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.volume.NamedVolume;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The leader's work on one repository. Blocks. */
record MaintenanceRun(SnapshotStore store, VolumeRegistry registry, Repository repository, NamedVolume volume) {
    /** restic first copies these packs, of about 16 MiB each, to the disk that has the registry. */
    static final int PACKS_PER_REPAIR_MAX = 8;

    /** Deletes expired and unrecorded snapshots and their data, if the others are sound. The repository must be acquired. */
    void prune() throws IOException, InterruptedException {
        var expired = new HashSet<>(Retention.expired(volume));
        expired.removeAll(registry.sourcesIn(volume.id()));
        if (Retention.hasDamage(volume)) {
            registry.submit(new VolumeChange.ForgetSnapshots(volume.id(), expired));
            return;
        }
        requireRepository();
        var unwanted = new HashSet<>(repository.objects.snapshotIds());
        boolean complete = unwanted.containsAll(Retention.ids(volume));
        repository.records.foreign().forEach(other -> unwanted.removeAll(Retention.ids(other)));
        if (expired.isEmpty() && Retention.ids(volume).containsAll(unwanted) && !repository.hasGarbage) {
            return;
        }
        var changes = new Changes(this, Retention::allowsChanges, false);
        if (!complete
                || restic(new Recorded(Retention.ids(volume), changes))
                                .run("check", "--no-lock")
                                .status()
                        != 0) {
            repository.suspect = true;
            throw new IOException("Its repository is damaged, so nothing was deleted. A verification follows.");
        }
        if (!expired.isEmpty()) {
            registry.submit(new VolumeChange.ForgetSnapshots(volume.id(), expired));
        }
        var committed = registry.await(volume.id(), now -> Collections.disjoint(Retention.ids(now), expired))
                .orElseThrow(() -> new IOException("The registry still lists its expired snapshots."));
        unwanted.removeAll(Retention.ids(committed));
        repository.records.update();
        repository.hasGarbage = true;
        for (var id : unwanted) {
            changes.delete(RepositoryObjects.SNAPSHOTS + id); // This is all that 'restic forget' does.
        }
        restic(changes).run("prune").orThrow();
        repository.hasGarbage = false;
    }

    /** Reads all data, beside any backup or restore, and records which snapshots are intact. An outage is no verdict. */
    void verify() throws IOException, InterruptedException {
        requireRepository();
        var recorded = Retention.ids(volume);
        var intact = new HashSet<>(recorded);
        intact.retainAll(repository.objects.snapshotIds());
        var restic = restic(
                new Recorded(recorded, () -> require(now -> now.destroyedAt().isEmpty())));
        var check = restic.run("check", "--no-lock", "--read-data", "--json");
        boolean repaired = true;
        if (check.status() != 0) {
            restic.run("cat", "--no-lock", "config").orThrow(); // A wrong password says nothing about the data.
            if (readIndex(restic).status() == 1) {
                repository.revokeAll(); // No restore can succeed before the repair.
            }
            repaired = repair(check.summary());
            readIndex(restic).orThrow(); // An index can be rebuilt, so it condemns no snapshot.
            for (var id : List.copyOf(intact)) {
                var dump = restic.run("dump", "--no-lock", "--target=/dev/null", id, "/");
                if (dump.status() == 1) {
                    intact.remove(id);
                } else {
                    dump.orThrow();
                }
            }
            requireRepository();
        }
        var damaged = new HashSet<>(recorded);
        damaged.removeAll(intact);
        registry.submit(new VolumeChange.Verified(
                volume.id(),
                intact,
                damaged,
                damaged.isEmpty() ? "" : check.status() == 0 ? "it is missing from the store" : check.cause()));
        repository.suspect = !repaired;
        repository.hasGarbage = true; // Failed backups leave data too.
    }

    private static Restic.Result readIndex(Restic restic) throws IOException, InterruptedException {
        return restic.run("list", "--no-lock", "blobs");
    }

    /**
     * Takes damaged data out of the index, or else every later snapshot would refer to it instead of uploading it again. That also holds
     * for a backup in progress, which therefore ends. Returns false if the repository is still in use.
     */
    private boolean repair(JsonObject summary) throws IOException, InterruptedException {
        repository.revoke(RepositoryGrants.HOLDER);
        if (!repository.acquire()) {
            return false;
        }
        var restic = restic(new Changes(this, now -> !now.unconfirmed(), true));
        boolean repaired = restic.run("repair", "index").status() == 0;
        var packs = summary.getValue("broken_packs") instanceof JsonArray broken ? broken : new JsonArray();
        for (int first = 0; first < packs.size(); first += PACKS_PER_REPAIR_MAX) {
            var arguments = Stream.concat(
                    Stream.of("repair", "packs"),
                    packs.stream().skip(first).limit(PACKS_PER_REPAIR_MAX).map(String::valueOf));
            repaired &= restic.run(arguments.toArray(String[]::new)).status() == 0;
            DiskFiles.deleteTree(directory());
        }
        repository.release();
        return repaired;
    }

    /** Deletes everything of a destroyed volume, and then its record. The repository must be acquired. */
    void delete() throws IOException {
        if (!registry.sourcesIn(volume.id()).isEmpty()
                || repository.records.foreign().stream()
                        .anyMatch(other -> other.destroyedAt().isEmpty())) {
            return;
        }
        var changes =
                new Changes(this, now -> Retention.isExpired(now, store.clock().instant()), false);
        for (var path : repository.objects.listAll().keySet()) {
            changes.delete(path);
        }
        changes.apply(repository.records::deleteAll);
        registry.submit(new VolumeChange.Forget(volume.id()));
    }

    Path directory() {
        return store.scratch().resolve(volume.id());
    }

    private void requireRepository() throws IOException {
        if (!repository.objects.listAll().containsKey(RepositoryObjects.CONFIG)) {
            throw RepositoryGrants.missingRepository();
        }
    }

    private Restic restic(RepositoryView view) throws IOException {
        return new Restic(
                new RestProtocol(repository.objects, view), repository.records.password(), directory(), false);
    }

    private void require(Predicate<NamedVolume> condition) {
        if (registry.held() || !registry.matches(volume.id(), condition)) {
            throw new CancellationException("The volume is needed for something else.");
        }
    }

    /** Hides snapshots that the registry does not list, whose damage does not matter. */
    private record Recorded(Set<String> snapshotIds, RepositoryView access) implements RepositoryView {
        @Override
        public void check() {
            access.check();
        }

        @Override
        public boolean shows(String path) {
            return Retention.showsOnly(snapshotIds, path);
        }
    }

    /** Allows changes while the repository is acquired, the record meets a condition and no other master can lead. */
    private record Changes(MaintenanceRun run, Predicate<NamedVolume> condition, boolean keepsData)
            implements RepositoryView {
        @Override
        public void check() {
            run.require(now -> run.repository.isAcquired() && condition.test(now));
        }

        @Override
        public void write(String path, InputStream content, long length) throws IOException {
            apply(() -> run.repository.objects.put(path, content, length));
        }

        @Override
        public void delete(String path) throws IOException {
            var objects = run.repository.objects;
            apply(
                    keepsData && path.startsWith(RepositoryObjects.DATA)
                            ? () -> objects.setAside(path)
                            : () -> objects.delete(path));
        }

        void apply(Repository.Change change) throws IOException {
            run.repository.change(() -> {
                run.registry.requireLease();
                check();
                change.run();
            });
        }
    }
}
