package io.moorage.master.bundles;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.stores.StoreZips;
import io.moorage.master.stores.WatchedStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/** Chooses and opens the store of bundles and checkpoints: a shared one, or else the directory of a single master. Thread-safe. */
public final class BundleStore implements AutoCloseable {
    private static final List<String> MOVE_ORDER =
            List.of("bundles/roles", "bundles/manifests", "bundles/parts", "checkpoints");

    private final ReentrantLock lock = new ReentrantLock();
    private final Optional<ObjectStore> shared;
    private final Path ownDirectory;
    private final Opener opener;
    private final String name;
    private volatile Optional<StoreZips> opened = Optional.empty();
    private volatile boolean moved;

    /** Loads the store of a location. */
    public interface Opener {
        StoreZips open(String location) throws IOException;
    }

    /** Opens a configured location at once, so that an invalid one stops the master's start. */
    public BundleStore(BundleConfig config, Optional<ObjectStore> archive, Path ownDirectory, Opener opener)
            throws IOException {
        this.ownDirectory = ownDirectory.toAbsolutePath().normalize();
        this.opener = opener;
        if (config.location().isPresent()) {
            opened = Optional.of(opener.open(config.location().get()));
        }
        name = opened.isPresent() ? "--bundles" : archive.isPresent() ? "--archive" : "the master's data directory";
        shared = opened.map(StoreZips::store).or(() -> archive);
        moved = shared.isEmpty() || MOVE_ORDER.stream().noneMatch(this::hasOwnDirectory);
    }

    public Optional<String> stall() {
        return shared.or(() -> opened.map(StoreZips::store)).flatMap(store -> WatchedStore.stall(store, name));
    }

    public boolean isShared() {
        return shared.isPresent();
    }

    /** Returns the store. The first call may take long, because it moves this master's own bundles into a shared store. */
    public ObjectStore get() throws IOException {
        if (shared.isPresent() && moved) {
            return shared.get();
        }
        lock.lock();
        try {
            if (shared.isPresent()) {
                moveOwnBundles(shared.get());
                return shared.get();
            }
            if (opened.isEmpty()) {
                opened = Optional.of(opener.open(ownDirectory.toString()));
            }
            return opened.get().store();
        } finally {
            lock.unlock();
        }
    }

    private void moveOwnBundles(ObjectStore target) throws IOException {
        if (!moved && !isOwnDirectory(target)) {
            for (var directory : MOVE_ORDER) {
                for (var file : files(ownDirectory.resolve(directory))) {
                    try (var in = Files.newInputStream(file)) {
                        target.put(ownDirectory.relativize(file).toString(), in, Files.size(file));
                    }
                    Files.delete(file);
                }
            }
        }
        moved = true;
    }

    /** The shared location can be this directory under another name, and a move would then delete every bundle. */
    private boolean isOwnDirectory(ObjectStore target) throws IOException {
        var key = "bundles/probe-" + UUID.randomUUID();
        target.put(key, new ByteArrayInputStream(new byte[1]), 1);
        boolean same = Files.exists(ownDirectory.resolve(key));
        target.delete(key);
        return same;
    }

    private List<Path> files(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var all = Files.walk(directory)) {
            return all.filter(file -> Files.isRegularFile(file)
                            && ObjectKeys.isValid(ownDirectory.relativize(file).toString()))
                    .toList();
        }
    }

    /** Returns the free space for bundles if they are on the disk of this master's data. */
    public OptionalLong ownUsableBytes() throws IOException {
        var existing = ownDirectory;
        while (existing != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        return isShared() || existing == null
                ? OptionalLong.empty()
                : OptionalLong.of(Files.getFileStore(existing).getUsableSpace());
    }

    /** Returns whether this master's own directory has ever held a bundle. */
    boolean hasOwnBundles() {
        return hasOwnDirectory(BundleKeys.MARKERS);
    }

    /** Returns whether this master's own directory has ever held an object below the key. */
    public boolean hasOwnDirectory(String key) {
        return Files.isDirectory(ownDirectory.resolve(key));
    }

    @Override
    public void close() {
        opened.ifPresent(StoreZips::close);
    }
}
