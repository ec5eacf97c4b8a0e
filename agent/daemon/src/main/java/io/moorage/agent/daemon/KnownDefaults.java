package io.moorage.agent.daemon;

import io.moorage.api.scheduler.ClusterDefaults;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The defaults that a leader last announced. They are stored, because a restarted agent starts containers, such as
 * sidecars, before it reaches a master. Thread-safe.
 */
public final class KnownDefaults {
    private static final Logger LOG = LoggerFactory.getLogger(KnownDefaults.class);
    private static final String HEADER = "moorage-cluster-defaults 1\n";

    private final Path file;
    private final AtomicBoolean unsaved = new AtomicBoolean();
    private volatile ClusterDefaults defaults = new ClusterDefaults(3, false);

    public KnownDefaults(Path dataDirectory) {
        file = dataDirectory.resolve("cluster-defaults");
        try {
            var text = Files.exists(file) ? Files.readString(file) : "";
            if (text.startsWith(HEADER)) {
                ClusterDefaults.parse(text.substring(HEADER.length()).strip()).ifPresent(stored -> defaults = stored);
            }
        } catch (IOException e) {
            LOG.warn("Cannot read '{}'; waiting for a master's defaults: {}", file, e.getMessage());
        }
    }

    public ClusterDefaults get() {
        return defaults;
    }

    /** Saves a change in the background. */
    void update(ClusterDefaults announced) {
        if (!announced.equals(defaults)) {
            defaults = announced;
            unsaved.set(true);
            Thread.startVirtualThread(this::flush);
        }
    }

    /** Saves the last change, unless that is done. Blocks. */
    synchronized void flush() {
        if (!unsaved.getAndSet(false)) {
            return;
        }
        try {
            DiskFiles.replace(file, HEADER + defaults.text() + "\n");
        } catch (IOException e) {
            LOG.warn("Cannot save the cluster's defaults to '{}': {}", file, e.getMessage());
        }
    }
}
