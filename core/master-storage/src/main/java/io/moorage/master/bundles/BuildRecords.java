package io.moorage.master.bundles;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.store.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * The images that a role has built, by a digest of their inputs. A record does not keep its image, and a lost record costs only a
 * build. Blocks.
 */
record BuildRecords(ObjectStore store, Role role, int recordsMax) {
    static final int RECORDS_MAX = 1_000;

    private static final int DIGEST_LENGTH = 64;

    /** Returns the digest of the image's bundle, which may have been deleted since. */
    Optional<String> find(String key) throws IOException {
        return read(directory() + "/" + key);
    }

    /** Makes room by dropping the records whose images are gone, or else any one. */
    void put(String key, String image, Predicate<String> exists) throws IOException {
        var records = store.list(directory());
        int left = records.size();
        for (var entry : left < recordsMax ? records.subList(0, 0) : records) {
            if (read(entry.key()).filter(exists).isEmpty()) {
                store.delete(entry.key());
                left--;
            }
        }
        if (left >= recordsMax) {
            store.delete(records.get(ThreadLocalRandom.current().nextInt(left)).key());
        }
        store.put(
                directory() + "/" + key,
                new ByteArrayInputStream(image.getBytes(StandardCharsets.UTF_8)),
                DIGEST_LENGTH);
    }

    private Optional<String> read(String key) throws IOException {
        try {
            return Optional.of(new String(store.read(key, 0, DIGEST_LENGTH), StandardCharsets.UTF_8))
                    .filter(BundleManifest::isDigest);
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private String directory() {
        return "bundles/built/" + BundleKeys.of(role).roleDigest();
    }
}
