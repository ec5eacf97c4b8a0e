package io.moorage.agent.runtime.secret;

import io.moorage.api.Blob;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret variables of process tasks, kept on tmpfs for the commands that run in them later. The task's own copy in
 * {@code /proc} is lost when it sets a process title.
 */
record SecretVariables(SecretFiles files) {
    private static final Logger LOG = LoggerFactory.getLogger(SecretVariables.class);

    /** No path contains NUL. The entry has the format of {@code /proc/PID/environ}; another format needs another key. */
    private static final String KEY = "\0variables-1";

    /** Keeps the secret variables among those that a task starts with. The task does not depend on the result. */
    void save(ContainerConfig container, Map<String, String> environment) {
        var text = container.task().secrets().keySet().stream()
                .map(name -> name + "=" + environment.get(name) + "\0")
                .collect(Collectors.joining());
        if (text.isEmpty()) {
            return;
        }
        try {
            files.add(container.containerId(), KEY, Blob.utf8(text));
        } catch (IOException e) {
            LOG.warn(
                    "Cannot keep the secret variables of container '{}': {}. Its checks will lack them if it sets a process title.",
                    container.containerId().value(),
                    e.getMessage());
        }
    }

    /** Returns no variables if none were kept. */
    Map<String, String> read(ContainerConfig container) throws IOException {
        if (container.task().secrets().isEmpty()) {
            return Map.of();
        }
        var entries = files.find(container.containerId(), KEY)
                .orElse(Blob.EMPTY)
                .toUtf8()
                .split("\0", -1);
        // The last one is empty, or was cut short by a full tmpfs.
        return Stream.of(entries)
                .limit(entries.length - 1L)
                .map(entry -> entry.split("=", 2))
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));
    }
}
