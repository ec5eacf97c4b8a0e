package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.files.TaskTemplates;
import io.moorage.api.Blob;
import io.moorage.api.SecretReference;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Applies the new values of the secrets that one container follows. The digest of each value that the task knows is kept
 * on tmpfs, so an equal value changes nothing, and the next run of the agent completes an interrupted change. Used by
 * one thread at a time, except for {@link #receive}.
 */
final class FollowedSecrets {
    private final ContainerConfig config;
    private final SecretFiles memory;
    private final Map<SecretReference, Blob> received = new ConcurrentHashMap<>();
    private final Map<SecretReference, Blob> applied = new HashMap<>();

    /** Not saved, because the agent requests a restart with a delay, and its next run must see the change again. */
    private final Set<SecretReference> restarting = new HashSet<>();

    FollowedSecrets(ContainerConfig config, SecretFiles memory) {
        this.config = config;
        this.memory = memory;
    }

    /** Returns the entries to create on tmpfs. A secret with several values counts as changed. */
    static Map<String, Blob> entries(Map<SecretReference, Set<Blob>> values) {
        var entries = new HashMap<String, Blob>();
        values.forEach((secret, all) -> entries.put(
                digestKey(secret),
                all.size() == 1 ? TaskTemplates.digest(all.iterator().next()) : Blob.EMPTY));
        return entries;
    }

    synchronized void receive(Map<SecretReference, Blob> values) {
        received.putAll(values);
    }

    private synchronized Map<SecretReference, Blob> received() {
        return Map.copyOf(received);
    }

    /** Writes the values that differ from those that the task knows, and returns the labels of their secrets. */
    List<String> apply() throws IOException {
        applied.clear();
        for (var entry : received().entrySet()) {
            var secret = entry.getKey();
            var value = entry.getValue();
            if (restarting.contains(secret)
                    || TaskTemplates.digest(value).equals(memory.read(config.containerId(), digestKey(secret)))) {
                received.remove(secret, value);
                continue;
            }
            if (secret.rewritesFiles()) {
                write(secret, value);
            }
            applied.put(secret, value);
        }
        return applied.keySet().stream()
                .map(SecretReference::label)
                .distinct()
                .sorted()
                .toList();
    }

    private void write(SecretReference secret, Blob value) throws IOException {
        var keys = new ArrayList<String>();
        config.task().secretFiles().forEach((path, used) -> {
            if (used.equals(secret)) {
                keys.add(path);
            }
        });
        config.task()
                .configFiles()
                .forEach((path, file) -> file.secrets().forEach((alias, used) -> {
                    if (used.equals(secret)) {
                        keys.add(ContainerFiles.secretKey(path, alias));
                    }
                }));
        memory.overwrite(config.containerId(), digestKey(secret), Blob.EMPTY);
        for (var key : keys) {
            memory.overwrite(config.containerId(), key, value);
        }
    }

    /** Records that the task was told of the values of the last {@link #apply}. */
    void confirm() throws IOException {
        for (var entry : applied.entrySet()) {
            var secret = entry.getKey();
            if (secret.rewritesFiles()) {
                memory.overwrite(config.containerId(), digestKey(secret), TaskTemplates.digest(entry.getValue()));
            } else {
                restarting.add(secret);
            }
            received.remove(secret, entry.getValue());
        }
        applied.clear();
    }

    /** No path contains NUL, so this key differs from all paths. */
    private static String digestKey(SecretReference secret) {
        return String.join(
                "\0",
                "",
                secret.name(),
                secret.onChange().orElseThrow().word(),
                secret.key().map(key -> "=" + key).orElse(""));
    }
}
