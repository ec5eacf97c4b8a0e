package io.moorage.agent.runtime.launch;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The containers that no runtime has received, as one empty file each. A file proves that its container has never run, which a runtime
 * that has lost its records could not. Nothing is synced, because no task survives a reboot. Thread-safe.
 */
public final class UnstartedContainers {
    /** Stores nothing, so that no launch is resumed. */
    public static final UnstartedContainers NONE = new UnstartedContainers(Optional.empty());

    private static final Logger LOG = LoggerFactory.getLogger(UnstartedContainers.class);

    private final Optional<Path> directory;
    private final Set<ContainerId> stored = ConcurrentHashMap.newKeySet();

    private UnstartedContainers(Optional<Path> directory) {
        this.directory = directory;
    }

    /** Takes a directory that no task can write. */
    public static UnstartedContainers in(Path directory) {
        return new UnstartedContainers(Optional.of(directory));
    }

    /** Returns those that the agent's previous run left. */
    Set<ContainerId> load() {
        directory.stream()
                .flatMap(path -> Stream.ofNullable(path.toFile().list()))
                .flatMap(Stream::of)
                .forEach(name -> stored.add(new ContainerId(name)));
        return Set.copyOf(stored);
    }

    void add(ContainerId id) {
        directory.ifPresent(path -> {
            stored.add(id);
            try {
                Files.write(Files.createDirectories(path).resolve(id.value()), new byte[0]);
            } catch (IOException e) {
                LOG.warn("Cannot record container '{}', so a restart would fail it: {}", id.value(), e.toString());
            }
        });
    }

    /** Returns whether no file is left, and so whether the container may start. */
    boolean remove(ContainerId id) {
        if (stored.contains(id)) {
            var file = directory.orElseThrow().resolve(id.value()).toFile();
            if (!file.delete() && file.exists()) {
                return false;
            }
            stored.remove(id);
        }
        return true;
    }
}
