package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import io.moorage.api.ContainerInfo;
import io.moorage.api.TemporaryMount;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * A directory of a container whose content outlives it: an image's {@code VOLUME} without a mount, or a writable upload.
 *
 * @param upload the directory with the initial files, unless they are the image's
 * @param source equal if the initial files and their owner are equal
 * @param mountPoints the relative paths of the mounts below it
 */
record KeptDirectory(String path, Optional<Path> upload, String source, List<String> mountPoints) {
    /** Further files of an image's directory count as written by the task, so they do not follow the image. */
    static final int IMAGE_FILES_MAX = 200_000;

    static final int IMAGE_VOLUMES_MAX = 64;
    private static final int PATH_LENGTH_MAX = 512;

    /** Finds the image's volumes that have no mount. */
    static List<KeptDirectory> ofImage(JsonNode image, HostConfig host) {
        var targets = targets(host);
        var found = new ArrayList<KeptDirectory>();
        // These options tell Docker where the image's volumes are.
        if (Objects.requireNonNullElse(host.getVolumeDriver(), "").isEmpty()
                && (host.getVolumesFrom() == null || host.getVolumesFrom().length == 0)) {
            image.at("/Config/Volumes")
                    .propertyStream()
                    .map(volume ->
                            Path.of("/").resolve(volume.getKey()).normalize().toString())
                    .distinct()
                    .filter(path -> !targets.contains(path))
                    .forEach(path -> found.add(new KeptDirectory(
                            path, Optional.empty(), image.path("Id").asText(), below(path, targets))));
        }
        return found;
    }

    /** Finds the directories, given the engine's description of the image and the container's other mounts. */
    static List<KeptDirectory> of(ContainerConfig container, JsonNode image, HostConfig host) throws IOException {
        var targets = targets(host);
        var found = new ArrayList<>(ofImage(image, host));
        if (found.size() > IMAGE_VOLUMES_MAX
                || found.stream().anyMatch(one -> one.path().length() > PATH_LENGTH_MAX)) {
            throw new IllegalArgumentException(
                    "its image has more than %d volumes, or one whose path exceeds %d characters. Remove them from the image"
                            .formatted(IMAGE_VOLUMES_MAX, PATH_LENGTH_MAX));
        }
        var user = ContainerUser.requested(container) + " "
                + image.at("/Config/User").asText();
        for (var volume : container.task().container().orElseThrow().volumes()) {
            if (!volume.readOnly()
                    && volume.temporary().equals(Optional.of(new TemporaryMount(TemporaryMount.Type.UPLOAD, "")))) {
                var path = ContainerMounts.target(volume.containerPath());
                found.add(new KeptDirectory(
                        path,
                        Optional.of(TemporaryMounts.source(container, volume)),
                        bundle(container, volume) + " " + user,
                        below(path, targets)));
            }
        }
        return found;
    }

    private static String bundle(ContainerConfig container, ContainerInfo.Volume volume) {
        return container.task().command().uris().stream()
                .filter(uri -> uri.outputFile().equals(Optional.of(volume.hostPath())))
                .flatMap(uri -> uri.bundle().stream())
                .findFirst()
                .orElse(container.containerId().value());
    }

    private static List<String> targets(HostConfig host) {
        return Stream.of(
                        Stream.ofNullable(host.getMounts())
                                .flatMap(List::stream)
                                .map(Mount::getTarget),
                        Stream.ofNullable(host.getTmpFs()).flatMap(tmpfs -> tmpfs.keySet().stream()),
                        Stream.of(host.getBinds()).map(Bind::getVolume).map(volume -> volume.getPath()))
                .flatMap(paths -> paths)
                .map(path -> Path.of(String.valueOf(path)).normalize().toString())
                .toList();
    }

    private static List<String> below(String path, List<String> targets) {
        return targets.stream()
                .filter(target -> target.startsWith(path + "/"))
                .map(target -> target.substring(path.length() + 1))
                .toList();
    }

    VolumeArchives.Tree initialFiles() {
        return upload.map(VolumeArchives.Tree::ofHost).orElseGet(() -> VolumeArchives.Tree.ofImage(path));
    }

    DataFiles.Manifest readManifest(VolumeArchives archives) throws IOException, EngineUnavailableException {
        return readManifest(
                archives,
                (name, entry, content) -> VolumeArchives.digest(entry, content, OutputStream.nullOutputStream()));
    }

    /** Returns the manifest of the initial files, which the reader gets one by one. */
    DataFiles.Manifest readManifest(VolumeArchives archives, Reader reader)
            throws IOException, EngineUnavailableException {
        var files = new HashMap<String, String>();
        var uid = new AtomicLong();
        archives.read(initialFiles(), (name, entry, content) -> {
            var digest = reader.digest(name, entry, content);
            if (name.isEmpty()) {
                uid.set(entry.getLongUserId());
            } else if (upload.isPresent() || files.size() < IMAGE_FILES_MAX) {
                files.put(name, digest);
            }
        });
        return new DataFiles.Manifest(uid.get(), files);
    }

    /** Consumes an entry. */
    interface Reader {
        String digest(String name, TarArchiveEntry entry, InputStream content) throws IOException;
    }
}
