package io.moorage.agent.runtime.docker;

import io.moorage.agent.runtime.fetch.ImageDownloads;
import io.moorage.agent.runtime.fetch.ImagePublisher;
import io.moorage.api.Role;
import io.moorage.api.bundle.StoredImage;
import io.moorage.content.image.ImageConfig;
import io.moorage.content.image.ImageLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves images between the engine and the cluster's store. Tasks with the same image wait for one load. Blocks; thread-safe. */
public final class StoredImages {
    private static final Logger LOG = LoggerFactory.getLogger(StoredImages.class);
    private static final Duration POLL = Duration.ofSeconds(1);

    private record Transfers(ImageDownloads downloads, ImagePublisher publisher) {}

    private final CompletableFuture<Transfers> transfers = new CompletableFuture<>();
    private final DockerEngine engine;
    private final LoadedImages loaded;
    private final Images images;
    private final ImageCollector collector;
    private final Duration stallTimeout;
    private final Map<String, CountDownLatch> loading = new ConcurrentHashMap<>();

    StoredImages(
            DockerEngine engine, LoadedImages loaded, Images images, ImageCollector collector, Duration stallTimeout) {
        this.engine = engine;
        this.loaded = loaded;
        this.images = images;
        this.collector = collector;
        this.stallTimeout = stallTimeout;
    }

    public void connect(ImageDownloads downloads, ImagePublisher publisher) {
        transfers.complete(new Transfers(downloads, publisher));
    }

    /** Stores an image that a build of the role has left in the engine. Its tasks then start here without a load. */
    public StoredImage publish(Role role, String imageId, Consumer<String> progress)
            throws IOException, InterruptedException {
        try {
            var json = engine.json("/images/" + imageId + "/json");
            if (json.isMissingNode()) {
                throw new IOException("Docker has no image '%s'".formatted(imageId));
            }
            var image = LocalImage.of(json);
            var layout = transfers
                    .join()
                    .publisher()
                    .publishExport(role, image.id(), archive -> save(image.id(), archive), progress);
            record(role, layout.in(role), layout, image.id());
            collector.adopt(image);
            return layout.in(role);
        } catch (EngineUnavailableException e) {
            throw new IOException("the Docker engine is not responding (%s)".formatted(e.getMessage()), e);
        }
    }

    private void save(String imageId, Path archive) throws IOException {
        try (var response = engine.get("/images/" + imageId + "/get");
                var out = Files.newOutputStream(archive)) {
            if (response.getStatusCode() != 200) {
                throw new IOException("Docker responded to 'docker save' with status " + response.getStatusCode());
            }
            response.getBody().transferTo(out);
        } catch (RuntimeException e) {
            throw new IOException("'docker save' failed (%s)".formatted(e.getMessage()), e);
        }
    }

    /**
     * Makes sure that the engine has the image, and that the role may use it.
     *
     * @return why that failed, and what to do
     */
    Optional<String> load(Role role, StoredImage image, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        var label = StoredImage.abbreviate(image.name());
        var key = role.value() + " " + image.name();
        var own = new CountDownLatch(1);
        for (CountDownLatch other; (other = loading.putIfAbsent(key, own)) != null; ) {
            if (!other.await(POLL.toNanos(), TimeUnit.NANOSECONDS)) {
                progress.accept("Loading image '%s'.".formatted(label));
            }
        }
        try {
            if (loaded.allows(image.name(), role) && images.present(image.name())) {
                return Optional.empty();
            }
            progress.accept("Loading image '%s'.".formatted(label));
            return fetch(role, image, state -> progress.accept("Loading image '%s': %s.".formatted(label, state)))
                    .map(why -> "image '%s' cannot be loaded: %s".formatted(label, why));
        } finally {
            loading.remove(key);
            own.countDown();
        }
    }

    private Optional<String> fetch(Role role, StoredImage image, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        ImageDownloads.Found found;
        try {
            found = transfers.join().downloads().find(role, image);
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        var layout = found.layout();
        var architecture = engine.info().path("Architecture").asText();
        if (!layout.config().runsOn(architecture)) {
            var platform = ImageConfig.platformOf(architecture);
            return Optional.of(
                    "it is built for %s, and this agent is %s. Build it for %s, or constrain the workload to other agents"
                            .formatted(layout.config().platform(), platform, platform));
        }
        long bytes = layout.layers().stream()
                .skip(knownLayers(layout))
                .mapToLong(ImageLayout.Layer::bytes)
                .sum();
        return collector.add(layout.config().imageId(), OptionalLong.of(bytes), () -> {
            try {
                loadMissingLayers(found.owner(), image, layout, progress);
                return Optional.empty();
            } catch (IOException e) {
                // In lower case, as the engine reports a full disk, so that the collector makes room.
                return Optional.of(String.valueOf(e.getMessage()).replace("No space", "no space"));
            }
        });
    }

    private int knownLayers(ImageLayout layout) throws EngineUnavailableException {
        var present = ImageCollector.images(engine.json("/images/json?all=1"))
                .map(all -> all.stream().map(LocalImage::id).collect(Collectors.toSet()));
        present.ifPresent(ids -> loaded.retain(ids, Instant.now()));
        return loaded.knownLayers(fingerprints(layout), present.orElse(Set.of()));
    }

    private void loadMissingLayers(Role role, StoredImage image, ImageLayout layout, Consumer<String> progress)
            throws IOException, EngineUnavailableException, InterruptedException {
        // Making room may have removed some.
        int known = knownLayers(layout);
        Optional<String> id;
        try {
            id = send(role, image, layout, known, progress);
        } catch (ImageLoad.RejectedException e) {
            if (known == 0 || ImageCollector.isLackOfSpace(String.valueOf(e.getMessage()))) {
                throw e;
            }
            // Podman and Docker's containerd store need every layer, and an image may have been removed meanwhile.
            LOG.info("Cannot load only the new layers of image '{}': {}. Loading all.", image.name(), e.getMessage());
            id = send(role, image, layout, 0, progress);
        }
        // The containerd store names an image after a manifest that it makes itself.
        if (id.isPresent() && !id.get().equals(layout.config().imageId())) {
            record(role, image, layout, id.get());
            collector.adopt(LocalImage.of(engine.json("/images/" + id.get() + "/json")));
        }
    }

    private Optional<String> send(
            Role role, StoredImage image, ImageLayout layout, int skipped, Consumer<String> progress)
            throws IOException, EngineUnavailableException, InterruptedException {
        var archive = new LoadArchive(
                layout,
                skipped,
                layer -> transfers.join().downloads().open(role, layer),
                () -> record(role, image, layout, layout.config().imageId()));
        return new ImageLoad(engine, archive).run(stallTimeout, progress);
    }

    private void record(Role role, StoredImage image, ImageLayout layout, String imageId) throws IOException {
        loaded.add(image.name(), new LoadedImages.Entry(role, imageId, fingerprints(layout), Instant.now()));
    }

    private static List<String> fingerprints(ImageLayout layout) {
        return layout.layers().stream().map(ImageLayout.Layer::fingerprint).toList();
    }
}
