package io.moorage.api.store;

import io.moorage.api.Stable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.pf4j.ExtensionPoint;

/**
 * A store for the logs and outputs of tasks. Only masters call it, and all of them use the same location.
 *
 * <p>A key is a path of at most 8 names. A name has 1 to 200 letters, digits, dots, hyphens and underscores, and does not start
 * with a dot. No key is a directory of another key.
 *
 * <p>Calls are concurrent and may block, but must fail if the store is silent for a minute. The master repeats a failed call
 * later. It shows an exception's message to operators, so the message must not contain credentials.
 */
@Stable
public interface ObjectStore extends ExtensionPoint {
    /** An object and its size in bytes. */
    record Entry(String key, long size) {}

    /** Returns the scheme of the locations that this store serves, such as {@code s3}. A directory has the scheme {@code file}. */
    String scheme();

    /**
     * Selects the location. Called once, before the methods below. It must succeed while the store is down.
     *
     * @param location what follows {@code SCHEME://}, such as {@code BUCKET/PREFIX} or an absolute path
     * @throws IllegalArgumentException if the location is invalid; the master then does not start
     */
    void open(String location);

    /**
     * Creates or replaces an object durably. Readers see all of it or none of it, also if the call fails or the process dies.
     *
     * @param content can be read once; the call fails if it throws or ends before {@code length} bytes
     */
    void put(String key, InputStream content, long length) throws IOException;

    /**
     * Returns a part of an object, which is shorter than {@code length} only at the object's end.
     *
     * @throws java.nio.file.NoSuchFileException if the object does not exist
     */
    byte[] read(String key, long offset, int length) throws IOException;

    /** Returns the objects directly in a directory, in any order. The directory is a key, and need not exist. */
    List<Entry> list(String directory) throws IOException;

    /** Deletes an object if it exists. */
    void delete(String key) throws IOException;
}
