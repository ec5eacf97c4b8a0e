package io.moorage.agent.daemon;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second agent off a data directory: two on one journal would destroy it. {@code agent.pid} tells people the process;
 * the lock is on {@code agent.lock}, which only this class opens, for closing any descriptor of a file gives up the process' locks on it
 * (fcntl(2)). For the same reason agents of this very process are told apart without opening it.
 */
public final class DataLock implements AutoCloseable {
    private static final Set<Path> HERE = ConcurrentHashMap.newKeySet();
    private static final int ATTEMPTS = 20;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Path directory;
    private final FileChannel channel;

    private DataLock(Path directory, FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /**
     * Takes the directory.
     *
     * @throws IOException with a sentence if another agent uses it
     */
    public static synchronized DataLock take(Path dataDirectory) throws IOException {
        var directory = Files.createDirectories(dataDirectory).toRealPath();
        if (!HERE.add(directory)) {
            throw used(directory);
        }
        FileChannel channel = null;
        try {
            channel = FileChannel.open(lockFile(directory), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!lock(channel)) {
                throw used(directory);
            }
            writePid(directory);
            return new DataLock(directory, channel);
        } catch (IOException | RuntimeException e) {
            HERE.remove(directory);
            close(channel);
            throw e;
        }
    }

    /** Tries several times, because {@link #isTaken} in another process holds the lock for a moment. */
    private static boolean lock(FileChannel channel) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (channel.tryLock() != null) {
                return true;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    /** Returns whether an agent uses the directory. The pid file cannot tell, because a dead agent's pid is reused. */
    public static synchronized boolean isTaken(Path dataDirectory) {
        try {
            var directory = dataDirectory.toRealPath();
            if (HERE.contains(directory)) {
                return true;
            }
            try (var channel = FileChannel.open(lockFile(directory), StandardOpenOption.READ)) {
                return channel.tryLock(0, Long.MAX_VALUE, true) == null;
            }
        } catch (IOException missingOrUnreadable) {
            return false;
        }
    }

    /** The file is only informational, so a full disk must not prevent the start. */
    private static void writePid(Path directory) {
        try {
            Files.writeString(
                    pidFile(directory), "%d%n".formatted(ProcessHandle.current().pid()));
        } catch (IOException e) {
            LoggerFactory.getLogger(DataLock.class).warn("Cannot write '{}': {}", pidFile(directory), e.toString());
        }
    }

    /** Leaves the lock's file: removing it would let two agents lock two files of one name. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(pidFile(directory));
        channel.close();
        HERE.remove(directory);
    }

    private static void close(@Nullable FileChannel channel) throws IOException {
        if (channel != null) {
            channel.close();
        }
    }

    private static IOException used(Path directory) throws IOException {
        var pid = Files.exists(pidFile(directory))
                ? Files.readString(pidFile(directory)).strip()
                : "(unknown)";
        return new IOException(
                "The data directory '%s' is in use by another agent (process %s). Stop that agent, or use a different --data directory."
                        .formatted(directory, pid));
    }

    private static Path lockFile(Path directory) {
        return directory.resolve("agent.lock");
    }

    private static Path pidFile(Path directory) {
        return directory.resolve("agent.pid");
    }
}
