package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.files.FileStore;
import io.moorage.agent.runtime.files.FileUpdates;
import io.moorage.agent.runtime.files.SandboxFiles;
import io.moorage.agent.runtime.files.TaskTemplates;
import io.moorage.api.Blob;
import io.moorage.api.ConfigFile;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.discovery.ServiceAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The configuration files of one container. Their secrets and digests are kept on tmpfs, because a restarted agent must
 * render the files again with the values that the task has.
 */
record ContainerFiles(ContainerConfig config, SecretFiles memory, FileUpdates updates, FollowedSecrets followed)
        implements FileStore {
    ContainerFiles(ContainerConfig config, SecretFiles memory, FileUpdates updates) {
        this(config, memory, updates, new FollowedSecrets(config, memory));
    }

    static boolean hasUpdatable(ContainerConfig config) {
        return hasAddresses(config) || !config.task().followedSecrets().isEmpty();
    }

    static boolean hasAddresses(ContainerConfig config) {
        return config.task().configFiles().values().stream()
                .anyMatch(file -> !file.services().isEmpty());
    }

    /** Returns whether the file is kept in memory and mounted, instead of being written into the sandbox. */
    private boolean isMounted(String path) {
        return path.startsWith("/") || !file(path).secrets().isEmpty();
    }

    /** Returns the files to mount, which are empty until they are written. */
    Map<String, Blob> mounted() {
        var files = new TreeMap<String, Blob>();
        config.task().configFiles().keySet().stream()
                .filter(this::isMounted)
                .forEach(path -> files.put(path, Blob.EMPTY));
        return files;
    }

    /** Returns the private entries to create on tmpfs, given each file's secrets. */
    Map<String, Blob> entries(Map<String, Map<String, Blob>> secrets) {
        var entries = new HashMap<String, Blob>();
        secrets.forEach((path, values) -> {
            values.forEach((alias, value) -> entries.put(secretKey(path, alias), value));
            if (file(path).updatable()) {
                entries.put(digestKey(path), Blob.EMPTY);
            }
        });
        return entries;
    }

    TaskTemplates templates(Function<String, Optional<ServiceAddresses>> services) {
        var variables = new HashMap<>(config.environment());
        if (config.hasImage()) {
            variables.put("MESOS_SANDBOX", Sandbox.IN_IMAGE);
        }
        return new TaskTemplates(config.task().configFiles(), variables, services, this);
    }

    @Override
    public void write(String path, Blob content) throws IOException {
        if (isMounted(path)) {
            memory.overwrite(config.containerId(), path, content);
        } else {
            new SandboxFiles(Path.of(config.sandbox()))
                    .replace(path, content, file(path).executable());
        }
    }

    @Override
    public void changed(List<String> paths) throws IOException {
        updates.changed(config.containerId(), paths);
    }

    @Override
    public List<String> applySecrets() throws IOException {
        return followed.apply();
    }

    @Override
    public void confirmSecrets() throws IOException {
        followed.confirm();
    }

    @Override
    public Map<String, Blob> secrets(String path) throws IOException {
        var values = new HashMap<String, Blob>();
        for (var alias : file(path).secrets().keySet()) {
            values.put(alias, memory.read(config.containerId(), secretKey(path, alias)));
        }
        return values;
    }

    @Override
    public Optional<Blob> digest(String path) throws IOException {
        return Optional.of(memory.read(config.containerId(), digestKey(path))).filter(digest -> digest.length() > 0);
    }

    @Override
    public void saveDigest(String path, Optional<Blob> digest) throws IOException {
        memory.overwrite(config.containerId(), digestKey(path), digest.orElse(Blob.EMPTY));
    }

    private ConfigFile file(String path) {
        return Objects.requireNonNull(config.task().configFiles().get(path));
    }

    /** No path contains NUL, so these keys differ from all paths. */
    static String secretKey(String path, String alias) {
        return path + "\0secret\0" + alias;
    }

    private static String digestKey(String path) {
        return path + "\0digest";
    }
}
