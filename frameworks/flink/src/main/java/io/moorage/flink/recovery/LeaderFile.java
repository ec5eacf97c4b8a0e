package io.moorage.flink.recovery;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import org.apache.flink.runtime.leaderretrieval.LeaderRetrievalListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the leader's host and REST port in a file, for the shell scripts of a TaskManager. */
record LeaderFile(Path file) implements LeaderRetrievalListener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFile.class);

    @Override
    public void notifyLeaderAddress(@Nullable String address, @Nullable UUID session) {
        if (address != null) {
            try {
                var uri = URI.create(address);
                var next = Files.writeString(Path.of(file + ".new"), uri.getHost() + " " + uri.getPort() + "\n");
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                handleError(e);
            }
        }
    }

    @Override
    public void handleError(Exception e) {
        LOG.warn("Cannot write '{}'.", file, e);
    }
}
