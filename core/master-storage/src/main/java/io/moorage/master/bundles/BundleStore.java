package io.moorage.master.bundles;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.stores.EncryptedStore;
import io.moorage.master.stores.GuardedStore;
import io.moorage.master.stores.StoreRecord;
import io.moorage.master.stores.WatchedStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** The store of bundles and checkpoints. It takes over those that a master has in its own directory. Thread-safe. */
public final class BundleStore {
    /** The directory that has an object for each role with bundles. */
    public static final String ROLES = BundleKeys.MARKERS;

    /** The directory that has an object for each engine with checkpoints. */
    public static final String ENGINES = "checkpoints/directories";

    /** The parent of each engine's directory. */
    public static final String ENGINE_FILES = "checkpoints/files";

    private static final List<String> MOVE_ORDER = List.of(ROLES, "bundles/manifests", "bundles/parts", "checkpoints");

    private final ReentrantLock lock = new ReentrantLock();
    private final ObjectStore store;
    private final Path ownDirectory;
    private final Supplier<Optional<GuardedStore>> byDefault;
    private volatile boolean moved;

    /**
     * Reads nothing from the store.
     *
     * @param byDefault the guard of the store, if it is the default one
     */
    public BundleStore(ObjectStore store, Path ownDirectory, Supplier<Optional<GuardedStore>> byDefault) {
        this.store = store;
        this.ownDirectory = ownDirectory.toAbsolutePath().normalize();
        this.byDefault = byDefault;
        reset();
    }

    /** Looks at this master's own directory again, because the store has changed. */
    public void reset() {
        moved = MOVE_ORDER.stream().noneMatch(this::hasOwnDirectory);
    }

    /** Returns whether an object belongs in this store. */
    public static boolean owns(String key) {
        return key.startsWith("bundles/") || key.startsWith("checkpoints/");
    }

    public Optional<String> stall() {
        return WatchedStore.stall(store, "bundles");
    }

    /** Returns true if it is certain, without loading the store's plugin, that no object is below the key. */
    public boolean neverHeld(String key) {
        return isUnrecorded() && !hasOwnDirectory(key);
    }

    /** Returns the store. The first call may take long, because it moves this master's own bundles there. */
    public ObjectStore get() throws IOException {
        if (moved || isUnrecorded()) {
            return store;
        }
        lock.lock();
        try {
            // A directory with a marker is the default store itself, or one that was given up.
            if (byDefault.get().isPresent() && hasOwnDirectory(StoreRecord.MARKERS)) {
                moved = true;
            }
            moveOwnBundles();
            return store;
        } finally {
            lock.unlock();
        }
    }

    /** Returns all directories of bundles and checkpoints. Each has a marker of the same name. */
    public List<String> directories() throws IOException {
        var directories = new ArrayList<>(List.of(ROLES, ENGINES));
        for (var marker : get().list(ROLES)) {
            var keys = new BundleKeys(BundleKeys.lastName(marker.key()));
            directories.addAll(List.of(keys.manifests(), keys.parts()));
        }
        for (var marker : get().list(ENGINES)) {
            directories.add(ENGINE_FILES + "/" + BundleKeys.lastName(marker.key()));
        }
        return directories;
    }

    private boolean isUnrecorded() {
        return byDefault.get().filter(guard -> guard.record().isEmpty()).isPresent();
    }

    private void moveOwnBundles() throws IOException {
        var raw = EncryptedStore.below(store);
        if (!moved && !isOwnDirectory(raw)) {
            for (var directory : MOVE_ORDER) {
                for (var file : files(ownDirectory.resolve(directory))) {
                    var key = ownDirectory.relativize(file).toString();
                    try (var in = Files.newInputStream(file)) {
                        (EncryptedStore.isEncrypted(key) ? raw : store).put(key, in, Files.size(file));
                    } catch (NoSuchFileException movedWithTheDefaultStore) {
                        continue;
                    }
                    Files.deleteIfExists(file);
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
        return byDefault.get().isEmpty() || existing == null
                ? OptionalLong.empty()
                : OptionalLong.of(Files.getFileStore(existing).getUsableSpace());
    }

    /** Returns whether this master's own directory has ever held an object below the key. */
    private boolean hasOwnDirectory(String key) {
        return Files.isDirectory(ownDirectory.resolve(key));
    }
}
