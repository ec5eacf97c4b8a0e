package io.moorage.agent.runtime.docker;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import io.moorage.api.ContainerInfo.Volume;
import io.moorage.api.TemporaryMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.UploadDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Gives a container its {@link TemporaryMount}s. Blocks.
 *
 * <p>The engine follows links in the source of a mount, and other tasks of the same user can change the sandbox. An upload is
 * therefore moved to a directory that only the agent can change, and is checked there.
 */
final class TemporaryMounts {
    private TemporaryMounts() {}

    /** Adds the mounts to a container that is about to be created. An upload's source is a placeholder until {@link #fill}. */
    static void describe(ContainerConfig container, HostConfig host) throws IOException {
        var mounts = new ArrayList<>(Objects.requireNonNullElse(host.getMounts(), List.of()));
        var tmpfs = new TreeMap<>(Objects.requireNonNullElse(host.getTmpFs(), Map.of()));
        for (var volume : volumes(container)) {
            var content = volume.temporary().orElseThrow();
            var target = ContainerMounts.target(volume.containerPath());
            switch (content.type()) {
                case UPLOAD ->
                    mounts.add(ContainerMounts.bind(placeholder(container, volume), target, volume.readOnly()));
                case IMAGE, EMPTY ->
                    mounts.add(new Mount()
                            .withType(MountType.VOLUME)
                            .withTarget(target)
                            .withReadOnly(volume.readOnly())
                            .withVolumeOptions(
                                    new VolumeOptions().withNoCopy(content.type() == TemporaryMount.Type.EMPTY)));
                case MEMORY ->
                    tmpfs.put(target, (content.detail() + (volume.readOnly() ? ",ro" : "")).replaceFirst("^,", ""));
            }
        }
        host.withMounts(mounts);
        if (!tmpfs.isEmpty()) {
            host.withTmpFs(tmpfs);
        }
    }

    /** Moves the uploads out of the sandbox, once its files belong to the container's user. May be repeated before the start. */
    static void fill(ContainerConfig container) throws IOException {
        for (var volume : volumes(container)) {
            var content = volume.temporary().orElseThrow();
            if (content.type() != TemporaryMount.Type.UPLOAD) {
                continue;
            }
            var source = source(container, volume);
            var fetched = Path.of(container.sandbox()).resolve(volume.hostPath());
            var file = content.detail();
            var directory = file.isEmpty() ? source : source.resolveSibling(source.getFileName() + "-rest");
            if (Files.exists(fetched, NOFOLLOW_LINKS)) {
                if (file.isEmpty()) {
                    // The engine may have created mount points in the placeholder.
                    Files.move(source, source.resolveSibling(source.getFileName() + "-rest"));
                }
                Files.move(fetched, directory, StandardCopyOption.ATOMIC_MOVE);
            }
            require(Files.isDirectory(directory, NOFOLLOW_LINKS), volume, "a directory");
            if (!file.isEmpty()) {
                require(Files.exists(directory.resolve(file), NOFOLLOW_LINKS) || moved(directory), volume, "a file");
                if (!moved(directory)) {
                    Files.move(directory.resolve(file), source, StandardCopyOption.ATOMIC_MOVE);
                    Files.createFile(marker(directory));
                }
                require(Files.isRegularFile(source, NOFOLLOW_LINKS), volume, "a file");
            }
        }
    }

    /** Deletes the files of an upload that has been copied. Unlike a walk by path, find(1) follows no link if the tree changes. */
    static void empty(Path upload) throws IOException {
        new ProcessBuilder("find", upload.toString(), "-mindepth", "1", "-delete")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .onExit()
                .join();
    }

    private static boolean moved(Path directory) {
        return Files.exists(marker(directory));
    }

    private static Path marker(Path directory) {
        return directory.resolveSibling(directory.getFileName() + "-moved");
    }

    private static void require(boolean condition, Volume volume, String expected) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "the upload for '%s' is missing or is not %s".formatted(volume.containerPath(), expected));
        }
    }

    private static Path placeholder(ContainerConfig container, Volume volume) throws IOException {
        var source = source(container, volume);
        Files.createDirectories(
                Objects.requireNonNull(source.getParent()),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (Files.exists(source, NOFOLLOW_LINKS)) {
            require(!Files.isSymbolicLink(source), volume, "a directory or file");
            return source;
        }
        return volume.temporary().orElseThrow().detail().isEmpty()
                ? Files.createDirectory(source)
                : Files.createFile(source);
    }

    static Path source(ContainerConfig container, Volume volume) {
        require(volume.hostPath().matches("\\w[\\w-]{0,99}"), volume, "a directory of the sandbox");
        return UploadDirectory.of(Path.of(container.sandbox()))
                .resolve(Integer.toString(volumes(container).indexOf(volume)));
    }

    private static List<Volume> volumes(ContainerConfig container) {
        return container.task().container().orElseThrow().volumes().stream()
                .filter(volume -> volume.temporary().isPresent())
                .toList();
    }
}
