package io.moorage.master.snapshots;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.link.volume.NamedVolume;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The copies of one volume's record in the store, which also hold the password of its repository. Thread-safe; blocks.
 *
 * <p>Each is encrypted with two keys of secrets. The derived key is in every backup, however old. The rotated key, if there is one,
 * outlasts a replacement of the cluster secret.
 */
final class RecordCopies {
    static final String INDEX = "volumes/index";

    /** How long the record of another cluster, such as the original of a restore drill, protects its snapshots. */
    static final Duration FOREIGN_AGE_MAX = Duration.ofDays(7);

    private static final int VERSION = 1;
    private static final int BYTES_MAX = 4 << 20;
    private static final Pattern NAME = Pattern.compile(".*/([0-9]{1,18})\\.([0-9]{1,18})\\.([\\w-]+)");
    private static final RecordCodec<Envelope> ENVELOPES = RecordCodec.cbor(Envelope.class);
    private static final RecordCodec<Content> CONTENTS = RecordCodec.cbor(Content.class);

    private final SnapshotStore store;
    private final VolumeRegistry registry;
    private final String volumeId;
    private Optional<Saved> saved = Optional.empty();

    /** A stored object, with one ciphertext of the content for each key ID. */
    record Envelope(int version, Map<String, Blob> ciphertexts) {}

    record Content(NamedVolume volume, String password) {
        @Override
        public String toString() {
            return "Content[" + volume.id() + "]";
        }
    }

    record Name(String key, long generation, Instant at, ClusterId cluster) {}

    private record Saved(NamedVolume essentials, Set<String> keyIds) {}

    RecordCopies(SnapshotStore store, VolumeRegistry registry, String volumeId) {
        this.store = store;
        this.registry = registry;
        this.volumeId = volumeId;
    }

    /** Returns the names, the highest generation and then the newest first. */
    List<Name> names() throws IOException {
        return store.objects().list(directory()).stream()
                .map(entry -> NAME.matcher(entry.key()))
                .filter(Matcher::matches)
                .map(name -> new Name(
                        name.group(),
                        Long.parseLong(name.group(1)),
                        Instant.ofEpochMilli(Long.parseLong(name.group(2))),
                        new ClusterId(name.group(3))))
                .sorted(Comparator.comparingLong(Name::generation)
                        .thenComparing(Name::at)
                        .reversed())
                .toList();
    }

    /** Never falls back to an older copy, whose generation may have been replaced. */
    synchronized Optional<NamedVolume> newest() throws IOException {
        var names = names();
        return names.isEmpty() ? Optional.empty() : Optional.of(require(names.getFirst()));
    }

    /** Returns the recent records of other clusters that share this repository. */
    synchronized List<NamedVolume> foreign() throws IOException {
        var seen = new HashSet<>(Set.of(registry.clusterId()));
        var records = new ArrayList<NamedVolume>();
        for (var name : names()) {
            if (seen.add(name.cluster()) && isRecent(name)) {
                records.add(require(name));
            }
        }
        return records;
    }

    /** The first password is derived, so that the repository survives the loss of these copies. */
    synchronized String password() throws IOException {
        return storedPassword(names()).orElseGet(() -> store.firstPassword(volumeId));
    }

    /** Writes the registry's record if it differs from the last copy that this leader saw. */
    synchronized void update() throws IOException {
        var volume = registry.volumes().get(volumeId);
        if (volume == null
                || volume.unconfirmed()
                || registry.held()
                || Retention.isExpired(volume, store.clock().instant())) {
            return;
        }
        var essentials = volume.edit()
                .events(List.of())
                .snapshotRequest(Optional.empty())
                .move(Optional.empty())
                .build();
        var next = Optional.of(new Saved(essentials, store.keyIds()));
        if (!saved.equals(next)) {
            write(volume, next.get().keyIds());
            saved = next;
        }
    }

    private void write(NamedVolume volume, Set<String> keyIds) throws IOException {
        var names = names();
        var password = names.isEmpty()
                ? store.firstPassword(volumeId)
                : storedPassword(names).orElseThrow(() -> unreadable(names.getFirst()));
        long millis = names.stream()
                .mapToLong(name -> name.at().toEpochMilli() + 1)
                .reduce(store.clock().millis(), Math::max);
        var key = "%s/%s.%s.%s"
                .formatted(
                        directory(),
                        volume.generation(),
                        millis,
                        registry.clusterId().value());
        var content = CONTENTS.encode(new Content(volume, password));
        var ciphertexts = new HashMap<String, Blob>();
        for (var keyId : keyIds) {
            store.shareKey().accept(keyId);
            ciphertexts.put(keyId, Blob.of(store.cipher().keys().encrypt(keyId, content, key)));
        }
        var object = ENVELOPES.encode(new Envelope(VERSION, ciphertexts));
        registry.requireLease();
        if (saved.isEmpty() || names.isEmpty()) {
            store.objects().put(INDEX + "/" + volumeId, InputStream.nullInputStream(), 0);
        }
        store.objects().put(key, new ByteArrayInputStream(object), object.length);
        for (var old : names.stream()
                .filter(name -> name.cluster().equals(registry.clusterId()) || !isRecent(name))
                .skip(1)
                .toList()) {
            store.objects().delete(old.key());
        }
    }

    /** Deletes the oldest first, so that an interruption does not bring back a destroyed volume. */
    synchronized void deleteAll() throws IOException {
        for (var name : names().reversed()) {
            store.objects().delete(name.key());
        }
        store.objects().delete(INDEX + "/" + volumeId);
        saved = Optional.empty();
    }

    private Optional<String> storedPassword(List<Name> names) throws IOException {
        for (var name : names) {
            var content = read(name);
            if (content.isPresent()) {
                return content.map(Content::password);
            }
        }
        return Optional.empty();
    }

    private NamedVolume require(Name name) throws IOException {
        return read(name).orElseThrow(() -> unreadable(name)).volume();
    }

    private Optional<Content> read(Name name) throws IOException {
        var object = store.objects().read(name.key(), 0, BYTES_MAX);
        try {
            var envelope = ENVELOPES.decode(object);
            if (envelope.version() != VERSION || envelope.ciphertexts() == null) {
                return Optional.empty();
            }
            var content = envelope.ciphertexts().entrySet().stream()
                    .flatMap(entry ->
                            store
                                    .cipher()
                                    .keys()
                                    .decrypt(entry.getKey(), entry.getValue().toBytes(), name.key())
                                    .stream())
                    .findFirst();
            return content.isEmpty() ? Optional.empty() : Optional.of(CONTENTS.decode(content.get()));
        } catch (CodecException damaged) {
            return Optional.empty();
        }
    }

    private static IOException unreadable(Name name) {
        return new IOException(
                "The store's object '%s' is damaged, is from a newer release, or needs a key that this master lacks. Restore 'secret-keys' or the previous cluster secret, or move the object out of the store."
                        .formatted(name.key()));
    }

    private boolean isRecent(Name name) {
        return name.at().plus(FOREIGN_AGE_MAX).isAfter(store.clock().instant());
    }

    private String directory() {
        return "volumes/" + volumeId + "/records";
    }
}
