package io.moorage.agent.daemon;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One empty file for each container that {@code moor down} has stopped, so that the next agent does not report a failure. */
public record StoppedContainers(Path agentData) {
    private static final Logger LOG = LoggerFactory.getLogger(StoppedContainers.class);

    public void add(ContainerId id) {
        try {
            Files.write(Files.createDirectories(directory()).resolve(id.value()), new byte[0]);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot record the stop of container '{}': {}. It will count as failed.", id.value(), e.toString());
        }
    }

    /** Returns those that the journal still lists, and deletes the files of the others. */
    Set<ContainerId> retain(Set<ContainerId> live) {
        var found = new HashSet<ContainerId>();
        if (Files.isDirectory(directory())) {
            try (var files = Files.newDirectoryStream(directory())) {
                for (var file : files) {
                    var id = new ContainerId(String.valueOf(file.getFileName()));
                    if (live.contains(id)) {
                        found.add(id);
                    } else {
                        Files.delete(file);
                    }
                }
            } catch (IOException | IllegalArgumentException e) {
                LOG.warn("Cannot read '{}': {}. Stopped tasks may count as failed.", directory(), e.toString());
            }
        }
        return found;
    }

    private Path directory() {
        return agentData.resolve("stopped-containers");
    }
}
