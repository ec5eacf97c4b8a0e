package io.moorage.content.image;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.api.bundle.StoredImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An image as a bundle. The parts are the marker, the configuration, the number of parts of each layer, and then the uncompressed
 * layers. Each layer begins a part, so images share the parts of equal layers.
 */
public record ImageLayout(ImageConfig config, List<Layer> layers) {
    private static final int HEAD_PARTS = 3;

    /** The parts of a layer, which have its ID as their digest unless the image is forged. */
    public record Layer(String diffId, List<Part> parts) {
        public Layer {
            parts = List.copyOf(parts);
        }

        public long bytes() {
            return parts.stream().mapToLong(Part::size).sum();
        }

        /** Returns a digest of the ID and the parts. Once a layer is verified, so is every layer with an equal fingerprint. */
        public String fingerprint() {
            return BundleManifest.digest((diffId + "\n" + encodeParts()).getBytes(StandardCharsets.UTF_8));
        }

        String encodeParts() {
            return parts.stream()
                    .map(part -> part.sha256() + " " + part.size() + "\n")
                    .collect(Collectors.joining());
        }
    }

    /** Returns the verified content of a part. */
    public interface PartReader {
        byte[] read(Part part) throws IOException, InterruptedException;
    }

    public ImageLayout {
        layers = List.copyOf(layers);
    }

    /** Reads the configuration of a bundle, and finds its layers without reading them. */
    public static ImageLayout read(BundleManifest manifest, PartReader reader)
            throws IOException, InterruptedException {
        var parts = manifest.parts();
        if (!StoredImage.isImage(manifest) || parts.size() < HEAD_PARTS) {
            throw new IOException("the bundle is not an image, or its format is newer than this version");
        }
        var config = new ImageConfig(reader.read(parts.get(1)));
        var counts =
                new String(reader.read(parts.get(2)), StandardCharsets.UTF_8).split(" ", ImageConfig.LAYERS_MAX + 1);
        if (counts.length != config.diffIds().size()
                || !Stream.of(counts).allMatch(count -> count.matches("[0-9]{1,5}"))
                || Stream.of(counts).mapToInt(Integer::parseInt).sum() != parts.size() - HEAD_PARTS) {
            throw new IOException("its parts do not match the layers in its configuration");
        }
        var layers = new ArrayList<Layer>();
        int start = HEAD_PARTS;
        for (var diffId : config.diffIds()) {
            int end = start + Integer.parseInt(counts[layers.size()]);
            layers.add(new Layer(diffId, parts.subList(start, end)));
            start = end;
        }
        return new ImageLayout(config, layers);
    }

    /** Returns the content of the parts before the layers. */
    public List<byte[]> head() {
        var counts = layers.stream()
                .map(layer -> Integer.toString(layer.parts().size()))
                .collect(Collectors.joining(" "));
        return List.of(StoredImage.marker(), config.bytes(), counts.getBytes(StandardCharsets.UTF_8));
    }

    public BundleManifest manifest(Role role) {
        return new BundleManifest(
                role,
                Stream.concat(head().stream().map(Part::of), layers.stream().flatMap(layer -> layer.parts().stream()))
                        .toList());
    }

    public StoredImage in(Role role) {
        return new StoredImage(manifest(role).id());
    }
}
