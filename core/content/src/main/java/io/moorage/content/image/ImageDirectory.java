package io.moorage.content.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.bundle.BundleManifest;
import java.io.IOException;
import java.io.InputStream;

/** The directory that {@code buildah push IMAGE dir:DIR} writes: a {@code manifest.json}, and files that are named by their digests. */
public record ImageDirectory(Opener files) implements ImageSource {
    private static final String MANIFEST = "manifest.json";

    /** Opens a file of the directory. The name has no slash. */
    public interface Opener {
        InputStream open(String name) throws IOException;
    }

    @Override
    public ImageConfig config() throws IOException {
        var name = fileOf(manifest().path("config"));
        var content = ImageConfig.readSmall(files.open(name), "the image's configuration");
        if (!BundleManifest.digest(content).equals(name)) {
            throw new IOException("the image's configuration does not match its digest");
        }
        return new ImageConfig(content);
    }

    @Override
    public InputStream openLayer(int index) throws IOException {
        return files.open(fileOf(manifest().path("layers").path(index)));
    }

    private JsonNode manifest() throws IOException {
        return ImageConfig.parse(ImageConfig.readSmall(files.open(MANIFEST), MANIFEST), MANIFEST);
    }

    private static String fileOf(JsonNode descriptor) throws IOException {
        var digest = descriptor.path("digest").asText();
        if (!BundleManifest.isId(digest)) {
            throw new IOException("the image's manifest.json lacks a SHA-256 for its configuration or for a layer");
        }
        return BundleManifest.digestOf(digest);
    }
}
