package io.moorage.trust;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The AES-256-GCM keys of stored secrets, or of the store: one derived from this master's secret, and others in files. Thread-safe. */
public final class Keyring {
    static final int KEYS_MAX = 256;

    private static final String PURPOSE = "secrets";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final HexFormat HEX = HexFormat.of();

    private final Map<String, byte[]> keys = new ConcurrentHashMap<>();
    private final SecureRandom random = new SecureRandom();
    private final Path directory;
    private final String currentId;

    /** Derives the current key and that of a former secret, and reads the imported keys from the directory. */
    public Keyring(ClusterSecret current, Optional<ClusterSecret> former, Path directory) throws IOException {
        this(id(current.derive(PURPOSE)), directory);
        add(current.derive(PURPOSE));
        former.ifPresent(secret -> add(secret.derive(PURPOSE)));
    }

    /** Returns the keys of the store. The derived key is also saved, so that its objects stay readable under another secret. */
    public static Keyring ofStore(RecoveryKey recoveryKey, Path directory) throws IOException {
        var key = recoveryKey.derive("store", new byte[0]);
        var keyring = new Keyring(id(key), directory);
        keyring.importKey(HEX.formatHex(key));
        return keyring;
    }

    private Keyring(String currentId, Path directory) throws IOException {
        this.directory = directory;
        this.currentId = currentId;
        if (Files.isDirectory(directory)) {
            try (var files = Files.newDirectoryStream(directory, "*.key")) {
                for (var file : files) {
                    OwnedFile.verify(file, "The key", "It decrypts the cluster's secrets.");
                    add(parse(Files.readString(file), "'" + file + "'"));
                }
            }
        }
    }

    /** Returns the ID of the derived key, which encrypts until the first rotation. */
    public String currentId() {
        return currentId;
    }

    public boolean has(String id) {
        return keys.containsKey(id);
    }

    public List<String> ids() {
        return List.copyOf(keys.keySet());
    }

    /** Returns the key in the form that {@link #importKey} reads. */
    public Optional<String> exportKey(String id) {
        return Optional.ofNullable(keys.get(id)).map(HEX::formatHex);
    }

    /** Stores a new random key, which no other key or secret reveals, and returns its ID. Blocks. */
    public String generate() throws IOException {
        var key = new byte[Hkdf.KEY_BYTES];
        random.nextBytes(key);
        importKey(HEX.formatHex(key));
        return id(key);
    }

    /** Stores a key, which is on disk when this returns. */
    public synchronized void importKey(String exported) throws IOException {
        var key = parse(exported, "The text");
        if (keys.containsKey(id(key))) {
            return;
        }
        if (keys.size() >= KEYS_MAX) {
            throw new IOException(
                    "Too many keys in '%s' (limit %d). Move those of old backups away, and restart the master."
                            .formatted(directory, KEYS_MAX));
        }
        OwnedFile.replace(directory.resolve(id(key) + ".key"), exported);
        OwnedFile.syncDirectoryOf(directory);
        add(key);
    }

    /** Returns a key for one use, from a known key and a random salt. */
    public byte[] derive(String keyId, byte[] salt) {
        return Hkdf.derive(Objects.requireNonNull(keys.get(keyId), keyId), salt, new byte[0]);
    }

    /** Returns a random nonce followed by the ciphertext, which decrypts only with the same context. */
    public byte[] encrypt(String keyId, byte[] value, String context) {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            var encrypted = cipher(Cipher.ENCRYPT_MODE, keyId, nonce, context).doFinal(value);
            return ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support AES-GCM.", e);
        }
    }

    /** Returns empty if the key is unknown, or if the ciphertext or the context was changed. */
    public Optional<byte[]> decrypt(String keyId, byte[] ciphertext, String context) {
        if (!keys.containsKey(keyId) || ciphertext.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, keyId, ciphertext, context)
                    .doFinal(ciphertext, NONCE_BYTES, ciphertext.length - NONCE_BYTES));
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, String keyId, byte[] nonce, String context) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode, new SecretKeySpec(keys.get(keyId), "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(context.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private String add(byte[] key) {
        var id = id(key);
        keys.put(id, key);
        return id;
    }

    /** The prefix is the version of the ciphertext format. */
    private static String id(byte[] key) {
        return "v1-" + HEX.formatHex(Hkdf.mac(key, "key-id".getBytes(StandardCharsets.UTF_8)), 0, 16);
    }

    private static byte[] parse(String text, String source) throws IOException {
        if (!text.matches("[0-9a-f]{64}")) {
            throw new IOException(source + " is not a key of 64 hexadecimal digits.");
        }
        return HEX.parseHex(text);
    }
}
