package io.moorage.agent.runtime.docker;

import io.moorage.api.DockerOptions;
import io.moorage.api.ImageSettings;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.util.List;
import java.util.Objects;

/** Creates the directories that a task lists in {@link ImageSettings#createDirectories}. */
final class RequestedDirectories {
    private RequestedDirectories() {}

    /** A grant to read a path must not change the host, so only root's read-only mounts count. */
    static void createOnHost(ContainerConfig container) throws IOException {
        var info = container.task().container().orElseThrow();
        boolean root = DockerOptions.value(info.parameters(), "user").orElse("").matches("|(root|0)(:.*)?");
        var requested = requested(container);
        for (var volume : info.volumes()) {
            var source = Path.of(volume.hostPath()).normalize();
            if (source.isAbsolute()
                    && volume.temporary().isEmpty()
                    && (root || !volume.readOnly())
                    && requested.contains(Path.of(volume.containerPath()).normalize())) {
                create(source);
            }
        }
    }

    /** Only an empty volume that no other container uses is sure to have no links. */
    static void createInVolumes(ContainerConfig container) throws IOException {
        for (var volume : container.volumes()) {
            var mountPoint = Path.of(volume.containerPath());
            var wanted = requested(container).stream()
                    .filter(path -> path.startsWith(mountPoint))
                    .toList();
            var source = Path.of(volume.hostPath());
            if (!wanted.isEmpty()
                    && container.parent().isEmpty()
                    && (container.namedMount(volume).isEmpty() || VolumeSeeding.isFirstUser(container, source))
                    && TaskFile.isEmptyDirectory(source)) {
                for (var path : wanted) {
                    create(source.resolve(mountPoint.relativize(path)));
                }
            }
        }
    }

    private static List<Path> requested(ContainerConfig container) {
        return paths(container.settings().image().createDirectories());
    }

    static List<Path> paths(List<String> given) {
        return given.stream()
                .filter(path -> path.startsWith("/"))
                .map(path -> Path.of(path).normalize())
                .toList();
    }

    /** A new directory gets the owner of its parent, who could have created it too. */
    private static void create(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        var parent = Objects.requireNonNull(directory.getParent());
        create(parent);
        // The open directory stays the same if its owner replaces it with a link meanwhile.
        try (var opened = Files.newDirectoryStream(parent.resolve("."))) {
            Files.createDirectory(directory);
            if (opened instanceof SecureDirectoryStream<Path> secure
                    && Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
                secure.getFileAttributeView(
                                directory.getFileName(), FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setOwner(secure.getFileAttributeView(FileOwnerAttributeView.class)
                                .getOwner());
            }
        } catch (FileAlreadyExistsException createdForAnotherTask) {
            return;
        }
    }
}
