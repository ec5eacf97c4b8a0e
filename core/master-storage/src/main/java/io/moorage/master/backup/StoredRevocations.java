package io.moorage.master.backup;

import io.moorage.api.store.ObjectStore;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.change.IssuedToken;
import java.io.IOException;
import java.util.List;

/**
 * The markers of revoked and used tokens beside the backups, so that restoring an older backup revives no token. Each object
 * {@code backups/KEY_ID/revoked/HASH} is an encrypted list that never changes; the union of all counts. All methods block.
 */
public record StoredRevocations(BackupRepository repository) {
    private static final RecordCodec<Markers> CODEC = RecordCodec.json(Markers.class);

    /** The content of one object. */
    public record Markers(List<IssuedToken> markers) {}

    public List<String> keys() throws IOException {
        return repository.store().list(directory()).stream()
                .map(ObjectStore.Entry::key)
                .toList();
    }

    public List<IssuedToken> read(String key) throws IOException {
        try {
            return CODEC.decode(repository.read(key)).markers();
        } catch (CodecException e) {
            throw new DamagedBackupException(key, "needs a newer version of Moorage", e);
        }
    }

    /** Writes one object that contains the markers of the given ones, deletes those, and returns its key. */
    String replace(List<String> keys, List<IssuedToken> markers) throws IOException {
        var content = CODEC.encode(new Markers(markers));
        var key = directory() + "/" + repository.chunkId("revoked", content);
        repository.write(key, content);
        for (var old : keys) {
            if (!old.equals(key)) {
                repository.store().delete(old);
            }
        }
        return key;
    }

    private String directory() {
        return repository.directory() + "/revoked";
    }
}
