package io.moorage.master.stores;

import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Where a master looks for a store. Thread-safe; blocks. */
public interface StoreSite {
    /** Returns the store with the record's marker, if it is there. */
    Optional<ObjectStore> find(StoreRecord record) throws IOException;

    /** Returns the store that this master uses if the cluster has none yet. */
    ObjectStore own() throws IOException;

    /** Returns the value for {@link StoreRecord#directory}. Does not block. */
    String recordedDirectory();

    /** Returns the location of {@link #own}, for operators. Does not block. */
    String location();

    /** Returns the causes and fixes for a store that is not there, without a location. Does not block. */
    String causesOfLoss();

    /** Returns a store, which it opens on first use. */
    interface Source {
        ObjectStore open() throws IOException;
    }

    /** A store that a setting names. */
    record Configured(String location, Source source) implements StoreSite {
        @Override
        public ObjectStore own() throws IOException {
            return source.open();
        }

        @Override
        public Optional<ObjectStore> find(StoreRecord record) throws IOException {
            var own = own();
            try {
                return record.isIn(own) ? Optional.of(own) : Optional.empty();
            } catch (IOException e) {
                if (StoreLocations.directory(location).filter(Files::notExists).isPresent()) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        @Override
        public String recordedDirectory() {
            return "";
        }

        @Override
        public String causesOfLoss() {
            return "it is unmounted, was emptied or replaced, or is still being moved. Mount it, or copy all of it to its new location";
        }
    }
}
