package io.moorage.master.storage;

import io.moorage.api.Epoch;
import io.moorage.api.store.ObjectStore;
import io.moorage.api.volume.DataLoss;
import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.effect.Ticket;
import io.moorage.link.volume.NamedVolume;
import io.moorage.master.backup.DamagedBackupException;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.HttpException;
import io.moorage.master.snapshots.StoredSnapshots;
import io.moorage.master.storecopy.CopiedStore;
import io.moorage.master.storecopy.StoreCopies;
import io.moorage.master.stores.GuardedStore;
import io.moorage.master.stores.ObjectStream;
import io.moorage.protocol.api.StoreApi;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An operator's decision that a store, or some of its snapshots, will not come back. It deletes nothing from any store. Blocks.
 *
 * @param onReplaced drops what the leader knows of the content of its stores
 */
public record StoreReplacement(
        MasterLoop loop, ClusterStores stores, StoreCopies copies, RecoveryKey key, Runnable onReplaced) {
    /** The request does not name all that is lost. */
    static final class UnconfirmedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient List<DataLoss> losses;

        UnconfirmedException(List<DataLoss> losses) {
            super(DataLoss.refusal("accept the store", losses));
            this.losses = losses;
        }
    }

    /** Throws an {@link HttpException} if nothing is lost. */
    synchronized StoreApi.StoreAccepted accept(Set<String> lose) throws IOException {
        var published = loop.published();
        var epoch = published.epoch().orElseThrow(() -> new HttpException(503, "This master is not the leader."));
        var missing = new ArrayList<GuardedStore>();
        for (var store : stores.all()) {
            if (store.isMissing()) {
                missing.add(store);
            }
        }
        var main = missing.contains(stores.main) ? stores.main.site().own() : stores.main;
        var copyDirectory = missing.contains(stores.main)
                ? CopiedStore.find(stores.data, stores.main.record(), key)
                : Optional.<Path>empty();
        var copy = copyDirectory.isPresent()
                ? Optional.of(new CopiedStore(copyDirectory.get(), key))
                : Optional.<CopiedStore>empty();
        var sources = Stream.<ObjectStore>concat(Stream.of(main), copy.stream()).toList();
        var lost = new LinkedHashMap<NamedVolume, Set<String>>();
        for (var volume : published.state().decided().volumes().byId().values()) {
            var ids = StoredSnapshots.missing(volume, sources);
            if (!ids.isEmpty()) {
                lost.put(volume, ids);
            }
        }
        var losses = new ArrayList<DataLoss>();
        missing.forEach(store -> losses.add(lossOf(store, copy.isPresent())));
        lost.forEach((volume, ids) -> losses.add(new DataLoss(
                name(volume),
                "%d of the %d snapshots of volume '%s'"
                        .formatted(ids.size(), volume.snapshots().size(), name(volume)))));
        if (losses.isEmpty()) {
            throw new HttpException(409, "The store is the cluster's, and has all recorded snapshots.");
        }
        if (!DataLoss.allNamed(losses, lose)) {
            throw new UnconfirmedException(losses);
        }

        var warnings = new ArrayList<String>();
        if (copy.isPresent()) {
            fill(main, copy.get(), warnings);
        }
        for (var store : missing) {
            store.adopt();
            onReplaced.run();
        }
        stores.check();
        boolean held = published.state().decided().held();
        if (!held) {
            lost.forEach((volume, ids) -> forget(epoch, volume, ids));
        } else if (!lost.isEmpty()) {
            warnings.add(
                    "The cluster is on hold, so lost snapshots stay listed. Repeat this after 'moor restore --confirm'.");
        }
        return new StoreApi.StoreAccepted(
                missing.stream().map(store -> store.site().location()).toList(),
                copyDirectory.map(Path::toString),
                held
                        ? List.of()
                        : lost.keySet().stream().map(StoreReplacement::name).toList(),
                warnings);
    }

    private DataLoss lossOf(GuardedStore store, boolean leaderHasCopy) {
        var location = store.site().location();
        boolean main = store.equals(stores.main);
        if (main && leaderHasCopy) {
            return new DataLoss(
                    location, "the logs in the missing store, and all that is newer than the leader's copy of it");
        }
        var advice = main && copies.isLocal() ? ". " + howToUseCopy(copies.copy(), stores.data) : "";
        return new DataLoss(
                location,
                "the backups, uploads and logs that are missing from '%s'; the leader has no copy of them%s"
                        .formatted(location, advice));
    }

    /** A leader knows only of the copies that were updated since it started. */
    static String howToUseCopy(Optional<StoreApi.StoreCopyStatus> known, Path data) {
        var source = known.map(copy -> "the directory '%s' from host '%s'".formatted(copy.directory(), copy.host()))
                .orElse("the content of another host's DATA/%s, if one has it,".formatted(StoreCopy.DIRECTORY));
        return "To keep the backups, uploads and snapshots, first copy %s into '%s' on the leader"
                .formatted(source, data.resolve(StoreCopy.DIRECTORY));
    }

    private static void fill(ObjectStore target, CopiedStore copy, List<String> warnings) throws IOException {
        warnings.addAll(copy.warnings());
        for (var object : copy.all()) {
            try {
                target.read(object.key(), 0, 1);
            } catch (NoSuchFileException absent) {
                try {
                    target.put(object.key(), new ObjectStream(copy, object.key(), 0, object.size()), object.size());
                } catch (DamagedBackupException e) {
                    warnings.add("The copy of '%s' is damaged, and was left out.".formatted(object.key()));
                }
            }
        }
    }

    /** The registry never drops the newest snapshot that it believes to be intact. */
    private void forget(Epoch epoch, NamedVolume volume, Set<String> ids) {
        Stream.of(
                        new VolumeChange.Verified(volume.id(), Set.of(), ids, "an operator has accepted their loss"),
                        new VolumeChange.ForgetSnapshots(volume.id(), ids))
                .forEach(change -> loop.insist(epoch, new Command.ChangeVolume(new Ticket(0), change)));
    }

    private static String name(NamedVolume volume) {
        return volume.role().value() + "/" + volume.name();
    }
}
