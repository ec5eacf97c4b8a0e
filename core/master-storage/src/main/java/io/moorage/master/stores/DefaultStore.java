package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import io.moorage.codec.DiskFiles;
import io.moorage.master.peers.MasterAddress;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The store of masters without {@code --archive}: a directory in the data of the master that first needed it. All masters use that
 * one, by its path if they share the host, and otherwise through its master. The plugin is loaded on first use. Thread-safe; blocks.
 */
public final class DefaultStore implements StoreSite, AutoCloseable {
    private static final String MOVING = "cluster/moving";

    private final Path directory;
    private final Opener opener;
    private final Function<StoreRecord, List<PeerStore>> peers;
    private final Map<Path, StoreZips> opened = new HashMap<>();

    /** Loads the store of a location. */
    public interface Opener {
        StoreZips open(String location) throws IOException;
    }

    /** {@code peers} returns the store as each of the other masters would serve it. */
    public DefaultStore(Path directory, Opener opener, Function<StoreRecord, List<PeerStore>> peers) {
        this.directory = directory.toAbsolutePath().normalize();
        this.opener = opener;
        this.peers = peers;
    }

    @Override
    public Optional<ObjectStore> find(StoreRecord record) throws IOException {
        var local = directoryOf(record);
        if (local.isPresent()) {
            return Optional.of(open(local.get()));
        }
        for (var peer : peers.apply(record)) {
            try {
                if (record.isIn(peer)) {
                    return Optional.of(peer);
                }
            } catch (IOException elsewhere) {
                // This master is down or does not have the store.
            }
        }
        return Optional.empty();
    }

    /** Returns whether the store may be in the data of no other master than this one. {@code self} is the caller's address. */
    public boolean mayLeaveWith(MasterAddress leaving, MasterAddress self, StoreRecord record) {
        boolean here = record.isIn(directory);
        if (record.directory().isEmpty() || (here && !leaving.equals(self))) {
            return false;
        }
        boolean possible = here;
        for (var peer : peers.apply(record)) {
            boolean leaves = peer.master().equals(leaving);
            try {
                if (record.isIn(peer) && !leaves) {
                    return false;
                }
                possible |= leaves;
            } catch (IOException e) {
                possible |= leaves && !(e instanceof PeerStore.OtherStoreException);
            }
        }
        return possible;
    }

    /** Returns the store's directory, if it is on this host. */
    public Optional<Path> directoryOf(StoreRecord record) {
        return record.directory().isEmpty()
                ? Optional.empty()
                : Stream.of(directory, Path.of(record.directory()))
                        .filter(record::isIn)
                        .findFirst();
    }

    @Override
    public ObjectStore own() throws IOException {
        return open(directory);
    }

    @Override
    public String recordedDirectory() {
        return location();
    }

    @Override
    public String location() {
        return directory.toString();
    }

    @Override
    public String causesOfLoss() {
        return "the master that has it is down, its directory was emptied, or the setting 'archive' was removed. Start that master, or restore the directory or the setting";
    }

    /**
     * Moves the objects into the store that the setting {@code archive} now names, if this master has them. The marker leaves first
     * and arrives last, so no master uses a part of the store. Nothing is deleted before that, so an interrupted move can have
     * another target.
     *
     * @param moved selects the keys that belong in the target
     */
    public void moveTo(ObjectStore target, StoreRecord record, Predicate<String> moved) throws IOException {
        var moving = directory.resolve(MOVING);
        if (record.directory().isEmpty() || !(record.isIn(directory) || Files.exists(moving))) {
            return;
        }
        if (record.isIn(target)) {
            Files.deleteIfExists(moving);
            return;
        }
        if (record.isIn(directory)) {
            // A target that takes nothing must leave this store usable without the setting.
            target.put(MOVING, InputStream.nullInputStream(), 0);
            target.delete(MOVING);
            DiskFiles.replaceWith(directory.resolve(StoreRecord.marker(record.id())), moving);
        }
        var objects = new StoreDirectory(directory)
                .listWithLogs().stream()
                        .filter(object -> !object.key().equals(MOVING) && moved.test(object.key()))
                        .toList();
        for (var object : objects) {
            try (var in = Files.newInputStream(directory.resolve(object.key()))) {
                target.put(object.key(), in, object.size());
            }
        }
        target.put(StoreRecord.marker(record.id()), InputStream.nullInputStream(), 0);
        Files.delete(moving);
        DiskFiles.sync(moving.resolveSibling(""));
        for (var object : objects) {
            Files.deleteIfExists(directory.resolve(object.key()));
        }
    }

    private synchronized ObjectStore open(Path root) throws IOException {
        var zips = opened.get(root);
        if (zips == null) {
            zips = opener.open(root.toString());
            opened.put(root, zips);
        }
        return new LocalStore(zips.store(), new StoreDirectory(root), root.resolveSibling("."));
    }

    @Override
    public synchronized void close() {
        opened.values().forEach(StoreZips::close);
    }
}
