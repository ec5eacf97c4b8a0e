package io.moorage.master.storage;

import io.moorage.master.server.HttpException;
import io.moorage.master.stores.StoreConfig;
import io.moorage.master.stores.StorePurpose;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.stores.StoreSite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Checks a change of the stores' settings on the leader. The default store moves by itself. Any other store is refused at its new
 * location until its marker is there, so nothing is written while an operator copies it. Blocks.
 */
public record StoreChanges(ClusterStores stores) {
    /** Returns what the operator must know or do. Throws an {@link HttpException} if the change could lose objects. */
    public List<String> check(StoreConfig before, StoreConfig after) {
        var notes = new ArrayList<String>();
        for (var purpose : StorePurpose.values()) {
            var from = stores.site(purpose, before);
            var to = stores.site(purpose, after);
            boolean hadOwn = before.location(purpose).isPresent();
            boolean hasOwn = after.location(purpose).isPresent();
            if (from.equals(to) || !(hadOwn || hasOwn)) {
                continue;
            }
            try {
                boolean same =
                        hasOwn && probe(to, from, hadOwn || before.archive().isPresent());
                if (purpose != StorePurpose.MAIN && hadOwn != hasOwn && !same) {
                    separateOrJoin(purpose, from, to).ifPresent(notes::add);
                }
                if (hasOwn) {
                    relocate(purpose, from, to, same).ifPresent(notes::add);
                } else if (purpose == StorePurpose.MAIN) {
                    requireDefaultStore(to);
                }
            } catch (IOException e) {
                throw rejection(
                        purpose, e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
            }
        }
        if (before.backsUpToArchive() && before.backups().equals(after.backups()) && !after.backsUpToArchive()) {
            notes.add("Backups still go to '%s'. To change that, run 'moor settings unset backups'."
                    .formatted(after.backups().orElseThrow()));
        }
        return notes;
    }

    /** Throws unless the new store takes an object, and returns whether that shows in the former store too. */
    private static boolean probe(StoreSite to, StoreSite from, boolean compare) throws IOException {
        var key = "cluster/probe-" + UUID.randomUUID();
        to.own().put(key, InputStream.nullInputStream(), 0);
        try {
            return compare && from.own().read(key, 0, 1).length == 0;
        } catch (IOException absentOrDown) {
            return false;
        } finally {
            to.own().delete(key);
        }
    }

    private Optional<String> separateOrJoin(StorePurpose purpose, StoreSite from, StoreSite to) throws IOException {
        if (purpose == StorePurpose.BACKUPS) {
            return Optional.of(
                    "Earlier backups stay in '%s', where 'moor restore --from' reads them.".formatted(from.location()));
        }
        if (!stores.bundles().neverHeld("bundles") || !stores.bundles().neverHeld("checkpoints")) {
            var current = stores.inUse(purpose);
            if (!current.isMissing() && StoreEvidence.hasBundles(current)) {
                throw rejection(
                        purpose,
                        "'%s' has uploads or checkpoints. Stop the masters, copy its directories 'bundles' and 'checkpoints' to '%s', and start them with --bundles and that location."
                                .formatted(from.location(), to.location()));
            }
        }
        return Optional.empty();
    }

    private Optional<String> relocate(StorePurpose purpose, StoreSite from, StoreSite to, boolean same)
            throws IOException {
        var guard = stores.guardOf(purpose);
        // A restored default store has objects, but no record until its first use.
        if (purpose == StorePurpose.MAIN
                && guard.record().isEmpty()
                && from.equals(stores.defaultStore())
                && Files.isDirectory(Path.of(from.location()))) {
            guard.check();
        }
        var record = guard.record();
        if (record.isEmpty() || same) {
            return Optional.empty();
        }
        if (to.find(record.get()).isPresent()) {
            if (hasMarker(from, record.get())) {
                throw rejection(
                        purpose,
                        "'%s' has a copy of the store, which may lack newer objects. Delete its directory '%s', and retry."
                                .formatted(to.location(), StoreRecord.MARKERS));
            }
            return Optional.empty();
        }
        return Optional.of(
                record.get().directory().isEmpty()
                        ? "The store is paused until you have copied all of '%s' to '%s', with the directory '%s' last. To cancel, set the former value."
                                .formatted(from.location(), to.location(), StoreRecord.MARKERS)
                        : "The store is paused while its master moves it to '%s', which all masters must share. 'moor doctor' shows when it is back."
                                .formatted(to.location()));
    }

    /** A store that cannot be reached, such as one whose credentials have expired, is not in use. */
    private static boolean hasMarker(StoreSite site, StoreRecord record) {
        try {
            return site.find(record).isPresent();
        } catch (IOException down) {
            return false;
        }
    }

    private void requireDefaultStore(StoreSite site) throws IOException {
        var record = stores.main.record();
        if (record.isPresent() && site.find(record.get()).isEmpty()) {
            throw rejection(
                    StorePurpose.MAIN,
                    "The store cannot move back into a master's data. Set another location instead.");
        }
    }

    private static HttpException rejection(StorePurpose purpose, String cause) {
        return new HttpException(409, "Cannot change the store in '%s'. %s".formatted(purpose.setting(), cause));
    }
}
