package io.moorage.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Finds ports for servers that must know theirs before they start. Where possible, listen on port 0 instead. */
public final class Ports {
    /** A lock on byte N claims port N among all test JVMs, until the claiming one exits. */
    private static final FileChannel CLAIMS = openClaims();

    private static final List<FileLock> HELD = new ArrayList<>();

    private Ports() {}

    /** Stays below the ephemeral range, where any connection or listener of a parallel test could take the port. */
    public static int free() {
        return freeWith(0);
    }

    /** Returns the HTTP port for one of several masters, whose registry listens two ports higher. */
    public static int freeForMaster() {
        return freeWith(0, 2);
    }

    /** Returns the port for {@code moor up}. Its masters, up to three, use every tenth port and the one two above. */
    public static int freeForUp() {
        return freeWith(0, 2, 10, 12, 20, 22);
    }

    /** Returns the first of several consecutive ports. */
    public static int freeRange(int count) {
        return freeWith(IntStream.range(0, count).toArray());
    }

    private static synchronized int freeWith(int... offsets) {
        for (int attempt = 1; attempt <= 100; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(15_000, 30_000 - offsets[offsets.length - 1]);
            if (IntStream.of(offsets).allMatch(offset -> claim(port + offset))) {
                return port;
            }
        }
        throw new IllegalStateException("No free port was found between 15000 and 30000.");
    }

    private static boolean claim(int port) {
        try {
            var lock = CLAIMS.tryLock(port, 1, false);
            if (lock == null) {
                return false;
            }
            HELD.add(lock);
            new ServerSocket(port).close();
            return true;
        } catch (IOException | OverlappingFileLockException taken) {
            return false;
        }
    }

    private static FileChannel openClaims() {
        var file =
                Path.of(System.getProperty("java.io.tmpdir"), "moorage-test-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
