package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import io.moorage.codec.RecordCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * What the registry knows of a store. The store proves its identity with an empty object that is named by the ID.
 *
 * @param cluster the cluster that wrote the record; one that was restored from its backup has to look at the store again
 * @param directory the default store's path on the master that has it, or empty for a store that a flag names
 */
public record StoreRecord(String id, String cluster, String directory) {
    public static final String MARKERS = "cluster/ids";
    public static final RecordCodec<StoreRecord> CODEC = RecordCodec.cbor(StoreRecord.class);

    static String marker(String id) {
        return MARKERS + "/" + id;
    }

    boolean isIn(ObjectStore store) throws IOException {
        try {
            store.read(marker(id), 0, 1);
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    public boolean isIn(Path root) {
        return Files.exists(root.resolve(marker(id)));
    }

    /** Omits the ID, which lets a caller use the default store in a cluster without a secret. */
    @Override
    public String toString() {
        return "StoreRecord";
    }
}
