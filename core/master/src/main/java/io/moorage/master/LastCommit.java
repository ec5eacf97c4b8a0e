package io.moorage.master;

import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.registry.CommittedImage;
import io.moorage.registry.LogEnd;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file outside the registry with the cluster ID and the index of the last commit. It is written after the commit and
 * never synced, so it can be behind the log. If it is ahead, the log has lost changes.
 */
public final class LastCommit implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LastCommit.class);
    private static final Pattern CONTENT = Pattern.compile("([0-9a-f-]{36}) (\\d{1,18})( shared)? *\n");
    /** Every write replaces the whole content in place, so it needs no free space. */
    private static final int BYTES = 64;

    private final RandomAccessFile file;
    private String cluster = "";
    private long index;
    private boolean shared;
    private boolean warned;

    LastCommit(Path path) throws IOException {
        file = new RandomAccessFile(path.toFile(), "rw");
        var bytes = new byte[BYTES];
        var content = CONTENT.matcher(new String(bytes, 0, Math.max(0, file.read(bytes)), StandardCharsets.US_ASCII));
        if (content.matches()) {
            cluster = content.group(1);
            index = Long.parseLong(content.group(2));
            shared = content.group(3) != null;
        }
    }

    public synchronized long index() {
        return index;
    }

    synchronized boolean isKnown() {
        return !cluster.isEmpty();
    }

    /** Returns whether the cluster had other masters when this one last ran. */
    synchronized boolean isShared() {
        return shared;
    }

    synchronized void setShared(boolean now) {
        if (now != shared) {
            shared = now;
            write();
        }
    }

    synchronized boolean isAheadOf(LogEnd log) {
        return cluster.equals(log.clusterId().value())
                ? index > log.index()
                : ClusterLineage.succeeds(new ClusterId(cluster), log.clusterId());
    }

    private synchronized void record(ClusterId clusterId, long committed) {
        if (committed <= index && cluster.equals(clusterId.value())) {
            return;
        }
        cluster = clusterId.value();
        index = committed;
        write();
    }

    private void write() {
        var text = cluster + " " + index + (shared ? " shared" : "");
        try {
            file.seek(0);
            file.write((text + " ".repeat(BYTES - 1 - text.length()) + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            if (!warned) {
                warned = true;
                LOG.warn("Cannot write 'last-commit' in the data directory: {}", e.getMessage());
            }
        }
    }

    /** Returns an image that also records each command here. */
    CommittedImage recording(CommittedImage image) {
        return new CommittedImage() {
            @Override
            public void apply(long committed, Epoch epoch, byte[] command) {
                image.apply(committed, epoch, command);
                record(epoch.clusterId(), committed);
            }

            @Override
            public Snapshot snapshot() {
                return image.snapshot();
            }

            @Override
            public void readFrom(InputStream in) throws IOException {
                image.readFrom(in);
            }

            @Override
            public void clear() {
                image.clear();
            }
        };
    }

    @Override
    public synchronized void close() {
        try {
            file.close();
        } catch (IOException e) {
            LOG.debug("Cannot close 'last-commit'.", e);
        }
    }
}
