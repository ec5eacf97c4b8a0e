package io.moorage.master.stores;

import java.io.IOException;
import java.util.Optional;

/** The registry's record of one store. Thread-safe. */
public interface StoreRegistry {
    /** Returns the record, if this cluster has used the store. */
    Optional<StoreRecord> read();

    boolean leads();

    /** Commits a record. Blocks, and fails unless this master leads. */
    void write(String id, String directory) throws IOException;
}
