package io.moorage.master.stores;

import io.moorage.api.Role;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.identity.Caller;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** One kind of data in the cluster's store. Each role owns its own part, which has a quota and one rule for deletion. Thread-safe. */
public interface StoreArea {
    String name();

    /** Returns what the visible roles have stored. Blocks. */
    List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException;

    /** Returns an error message if the area's store hangs. */
    Optional<String> stall();

    /** An area whose objects are read and written with grants. Only masters use the objects of the other areas. */
    interface Open extends StoreArea {
        /** Returns the grant for uploads of the caller, or throws an {@link HttpException}. */
        Grant authorizeUpload(Caller caller, Optional<Role> role);

        /** Returns the store. Blocks. */
        ObjectStore store() throws IOException;

        /** Returns the store's key for an object of a role, or throws an {@link IllegalArgumentException}. */
        String key(Role role, String name);

        /** Stores an object within the quota, or nothing of it. Blocks. */
        void write(Grant grant, String name, long size, InputStream content) throws IOException;
    }
}
