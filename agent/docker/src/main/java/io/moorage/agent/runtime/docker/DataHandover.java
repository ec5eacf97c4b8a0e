package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the new volumes of one task. A predecessor that still runs is paused while its data is copied, so that the copy is
 * one that it could have left in a crash. Blocks.
 *
 * @param running the predecessor's container, unless it has exited
 * @param disk Docker's directory, if the agent can see it
 */
record DataHandover(DockerEngine engine, Optional<String> running, Optional<Path> disk) {
    private static final Logger LOG = LoggerFactory.getLogger(DataHandover.class);
    private static final long RESERVE_BYTES_MAX = 1L << 30;

    /** Returns the changes that were copied, by path. */
    Map<String, String> run(List<DirectoryTransfer> transfers) throws IOException, EngineUnavailableException {
        var written = new ArrayList<DirectoryTransfer>();
        long bytes = 0;
        for (var transfer : transfers) {
            try {
                var scan =
                        transfer.scanPrevious().filter(found -> !found.changes().equals(DirectoryScan.UNCHANGED));
                scan.ifPresent(found -> written.add(transfer));
                bytes += scan.map(DirectoryScan::bytes).orElse(0L);
            } catch (IOException changedMeanwhile) {
                written.add(transfer); // Any other cause also fails the copy.
            }
        }
        requireRoom(bytes);
        for (var transfer : transfers) {
            if (!written.contains(transfer)) {
                transfer.seed();
            }
        }
        return written.isEmpty() ? Map.of() : copy(written);
    }

    private void requireRoom(long bytes) {
        disk.map(Path::toFile).filter(root -> bytes > 0).ifPresent(root -> {
            if (root.getUsableSpace() < bytes + Math.min(root.getTotalSpace() / 10, RESERVE_BYTES_MAX)) {
                throw new IllegalArgumentException(
                        "Docker's disk has no room for a copy of the %d MiB that the previous task has. Free space on it"
                                .formatted(Math.ceilDiv(bytes, 1 << 20)));
            }
        });
    }

    private Map<String, String> copy(List<DirectoryTransfer> transfers) throws IOException, EngineUnavailableException {
        try {
            if (running.isPresent()) {
                request(engine, running.get(), "pause");
            }
            boolean frozen = running.isPresent() && isPaused();
            var copied = new HashMap<String, String>();
            for (var transfer : transfers) {
                copied.put(transfer.path(), transfer.copy());
            }
            // A kill resumes a container, and an engine without cgroups cannot pause one.
            if (running.isPresent() && !(frozen && isPaused())) {
                for (var transfer : transfers) {
                    if (!transfer.scanPrevious().orElseThrow().changes().equals(copied.get(transfer.path()))) {
                        throw new IllegalArgumentException(
                                "the previous task changed '%s' while it was copied. Launch the task again, or set 'update: {surge: 0}'"
                                        .formatted(transfer.path()));
                    }
                }
            }
            return copied;
        } finally {
            boolean interrupted = Thread.interrupted();
            running.ifPresent(name -> resume(engine, name));
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isPaused() throws EngineUnavailableException {
        return engine.json("/containers/%s/json".formatted(running.orElseThrow()))
                .at("/State/Paused")
                .asBoolean();
    }

    /** Returns whether the engine responded. A container that is not paused stays as it is. */
    static boolean resume(DockerEngine engine, String name) {
        try {
            request(engine, name, "unpause");
            return true;
        } catch (EngineUnavailableException | DockerException e) {
            LOG.warn("Cannot resume container '{}': {}. The agent will retry.", name, e.getMessage());
            return false;
        }
    }

    private static void request(DockerEngine engine, String name, String action) throws EngineUnavailableException {
        if (!engine.post("/containers/%s/%s".formatted(name, action), "")) {
            LOG.debug("The Docker engine did not {} container '{}'.", action, name);
        }
    }
}
