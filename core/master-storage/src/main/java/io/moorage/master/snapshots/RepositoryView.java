package io.moorage.master.snapshots;

import io.moorage.master.server.HttpException;
import java.io.IOException;
import java.io.InputStream;

/** What one user of a repository may do, which by default is only to read. Its methods reject with an {@link HttpException}. */
interface RepositoryView {
    /** Throws once the access has ended. Does not block. */
    void check();

    default boolean shows(String path) {
        return true;
    }

    default void write(String path, InputStream content, long length) throws IOException {
        throw new HttpException(403, "This grant does not allow writing.");
    }

    default void delete(String path) throws IOException {
        throw new HttpException(403, "Only the leading master deletes snapshots.");
    }
}
