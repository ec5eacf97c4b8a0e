package io.moorage.agent.runtime.docker;

import io.moorage.api.Blob;
import io.moorage.api.ContainerId;
import io.moorage.api.ImageResolution;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Gets each task its image, from the cluster's store or a registry, and knows the digest of its tag. Blocks; thread-safe. */
final class TaskImages {
    private final DockerEngine engine;
    private final Images images;
    private final ImageAccess access;
    private final ImageCollector collector;
    private final StoredImages stored;
    private final Function<ContainerId, Optional<Blob>> pullConfigs;
    private final Map<ContainerId, ImageTags.Found> resolved = new ConcurrentHashMap<>();

    TaskImages(
            DockerEngine engine,
            Images images,
            ImageAccess access,
            ImageCollector collector,
            StoredImages stored,
            Function<ContainerId, Optional<Blob>> pullConfigs) {
        this.engine = engine;
        this.images = images;
        this.access = access;
        this.collector = collector;
        this.stored = stored;
        this.pullConfigs = pullConfigs;
    }

    /** Returns why the engine does not have the image. */
    Optional<String> obtain(ContainerConfig container, boolean forced, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        var image = imageOf(container);
        var inStore = StoredImage.parse(image);
        if (inStore.isPresent()) {
            var role = access.roleOf(container);
            return role.isPresent()
                    ? stored.load(role.get(), inStore.get(), progress)
                    : Optional.of("the master named no role for the task");
        }
        if (access.namesStoredImageById(image)) {
            return Optional.of(
                    "image '%s' belongs to a role, so it cannot be named by Docker's ID. Use its stored name, which 'moor bundles' lists"
                            .formatted(image));
        }
        boolean present = !forced && images.present(image);
        boolean usable = present && !access.isClosedTo(container);
        if (ImageTags.resolves(container) && !(usable && resolved.containsKey(container.containerId()))) {
            return resolve(container, usable, progress);
        }
        if (usable) {
            return Optional.empty();
        }
        engine.substitute(image, Optional.empty());
        var error = pull(container, forced || present, progress);
        if (error.isPresent() && ImageTags.requestOf(container).equals(Optional.of(ImageResolution.PINNED))) {
            var local = present ? Optional.<String>empty() : tags(container).localSubstitute();
            engine.substitute(image, local);
            return error.filter(why -> local.isEmpty());
        }
        return error;
    }

    private Optional<String> resolve(ContainerConfig container, boolean usable, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        var tags = tags(container);
        var found = usable
                ? tags.find(ImageTags.requestOf(container).orElseThrow())
                : new ImageTags.Found.Outdated(Optional.empty());
        if (found instanceof ImageTags.Found.Outdated(var newest)) {
            var error = pull(container, images.present(imageOf(container)), progress);
            if (error.isPresent()) {
                return error;
            }
            found = tags.pulled(newest);
        }
        resolved.put(container.containerId(), found);
        return Optional.empty();
    }

    private Optional<String> pull(ContainerConfig container, boolean forced, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        var image = imageOf(container);
        try {
            access.checkRegistry(container);
        } catch (IOException e) {
            return Optional.of("image '%s' cannot be pulled: %s".formatted(image, e.getMessage()));
        }
        return collector.add(
                image,
                () -> images.pull(
                        image,
                        Path.of(container.sandbox()),
                        pullConfigs.apply(container.containerId()),
                        access.allowsAgentLogin(container),
                        forced,
                        progress,
                        (login, pull) -> access.pull(container, login, pull)));
    }

    private ImageTags tags(ContainerConfig container) {
        var image = imageOf(container);
        return new ImageTags(engine, image, () -> {
            access.checkRegistry(container);
            return images.login(
                            image,
                            Path.of(container.sandbox()),
                            pullConfigs.apply(container.containerId()),
                            access.allowsAgentLogin(container))
                    .credentials();
        });
    }

    /** Returns the digest to which a started container's tag was resolved, unless the tag moved before its creation. */
    Optional<String> digest(ContainerId id, String name) throws EngineUnavailableException {
        return resolved.get(id) instanceof ImageTags.Found.Resolved(var imageId, var digest)
                        && engine.json("/containers/%s/json".formatted(name))
                                .path("Image")
                                .asText()
                                .endsWith(imageId.replace("sha256:", ""))
                ? Optional.of(digest)
                : Optional.empty();
    }

    void forget(ContainerId id) {
        resolved.remove(id);
    }

    private static String imageOf(ContainerConfig container) {
        return container.task().container().orElseThrow().image();
    }
}
