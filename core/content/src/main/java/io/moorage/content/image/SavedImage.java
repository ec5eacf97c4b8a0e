package io.moorage.content.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;

/** The archive that {@code docker save} writes for one image. The classic and the OCI layout both have a {@code manifest.json}. */
public final class SavedImage implements ImageSource, Closeable {
    private static final String MANIFEST = "manifest.json";
    private static final int LINKS_MAX = 8;

    private final TarFile tar;
    private final Map<String, TarArchiveEntry> entries = new HashMap<>();

    public SavedImage(Path archive) throws IOException {
        try {
            tar = new TarFile(archive);
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("the archive of 'docker save' is damaged (%s)".formatted(e.getMessage()), e);
        }
        tar.getEntries().forEach(entry -> entries.put(normalize(entry.getName()), entry));
    }

    @Override
    public ImageConfig config() throws IOException {
        var config = new ImageConfig(
                ImageConfig.readSmall(open(image().path("Config").asText()), "the image's configuration"));
        if (image().path("Layers").size() != config.diffIds().size()) {
            throw new IOException("the archive of 'docker save' does not list all layers of the image");
        }
        return config;
    }

    @Override
    public InputStream openLayer(int index) throws IOException {
        return open(image().path("Layers").path(index).asText());
    }

    private JsonNode image() throws IOException {
        var images = ImageConfig.parse(ImageConfig.readSmall(open(MANIFEST), MANIFEST), MANIFEST);
        if (!images.isArray() || images.size() != 1) {
            throw new IOException("the archive of 'docker save' does not have exactly one image");
        }
        return images.get(0);
    }

    /** A layer that an image has twice is a link in the classic layout. */
    private InputStream open(String name) throws IOException {
        var path = normalize(name);
        for (int links = 0; links <= LINKS_MAX && entries.containsKey(path); links++) {
            var entry = Objects.requireNonNull(entries.get(path));
            if (!entry.isSymbolicLink() && !entry.isLink()) {
                return tar.getInputStream(entry);
            }
            path = normalize((entry.isLink() ? "" : path + "/../") + entry.getLinkName());
        }
        throw new IOException(
                "the archive of 'docker save' lacks '%.100s'. Pull or build the image again".formatted(name));
    }

    private static String normalize(String path) {
        var names = new ArrayDeque<String>();
        for (var name : path.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
