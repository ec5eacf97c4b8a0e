package io.moorage.agent.runtime.fetch;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import io.moorage.content.image.ImageLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Reads stored images from the master. Layers bypass the fetcher cache, because Docker keeps them. Blocks; thread-safe. */
public final class ImageDownloads {
    private final TaskBundles bundles;

    ImageDownloads(TaskBundles bundles) {
        this.bundles = bundles;
    }

    /** An image, and the role that has its layers. */
    public record Found(Role owner, ImageLayout layout) {}

    /** Fails unless the role may use the image. */
    public Found find(Role role, StoredImage image) throws IOException, InterruptedException {
        try {
            var manifest = BundleManifest.decode(
                    bundles.download(role, BundleManifest.digestOf(image.bundleId()), Optional.empty()));
            return new Found(manifest.role(), ImageLayout.read(manifest, part -> download(manifest.role(), part)));
        } catch (IllegalArgumentException e) {
            throw new IOException("its manifest is damaged, or newer than this agent", e);
        }
    }

    /** Returns the bytes of a layer. Each part is verified, but not the layer's ID. */
    public InputStream open(Role role, ImageLayout.Layer layer) {
        return new PartStream(layer.parts(), part -> new ByteArrayInputStream(download(role, part)));
    }

    private byte[] download(Role role, Part part) throws IOException, InterruptedException {
        return bundles.download(role, part.sha256(), Optional.of(part.size()));
    }
}
