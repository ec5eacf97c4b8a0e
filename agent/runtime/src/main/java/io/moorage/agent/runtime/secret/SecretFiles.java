package io.moorage.agent.runtime.secret;

import io.moorage.agent.runtime.HostUser;
import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskToken;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The secret files of an agent's containers, each container's in its own directory on tmpfs. */
public final class SecretFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SecretFiles.class);
    private static final Path TMPFS = Path.of("/dev/shm");

    private final String prefix;

    public SecretFiles(Path agentData) {
        this("moorage-secrets-"
                + UUID.nameUUIDFromBytes(
                        agentData.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8))
                + "-");
    }

    private SecretFiles(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the files of the containers with or without an image, in any runtime. Running tasks have mounted these names. */
    SecretFiles ofContainers(boolean withImage) {
        return new SecretFiles(prefix + (withImage ? "docker-" : "process-"));
    }

    /**
     * Writes the files, and returns the volumes that put them at their paths.
     *
     * @param entries further values to keep, which only the agent can read
     */
    List<ContainerInfo.Volume> write(
            ContainerConfig container, Map<String, Blob> byPath, Map<String, Blob> entries, Optional<HostUser> user)
            throws IOException {
        var directory = createDirectory(container.containerId());
        for (var entry : entries.entrySet()) {
            add(container.containerId(), entry.getKey(), entry.getValue());
        }
        var volumes = new ArrayList<ContainerInfo.Volume>();
        for (var entry : byPath.entrySet()) {
            if (entry.getKey().equals(TaskToken.DIRECTORY)
                    && TaskToken.scopeOf(container.task()).isPresent()) {
                var tokens = new TokenDirectory(file(container.containerId(), entry.getKey()));
                tokens.create(entry.getValue(), container.hasImage(), user);
                volumes.add(new ContainerInfo.Volume(tokens.path().toString(), entry.getKey(), container.hasImage()));
                continue;
            }
            var file = Files.write(
                    file(container.containerId(), entry.getKey()),
                    entry.getValue().toBytes());
            // Any user of a container may read the file. Its mount bypasses the directory, which keeps host users out.
            var config = container.task().configFiles().get(entry.getKey());
            var rights = config != null && config.executable() ? "r-x" : "r--";
            Files.setPosixFilePermissions(
                    file, PosixFilePermissions.fromString(container.hasImage() ? rights.repeat(3) : rights + "------"));
            if (user.isPresent()) {
                user.get().own(file);
            }
            // A writable volume of a process is a link, which needs no privileges.
            volumes.add(new ContainerInfo.Volume(file.toString(), entry.getKey(), container.hasImage()));
        }
        if (user.isPresent() && !container.hasImage()) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        }
        return volumes;
    }

    private Path createDirectory(ContainerId id) throws IOException {
        if (!Files.isDirectory(TMPFS) || !Files.getFileStore(TMPFS).type().equals("tmpfs")) {
            throw new IOException("secret files need a tmpfs at " + TMPFS);
        }
        // This fails if another user has taken the name.
        return Files.createDirectory(
                directory(id), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Creates an entry, which only the agent can read. */
    void add(ContainerId id, String key, Blob value) throws IOException {
        if (!isOwn(directory(id))) {
            createDirectory(id);
        }
        var file = Files.createFile(
                file(id, key), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(file, value.toBytes());
    }

    /** Reads an entry that may not exist. If the container has no directory, any user can create one of that name. */
    Optional<Blob> find(ContainerId id, String key) throws IOException {
        return isOwn(directory(id)) && Files.exists(file(id, key)) ? Optional.of(read(id, key)) : Optional.empty();
    }

    Blob read(ContainerId id, String key) throws IOException {
        try (var open = TaskFile.OPENER.open(file(id, key), List.of(), false)) {
            return Blob.of(Files.readAllBytes(open.path()));
        }
    }

    /** Changes a file or an entry in place, because a container's mount would keep showing a file that was replaced. */
    void overwrite(ContainerId id, String key, Blob content) throws IOException {
        var file = file(id, key);
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            new TokenDirectory(file).replace(content);
            return;
        }
        var permissions = Files.getPosixFilePermissions(file);
        if (!Files.isWritable(file)) { // The agent is not root.
            var writable = new HashSet<>(permissions);
            writable.add(PosixFilePermission.OWNER_WRITE);
            Files.setPosixFilePermissions(file, writable);
        }
        try (var channel = TaskFile.OPENER.write(file, StandardOpenOption.WRITE)) {
            var bytes = ByteBuffer.wrap(content.toBytes());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(content.length());
        } finally {
            Files.setPosixFilePermissions(file, permissions);
        }
    }

    private Path file(ContainerId id, String key) {
        return directory(id)
                .resolve(UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8))
                        .toString());
    }

    /** Deletes the files of all other containers. */
    public void retain(Collection<ContainerId> containers) {
        var kept = containers.stream().map(this::directory).collect(Collectors.toSet());
        try (var directories = Files.newDirectoryStream(TMPFS, prefix + "*")) {
            for (var directory : directories) {
                if (!kept.contains(directory)) {
                    delete(directory);
                }
            }
        } catch (IOException e) {
            LOG.debug("Cannot list '{}'.", TMPFS, e);
        }
    }

    void delete(ContainerId id) {
        delete(directory(id));
    }

    private static void delete(Path directory) {
        try {
            // Another user could replace a directory of their own with a link.
            if (isOwn(directory)) {
                try (var files = Files.newDirectoryStream(directory)) {
                    for (var file : files) {
                        delete(file); // Only a token directory has entries.
                        Files.deleteIfExists(file);
                    }
                }
                Files.deleteIfExists(directory);
            }
        } catch (IOException e) {
            LOG.warn("Cannot delete the secret files in '{}': {}", directory, e.toString());
        }
    }

    private static boolean isOwn(Path directory) throws IOException {
        return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                && Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(Path.of("/proc/self")));
    }

    private Path directory(ContainerId id) {
        return TMPFS.resolve(prefix + id.value());
    }
}
