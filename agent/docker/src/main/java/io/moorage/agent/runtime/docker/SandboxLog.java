package io.moorage.agent.runtime.docker;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs {@link LogCopy} for one container whenever it has new output, and retries after failures. Thread-safe. */
final class SandboxLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SandboxLog.class);
    private static final int HTTP_OK = 200;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration IDLE_MAX = Duration.ofMinutes(1);
    private static final Duration STOP_MAX = Duration.ofSeconds(5);

    /** Failed attempts after the container's exit before the rest of its output is given up. */
    private static final int FINAL_ATTEMPTS_MAX = 10;

    private final DockerEngine engine;
    private final String name;
    private final Path sandbox;
    private final Path positionFile;
    private final long retainedBytes;
    private final AtomicLong progress = new AtomicLong();
    private @Nullable Thread thread;
    private boolean waiting;
    private volatile boolean exited;
    private volatile boolean complete;
    private volatile boolean closed;

    SandboxLog(DockerEngine engine, String name, Path sandbox, DockerConfig config) {
        this.engine = engine;
        this.name = name;
        this.sandbox = sandbox;
        positionFile = config.stateDirectory().resolve(name + ".log-position");
        retainedBytes = config.logBytesMax() * (config.logFilesMax() - 1);
    }

    /** Whether this agent saw the container run, in this run or a previous one. */
    boolean everFollowed() {
        return Files.exists(positionFile);
    }

    /** Creates the output files and starts copying, unless already started. */
    synchronized void follow() {
        if (closed || thread != null) {
            return;
        }
        try {
            LogFiles.open(sandbox, positionFile).close();
        } catch (IOException e) {
            LOG.warn("Cannot write the output of container '{}' to '{}': {}.", name, sandbox, e.toString());
        }
        thread = Thread.ofPlatform().daemon().name("docker-log-" + name).start(this::run);
    }

    /**
     * Blocks until the remaining output of an exited container is copied.
     *
     * @param stallMax how long to wait without any progress
     * @return whether the copy is complete; if not, the output ends with a notice
     */
    boolean finish(Duration stallMax) {
        Thread copier;
        synchronized (this) {
            exited = true;
            follow();
            copier = thread;
            if (closed || copier == null) {
                return false;
            }
            if (waiting) {
                copier.interrupt();
            }
        }
        try {
            long before;
            do {
                before = progress.get();
            } while (!copier.join(stallMax) && progress.get() != before);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
        if (!complete && !Thread.currentThread().isInterrupted()) {
            markIncomplete();
        }
        return complete;
    }

    private void markIncomplete() {
        try (var files = LogFiles.open(sandbox, positionFile)) {
            files.mark("output may be missing here: the agent could not copy the end of Docker's log");
            files.flush();
        } catch (IOException e) {
            LOG.warn("Cannot mark the output of container '{}' as incomplete: {}.", name, e.toString());
        }
    }

    /** Stops copying. The next agent run continues from the recorded position. */
    @Override
    public void close() {
        Thread copier;
        synchronized (this) {
            closed = true;
            copier = thread;
        }
        if (copier == null) {
            return;
        }
        copier.interrupt();
        try {
            if (!copier.join(STOP_MAX)) {
                LOG.warn("Timed out stopping the output copy of container '{}'.", name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops copying and deletes the recorded position. */
    void forget() {
        close();
        try {
            Files.deleteIfExists(positionFile);
        } catch (IOException e) {
            LOG.warn("Cannot remove '{}': {}.", positionFile, e.toString());
        }
    }

    private void run() {
        int finalAttempts = 0;
        var lastError = "";
        while (!closed && !complete && finalAttempts < FINAL_ATTEMPTS_MAX) {
            try (var files = LogFiles.open(sandbox, positionFile)) {
                copyUntilExit(files);
            } catch (IOException | RuntimeException e) {
                if (!closed && !e.toString().equals(lastError)) {
                    lastError = e.toString();
                    LOG.warn("Cannot copy the output of container '{}': {}. Retrying.", name, lastError);
                }
                finalAttempts += exited ? 1 : 0;
                pause(RETRY);
            }
        }
    }

    private void copyUntilExit(LogFiles files) throws IOException {
        var copy = new LogCopy(tail -> request(tail, false), files, retainedBytes);
        while (!closed && !complete) {
            boolean last = exited;
            boolean active = copy.catchUp();
            complete = last;
            if (beginWaiting()) {
                try {
                    pause(PAUSE);
                    if (!active && !exited && !closed) {
                        awaitEntryAfter(files.last());
                    }
                } finally {
                    endWaiting();
                }
            }
        }
    }

    private synchronized boolean beginWaiting() {
        waiting = !exited;
        return waiting;
    }

    /** Clears the interrupt from {@link #finish}, which would otherwise close the output files. */
    private synchronized void endWaiting() {
        waiting = false;
        if (!closed) {
            var unused = Thread.interrupted();
        }
    }

    /** Follows the log only to wake up, so that a quiet container is not polled. */
    private void awaitEntryAfter(Optional<LogFiles.Position> last) {
        try {
            engine.call(IDLE_MAX, docker -> {
                try (var entries = request(1, true)) {
                    var newest = entries.next();
                    boolean copied =
                            newest.isPresent() && last.isPresent() && last.get().matches(newest.get());
                    return copied ? entries.next() : newest;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (EngineUnavailableException e) {
            LOG.trace("Stopped waiting for output of container '{}'.", name, e);
        }
    }

    private void pause(Duration duration) {
        try {
            if (!closed) {
                Thread.sleep(duration);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private LogCopy.Entries request(int tail, boolean follow) throws IOException {
        var response = engine.get("/containers/%s/logs?stdout=1&stderr=1&timestamps=1&follow=%s&tail=%s"
                .formatted(name, follow, tail == LogCopy.ALL ? "all" : String.valueOf(tail)));
        if (response.getStatusCode() != HTTP_OK) {
            response.close();
            throw new IOException("Docker responded with status " + response.getStatusCode());
        }
        var in = new DataInputStream(new BufferedInputStream(response.getBody()));
        return new LogCopy.Entries() {
            @Override
            public Optional<LogEntry> next() throws IOException {
                progress.incrementAndGet();
                return LogEntry.read(in);
            }

            @Override
            public void close() {
                response.close();
            }
        };
    }
}
