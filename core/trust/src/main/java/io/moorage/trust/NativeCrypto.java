package io.moorage.trust;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;

/**
 * Native AES-GCM and SHA-256 for large transfers. The JDK's own are fast only under the C2 compiler, which most Moorage processes
 * do not use. The library costs 0.1 s and 10 MB, so it is loaded only once a process has much to encrypt or hash. Thread-safe.
 */
public final class NativeCrypto {
    /** The JDK's code needs about as long for this many bytes as the library needs to load. */
    public static final long WORTHWHILE_BYTES = 1 << 20;

    private static final String DIRECTORY_PROPERTY = "org.conscrypt.native.workdir";
    private static final AtomicBoolean installed = new AtomicBoolean();
    private static final AtomicLong slowBytes = new AtomicLong();

    private static volatile Optional<Provider> loaded = Optional.empty();
    private static volatile Optional<Path> spareDirectory = Optional.empty();
    private static boolean attempted;
    private static Optional<String> failure = Optional.empty();

    private NativeCrypto() {}

    /** Makes the TLS connections that are opened from now on use the library once it is loaded. Returns false if that was done before. */
    public static boolean install() {
        return installed.compareAndSet(false, true) && Security.insertProviderAt(new GcmProvider(), 1) == 1;
    }

    /** Names the directory into which the library is unpacked if the temporary directory forbids executables. */
    public static void useSpareDirectory(Path directory) {
        spareDirectory = Optional.of(directory);
    }

    /** Returns a SHA-256 for a transfer of this size. It may block to load the library. */
    public static MessageDigest sha256(long bytes) {
        var library = bytes < WORTHWHILE_BYTES ? loaded : load();
        try {
            return library.isPresent()
                    ? MessageDigest.getInstance("SHA-256", library.get())
                    : MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime does not support SHA-256.", e);
        }
    }

    static Optional<Provider> loaded() {
        return loaded;
    }

    /** Counts bytes that the JDK's code has processed, and starts to load the library when they are enough. Does not block. */
    static void processedSlowly(int bytes) {
        long before = slowBytes.getAndAdd(bytes);
        if (before < WORTHWHILE_BYTES && before + bytes >= WORTHWHILE_BYTES) {

            Thread.ofPlatform().daemon().name("native-crypto").start(NativeCrypto::load);
        }
    }

    /** Loads the library, and warns once if it cannot. */
    static synchronized Optional<Provider> load() {
        loadQuietly();
        failure.ifPresent(cause -> System.getLogger(NativeCrypto.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        "Cannot load native cryptography, so large transfers will be slow: " + cause));
        failure = Optional.empty();
        return loaded;
    }

    /** Loads the library unless that has been tried. Blocks. */
    public static synchronized Optional<Provider> loadQuietly() {
        if (!attempted) {
            attempted = true;
            try {
                delayExit();
                chooseDirectory();
                loaded = Optional.of(Conscrypt.newProvider());
            } catch (IOException | RuntimeException | LinkageError e) {
                // The client archive omits the library on purpose.
                boolean omitted = e.getCause() instanceof ClassNotFoundException;
                failure = omitted ? Optional.empty() : Optional.of(e.toString());
            }
        }
        return loaded;
    }

    /** An exit during the loading would leave the library's file behind. */
    private static void delayExit() {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(NativeCrypto::loadQuietly));
        } catch (IllegalStateException ignored) {
            // The process is exiting already, and waits for another hook.
        }
    }

    private static void chooseDirectory() throws IOException {
        var spare = spareDirectory;
        if (spare.isPresent() && System.getProperty(DIRECTORY_PROPERTY) == null && !temporaryFilesCanRun()) {
            System.setProperty(
                    DIRECTORY_PROPERTY, Files.createDirectories(spare.get()).toString());
        }
    }

    private static boolean temporaryFilesCanRun() {
        try {
            var probe = Files.createTempFile("moor-probe", "");
            boolean executable = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            Files.delete(probe);
            return executable;
        } catch (IOException unusable) {
            return false;
        }
    }

    /** Offers only the cipher of TLS records, so that handshakes and certificates stay with the JDK. */
    static final class GcmProvider extends Provider {
        private static final long serialVersionUID = 1L;

        GcmProvider() {
            super("Moorage", "1", "AES-GCM that switches to native code");
            putService(
                    new Service(this, "Cipher", SwitchingGcm.TRANSFORMATION, SwitchingGcm.class.getName(), null, null) {
                        @Override
                        public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                            return new SwitchingGcm();
                        }
                    });
        }
    }
}
