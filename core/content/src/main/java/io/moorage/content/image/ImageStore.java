package io.moorage.content.image;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import java.io.IOException;
import java.util.List;

/** The cluster's store, as one upload of an image sees it. Blocks; thread-safe. */
public interface ImageStore {
    /** Stores the bundle if its role has all parts, and returns the digests of those that it lacks. */
    List<String> create(BundleManifest manifest) throws IOException, InterruptedException;

    /** Stores a part that {@link #create} has returned. */
    void put(Part part, byte[] content) throws IOException, InterruptedException;
}
