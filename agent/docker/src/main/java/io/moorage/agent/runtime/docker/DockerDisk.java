package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.moorage.api.ContainerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures what the engine keeps on disk. A result is empty while the engine does not respond. Blocks; thread-safe. */
public final class DockerDisk {
    private static final Logger LOG = LoggerFactory.getLogger(DockerDisk.class);
    private static final long LOG_FILE_BYTES_MIN = 1 << 20;

    /** The logs of this many containers may fill a small managed disk. */
    private static final int LOGS_PER_DISK = 100;

    private record ImageTotal(Set<String> ids, long bytes) {}

    private final DockerEngine engine;
    private final DockerConfig config;
    private volatile Optional<Path> root = Optional.empty();
    private volatile Optional<Path> layerRoot = Optional.empty();
    private volatile ImageTotal imageTotal = new ImageTotal(Set.of(), 0);

    DockerDisk(DockerEngine engine, DockerConfig config) {
        this.engine = engine;
        this.config = config;
    }

    boolean managed() {
        return config.manageDisk();
    }

    /** Returns the engine's data directory as it was last found. Does not block. */
    public Optional<Path> root() {
        return root;
    }

    /** Returns the directory of images and writable layers as it was last found. Does not block. */
    public Optional<Path> layerRoot() {
        return layerRoot;
    }

    Optional<Path> findRoot() throws EngineUnavailableException {
        var found = rootOf(engine);
        layerRoot = ContainerdStore.root(engine.info(), ContainerdStore.CONFIG)
                .filter(path -> found.isPresent() && Files.isDirectory(path))
                .or(() -> found);
        root = found;
        return found;
    }

    Optional<Path> findLayerRoot() throws EngineUnavailableException {
        findRoot();
        return layerRoot;
    }

    /** The directory is not visible if the engine is remote or in a virtual machine, or the agent in a container. */
    private static Optional<Path> rootOf(DockerEngine engine) throws EngineUnavailableException {
        return Optional.of(Path.of(engine.info().path("DockerRootDir").asText()))
                .filter(path -> engine.local() && path.isAbsolute() && Files.isDirectory(path));
    }

    boolean hasImagesOn(Path disk) throws EngineUnavailableException {
        var known = layerRoot.isPresent() ? layerRoot : findLayerRoot();
        try {
            return known.isPresent()
                    && Files.getAttribute(known.get(), "unix:dev").equals(Files.getAttribute(disk, "unix:dev"));
        } catch (IOException missing) {
            return false;
        }
    }

    /** Returns the size at which the engine rotates a container's log, which the agent cannot trim later. */
    static long logFileBytes(DockerEngine engine, DockerConfig config) throws EngineUnavailableException {
        return rootOf(engine)
                .filter(path -> config.manageDisk())
                .map(path -> path.toFile().getTotalSpace() / LOGS_PER_DISK / config.logFilesMax())
                .map(share -> Math.max(share, LOG_FILE_BYTES_MIN))
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the size of all images, with shared layers counted once. The engine computes it only after images have changed. */
    public Optional<Long> imageBytes() {
        try {
            findRoot();
            var images = engine.json("/images/json");
            var ids =
                    images.valueStream().map(image -> image.path("Id").asText()).collect(Collectors.toSet());
            if (!images.isArray() || !ids.equals(imageTotal.ids())) {
                var usage = engine.json("/system/df?type=image");
                var total = usage.has("LayersSize") ? usage.path("LayersSize") : usage.at("/ImageUsage/TotalSize");
                if (!total.isNumber()) {
                    return Optional.empty();
                }
                imageTotal = new ImageTotal(ids, total.asLong());
            }
            return Optional.of(imageTotal.bytes());
        } catch (EngineUnavailableException e) {
            LOG.debug("Cannot measure images: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Returns a value for each of the agent's containers, from the sizes of its writable layer with its temporary volumes, and
     * of its log.
     */
    public <T> Map<ContainerId, T> containerBytes(
            ToLongFunction<Path> directoryBytes, BiFunction<Long, Long, T> value) {
        return containerBytes(any -> true, directoryBytes, value);
    }

    /** Counts only what is below {@link #root} and {@link #layerRoot} if the filter accepts them. */
    public <T> Map<ContainerId, T> containerBytes(
            Predicate<Path> counted, ToLongFunction<Path> directoryBytes, BiFunction<Long, Long, T> value) {
        return perContainer("size=1", container -> {
            long layer = layerRoot.stream().allMatch(counted)
                    ? Math.max(0, container.path("SizeRw").asLong())
                    : 0;
            if (!root.stream().allMatch(counted)) {
                return value.apply(layer, 0L);
            }
            long log = root.map(path -> fileBytes(path.resolve("containers")
                            .resolve(container.path("Id").asText())))
                    .orElse(0L);
            long volumes = temporaryVolumes(container).mapToLong(directoryBytes).sum();
            return value.apply(layer + volumes, log);
        });
    }

    /** Returns the temporary volumes of each container, and its writable layer if the storage driver reports that. */
    public Map<ContainerId, List<Path>> containerDirectories() {
        return perContainer("size=0", container -> {
            var layer = Path.of(engine.json(
                            "/containers/%s/json".formatted(container.path("Id").asText()))
                    .at("/GraphDriver/Data/UpperDir")
                    .asText());
            return Stream.concat(temporaryVolumes(container), root.filter(layer::startsWith).map(any -> layer).stream())
                    .toList();
        });
    }

    /** Those are the volumes without a name, which have a random ID, and the kept directories. */
    private Stream<Path> temporaryVolumes(JsonNode container) {
        return container
                .path("Mounts")
                .valueStream()
                .map(mount -> mount.path("Name").asText())
                .filter(name -> name.matches("[0-9a-f]{64}") || name.startsWith(KeptData.VOLUME_PREFIX))
                .flatMap(name -> root.map(path -> path.resolve("volumes").resolve(name)).stream());
    }

    private interface Reading<T> {
        T of(JsonNode container) throws EngineUnavailableException;
    }

    private <T> Map<ContainerId, T> perContainer(String option, Reading<T> reading) {
        var filter = JsonNodeFactory.instance.objectNode();
        filter.putArray("label").add(ContainerLabels.AGENT + "=" + config.owner());
        var values = new HashMap<ContainerId, T>();
        try {
            findRoot();
            for (var container : engine.json("/containers/json?all=1&%s&filters=%s"
                    .formatted(option, URLEncoder.encode(filter.toString(), StandardCharsets.UTF_8)))) {
                var id = container.path("Labels").path(ContainerLabels.CONTAINER);
                if (id.isTextual()) {
                    values.put(new ContainerId(id.asText()), reading.of(container));
                }
            }
        } catch (EngineUnavailableException e) {
            LOG.debug("Cannot measure containers: {}", e.getMessage());
        }
        return values;
    }

    /** The logs of every driver are in the first two levels, which only root can read. */
    private static long fileBytes(Path directory) {
        try (var files = Files.find(directory, 2, (file, attributes) -> attributes.isRegularFile())) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException unreadable) {
            return 0;
        }
    }
}
