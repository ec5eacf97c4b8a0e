package io.moorage.master.bundles;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the objects of bundles for a backup or a restore. Blocks. */
public record BundleObjects(ObjectStore store) {
    /** More than a part or a manifest can have. */
    private static final int BYTES_MAX = 2 * BundleManifest.PART_BYTES_MAX;

    /** Returns the keys of the stored manifests that have one of the digests. */
    public List<String> manifests(Set<String> digests) throws IOException {
        var found = new ArrayList<String>();
        for (var marker : store.list(BundleKeys.MARKERS)) {
            store.list(new BundleKeys(digest(marker.key())).manifests()).stream()
                    .map(ObjectStore.Entry::key)
                    .filter(key -> digests.contains(digest(key)))
                    .forEach(found::add);
        }
        return found;
    }

    /** Returns the keys of all objects of a bundle. Fails like {@link #read}. */
    public List<String> keys(String manifestKey) throws IOException {
        var manifest = BundleManifest.decode(read(manifestKey));
        var keys = BundleKeys.of(manifest.role());
        return Stream.concat(
                        Stream.of(keys.marker(), manifestKey),
                        manifest.parts().stream().map(part -> keys.part(part.sha256())))
                .toList();
    }

    /** Returns an object, or throws a {@link NoSuchFileException} if it is missing or does not match the digest in its key. */
    public byte[] read(String key) throws IOException {
        var content = store.read(key, 0, BYTES_MAX);
        if (!BundleManifest.digest(content).equals(digest(key))) {
            throw new NoSuchFileException(key, null, "its content is damaged");
        }
        return content;
    }

    public static String digest(String key) {
        return BundleKeys.lastName(key);
    }

    public static String describeLoss(String manifestKey) {
        return "Bundle '%s' is missing or damaged, and must be uploaded again."
                .formatted(BundleManifest.idOf(digest(manifestKey)));
    }
}
