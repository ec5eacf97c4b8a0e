package io.moorage.agent.runtime.process;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One empty file per container in its grace period, so that a restarted agent lets the remaining processes finish. */
record StopMarkers(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(StopMarkers.class);

    void add(ContainerId id) {
        try {
            Files.write(Files.createDirectories(directory).resolve(id.value()), new byte[0]);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot record that container '{}' is stopping: {}. An agent restart may shorten its grace period.",
                    id.value(),
                    e.toString());
        }
    }

    boolean contains(ContainerId id) {
        return Files.exists(directory.resolve(id.value()));
    }

    void remove(ContainerId id) {
        try {
            Files.deleteIfExists(directory.resolve(id.value()));
        } catch (IOException e) {
            LOG.debug("Cannot delete the stop marker of container '{}'.", id.value(), e);
        }
    }
}
