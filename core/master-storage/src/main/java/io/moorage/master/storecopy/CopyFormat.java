package io.moorage.master.storecopy;

import io.moorage.api.store.ObjectKeys;
import io.moorage.master.backup.BackupCipher;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.stores.StoreRecord;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;

/**
 * The names and segments of a copy, which reveal only sizes without the recovery key. An object's first segment has its key, size
 * and time, and each further one {@link #SEGMENT_BYTES} of its content.
 */
record CopyFormat(RecoveryKey key) {
    static final int SEGMENT_BYTES = 1 << 20;

    String storeName(StoreRecord store) {
        return digest("copy of store", store.id(), 8);
    }

    String keyName(String objectKey) {
        return digest("copy of key", objectKey, 16);
    }

    String name(StoreDirectory.Stored object) {
        return keyName(object.key()) + "." + digest("copy of version", header(object), 8);
    }

    static long segments(StoreDirectory.Stored object) {
        return 1 + Math.ceilDiv(object.size(), SEGMENT_BYTES);
    }

    static String header(StoreDirectory.Stored object) {
        return object.key() + " " + object.size() + " " + object.modified();
    }

    static StoreDirectory.Stored parseHeader(byte[] header) {
        var fields = new String(header, StandardCharsets.UTF_8).split(" ", -1);
        return new StoreDirectory.Stored(
                ObjectKeys.checked(fields[0]), Long.parseLong(fields[1]), Instant.parse(fields[2]));
    }

    byte[] encrypt(String name, long segment, byte[] content) throws IOException {
        return new BackupCipher(key).encrypt("copy/" + name + "/" + segment, content);
    }

    byte[] decrypt(String name, long segment, byte[] content) throws IOException {
        return new BackupCipher(key).decrypt("copy/" + name + "/" + segment, content);
    }

    private String digest(String purpose, String text, int bytes) {
        return HexFormat.of().formatHex(key.derive(purpose, text.getBytes(StandardCharsets.UTF_8)), 0, bytes);
    }
}
