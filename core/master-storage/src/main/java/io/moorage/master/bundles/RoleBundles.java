package io.moorage.master.bundles;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.store.ObjectStore;
import io.moorage.trust.VerifiedStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The index of one role's manifests and parts, through which they are written and deleted. Not thread-safe. */
final class RoleBundles {
    /** The least that an object counts against the quota, which so also limits the size of this index. */
    static final long OBJECT_BYTES_MIN = 64 * 1024;

    private record Stored(long bytes, Instant lastUse) {}

    private final Role role;
    private final BundleKeys keys;
    private final ObjectStore store;
    private final Map<String, Stored> manifests = new HashMap<>();
    private final Map<String, Stored> parts = new HashMap<>();
    private final Map<String, Long> bundleBytes = new HashMap<>();
    private final Set<String> images = new HashSet<>();
    private long usedBytes;

    RoleBundles(Role role, ObjectStore store) {
        this.role = role;
        this.store = store;
        keys = BundleKeys.of(role);
    }

    static long charged(long bytes) {
        return Math.max(bytes, OBJECT_BYTES_MIN);
    }

    Role role() {
        return role;
    }

    long usedBytes() {
        return usedBytes;
    }

    /** Returns the size of each bundle by its manifest's digest. */
    Map<String, Long> bundles() {
        return Collections.unmodifiableMap(bundleBytes);
    }

    Optional<StoredImage> image(String digest) {
        return images.contains(digest) ? Optional.of(new StoredImage(BundleManifest.idOf(digest))) : Optional.empty();
    }

    /** Reads the index from the store. An object that is new to the index counts as just used. */
    void refresh(Instant now) throws IOException {
        // Parts first: a part that is being moved here must not be seen without its manifest.
        refresh(parts, store.list(keys.parts()), now);
        refresh(manifests, store.list(keys.manifests()), now);
        bundleBytes.keySet().retainAll(manifests.keySet());
        images.retainAll(manifests.keySet());
        for (var digest : manifests.keySet()) {
            if (!bundleBytes.containsKey(digest)) {
                read(digest).ifPresentOrElse(manifest -> describe(digest, manifest), () -> bundleBytes.put(digest, 0L));
            }
        }
        usedBytes = Stream.concat(parts.values().stream(), manifests.values().stream())
                .mapToLong(stored -> charged(stored.bytes()))
                .sum();
    }

    private static void refresh(Map<String, Stored> index, List<ObjectStore.Entry> listed, Instant now) {
        var known = Map.copyOf(index);
        index.clear();
        for (var entry : listed) {
            var digest = BundleKeys.lastName(entry.key());
            index.put(
                    digest,
                    new Stored(
                            entry.size(),
                            known.containsKey(digest) ? known.get(digest).lastUse() : now));
        }
    }

    /** Returns the distinct parts that are not stored, and keeps the others from being deleted meanwhile. */
    List<BundleManifest.Part> missing(BundleManifest manifest, Instant now) {
        var missing = new LinkedHashSet<BundleManifest.Part>();
        for (var part : manifest.parts()) {
            var stored = parts.get(part.sha256());
            if (stored == null || stored.bytes() != part.size()) {
                missing.add(part);
            } else {
                parts.put(part.sha256(), new Stored(part.size(), now));
            }
        }
        return List.copyOf(missing);
    }

    /** Records the role's name before its first object. */
    void prepare() throws IOException {
        if (usedBytes == 0) {
            write(keys.marker(), role.value().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Writes a part without changing the index. Thread-safe. */
    void writePart(BundleManifest.Part part, InputStream content) throws IOException {
        var verified = new VerifiedStream(content, part.size(), part.sha256());
        try {
            store.put(keys.part(part.sha256()), verified, part.size());
        } catch (IOException e) {
            if (verified.mismatch().isPresent()) {
                throw new IllegalArgumentException(
                        "The part's SHA-256 is '%s', not the one in the path."
                                .formatted(verified.mismatch().get()),
                        e);
            }
            throw e;
        }
    }

    void addPart(BundleManifest.Part part, Instant now) {
        add(parts, part.sha256(), new Stored(part.size(), now));
    }

    /** Stores a manifest, or renews it. */
    void putManifest(BundleManifest manifest, Instant now) throws IOException {
        var encoded = manifest.encode();
        var digest = BundleManifest.digest(encoded);
        if (!manifests.containsKey(digest)) {
            write(keys.manifest(digest), encoded);
        }
        add(manifests, digest, new Stored(encoded.length, now));
        describe(digest, manifest);
    }

    private void describe(String digest, BundleManifest manifest) {
        bundleBytes.put(digest, manifest.bytes());
        if (StoredImage.isImage(manifest)) {
            images.add(digest);
        }
    }

    private void add(Map<String, Stored> index, String digest, Stored stored) {
        var replaced = index.put(digest, stored);
        usedBytes += charged(stored.bytes()) - (replaced == null ? 0 : charged(replaced.bytes()));
    }

    /** Deletes the bundles that are not in use and were last used before the cutoff, and then such parts, except the spared digests. */
    void sweep(Set<String> inUse, Set<String> spared, Instant cutoff, Instant now) throws IOException {
        for (var entry : List.copyOf(manifests.entrySet())) {
            if (inUse.contains(entry.getKey())) {
                manifests.put(entry.getKey(), new Stored(entry.getValue().bytes(), now));
            } else if (entry.getValue().lastUse().isBefore(cutoff) && !spared.contains(entry.getKey())) {
                deleteManifest(entry.getKey());
            }
        }
        deleteParts(parts.keySet().stream()
                .filter(digest -> !spared.contains(digest))
                .filter(digest ->
                        Objects.requireNonNull(parts.get(digest)).lastUse().isBefore(cutoff)));
    }

    /** Returns the digests of the parts that no readable bundle has. */
    Set<String> looseParts() throws IOException {
        var loose = new HashSet<>(parts.keySet());
        for (var digest : manifests.keySet()) {
            read(digest).ifPresent(manifest -> manifest.parts().forEach(part -> loose.remove(part.sha256())));
        }
        return loose;
    }

    /** Deletes a bundle and the parts that no other one has. */
    void remove(String digest) throws IOException {
        var own = read(digest).map(BundleManifest::parts).orElse(List.of());
        deleteManifest(digest);
        deleteParts(own.stream().map(BundleManifest.Part::sha256));
    }

    private void deleteManifest(String digest) throws IOException {
        delete(manifests, digest, keys.manifest(digest));
        bundleBytes.remove(digest);
        images.remove(digest);
    }

    /** Deletes those of the candidates that no bundle has. */
    private void deleteParts(Stream<String> candidates) throws IOException {
        var unused = candidates.collect(Collectors.toCollection(HashSet::new));
        for (var digest : manifests.keySet()) {
            if (unused.isEmpty()) {
                return;
            }
            read(digest)
                    .orElseThrow(
                            () -> new IOException("bundle '%s' cannot be read".formatted(BundleManifest.idOf(digest))))
                    .parts()
                    .forEach(part -> unused.remove(part.sha256()));
        }
        for (var digest : unused) {
            delete(parts, digest, keys.part(digest));
        }
    }

    /** The index forgets first, because a part that it wrongly lists would never be uploaded again. */
    private void delete(Map<String, Stored> index, String digest, String key) throws IOException {
        var removed = index.remove(digest);
        usedBytes -= removed == null ? 0 : charged(removed.bytes());
        store.delete(key);
    }

    /** Returns a manifest; empty if it is damaged or of a newer format. */
    Optional<BundleManifest> read(String digest) throws IOException {
        var stored = manifests.get(digest);
        try {
            return Optional.of(BundleManifest.decode(
                    store.read(keys.manifest(digest), 0, stored == null ? 0 : (int) stored.bytes())));
        } catch (IllegalArgumentException | NoSuchFileException damaged) {
            return Optional.empty();
        }
    }

    private void write(String key, byte[] content) throws IOException {
        store.put(key, new ByteArrayInputStream(content), content.length);
    }
}
