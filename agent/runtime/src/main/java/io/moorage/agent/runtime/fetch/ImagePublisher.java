package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.files.SandboxFiles;
import io.moorage.api.Role;
import io.moorage.api.bundle.StoredImage;
import io.moorage.content.image.EngineImage;
import io.moorage.content.image.ImageDirectory;
import io.moorage.content.image.ImageLayout;
import io.moorage.content.image.ImageSource;
import io.moorage.content.image.ImageStore;
import io.moorage.content.image.ImageUpload;
import io.moorage.content.image.LayerCache;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Uploads the images that builds have made on this agent. Blocks, and ends on an interrupt; thread-safe. */
public final class ImagePublisher {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private record Target(LayerCache cache, Supplier<ImageStore> stores) {}

    private final CompletableFuture<Target> target = new CompletableFuture<>();

    /** Takes a directory that only the agent can write, and a source of one store for each upload. */
    public void connect(Path directory, Supplier<ImageStore> stores) {
        target.complete(new Target(new LayerCache(directory), stores));
    }

    /** Stores the result of {@code buildah push IMAGE dir:DIR}. The sandbox's content is not trusted, and no link is followed. */
    public StoredImage publishDirectory(Role role, Path sandbox, String relativeDirectory, Consumer<String> progress)
            throws IOException, InterruptedException {
        var files = new SandboxFiles(sandbox);
        return publish(role, new ImageDirectory(name -> files.read(relativeDirectory + "/" + name)), progress)
                .in(role);
    }

    /** Stores an image of the agent's engine. */
    public ImageLayout publishExport(Role role, String imageId, EngineImage.Export export, Consumer<String> progress)
            throws IOException, InterruptedException {
        try (var image = new EngineImage(imageId, target.join().cache(), export)) {
            return publish(role, image, progress);
        }
    }

    private ImageLayout publish(Role role, ImageSource source, Consumer<String> progress)
            throws IOException, InterruptedException {
        var upload = new ImageUpload(source, target.join().cache());
        var next = new AtomicLong(System.nanoTime());
        upload.upload(role, target.join().stores().get(), (bytes, total) -> {
            if (System.nanoTime() - next.get() >= 0) {
                next.set(System.nanoTime() + PROGRESS_INTERVAL.toNanos());
                progress.accept(
                        "Storing the image: %d of %d MiB.".formatted(bytes >> 20, Math.ceilDiv(total, 1 << 20)));
            }
        });
        return upload.layout();
    }
}
