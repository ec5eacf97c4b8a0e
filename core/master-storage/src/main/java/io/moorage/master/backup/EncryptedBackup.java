package io.moorage.master.backup;

import io.moorage.codec.Sha256;
import io.moorage.trust.RecoveryKey;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The file of {@code moor backup FILE}. Like a {@link BackupFile}, it is a zip archive with a manifest and a checksum, which need no key.
 * The recovery key's ID follows. The other entries are encrypted: {@code state/N} are the parts of a {@link BackupFile}, and
 * {@code keys/PATH} are the cluster's keys.
 */
public final class EncryptedBackup {
    private static final int VERSION = 2;
    private static final String KEY_ID = "recovery-key-id";
    private static final String STATE = "state/";
    private static final String KEYS = "keys/";

    private EncryptedBackup() {}

    /** Encrypts a {@link BackupFile} together with keys, which are given by their paths in a data directory. */
    static void write(Path state, Map<String, byte[]> keys, RecoveryKey key, Path file) throws IOException {
        var inner = BackupFile.verify(state);
        var manifest = new BackupManifest(
                VERSION,
                inner.clusterId(),
                inner.takenAt(),
                inner.capabilities(),
                inner.plugins(),
                inner.missingPlugins());
        var cipher = new BackupCipher(key);
        var digest = Sha256.newDigest();
        try (var in = Files.newInputStream(state);
                var zip = new ZipOutputStream(
                        new DigestOutputStream(new BufferedOutputStream(Files.newOutputStream(file)), digest))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            add(zip, BackupFile.MANIFEST, BackupManifest.CODEC.encode(manifest));
            add(zip, KEY_ID, key.id().getBytes(StandardCharsets.US_ASCII));
            for (var entry : keys.entrySet()) {
                var name = KEYS + entry.getKey();
                add(zip, name, cipher.encrypt(name, entry.getValue()));
            }
            for (long part = 0; part * BackupRepository.CHUNK_BYTES < Files.size(state); part++) {
                add(zip, STATE + part, cipher.encrypt(STATE + part, in.readNBytes(BackupRepository.CHUNK_BYTES)));
            }
        }
        Files.write(file, digest.digest(), StandardOpenOption.APPEND);
    }

    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content);
    }

    /** Checks the file, and returns the ID of the recovery key that it needs. A plain {@link BackupFile} has none. */
    public static Optional<String> keyId(Path file) throws IOException {
        if (BackupFile.verify(file).version() != VERSION) {
            return Optional.empty();
        }
        try (var zip = BackupFile.open(file)) {
            zip.getNextEntry();
            zip.getNextEntry();
            return Optional.of(new String(BackupFile.read(zip), StandardCharsets.US_ASCII))
                    .filter(id -> id.matches("[0-9a-f]{16}"));
        }
    }

    /** Writes the {@link BackupFile}, whose own checksum shows a missing part, and returns the keys by their paths. */
    public static Map<String, byte[]> decrypt(Path file, RecoveryKey key, OutputStream state) throws IOException {
        var cipher = new BackupCipher(key);
        var keys = new TreeMap<String, byte[]>();
        try (var zip = BackupFile.open(file)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var name = entry.getName();
                if (name.startsWith(STATE)) {
                    state.write(cipher.decrypt(name, BackupFile.read(zip)));
                } else if (name.startsWith(KEYS)) {
                    keys.put(name.substring(KEYS.length()), cipher.decrypt(name, BackupFile.read(zip)));
                }
            }
        }
        return keys;
    }
}
