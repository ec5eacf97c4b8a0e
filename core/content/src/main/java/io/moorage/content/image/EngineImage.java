package io.moorage.content.image;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An image of a Docker engine. The engine exports only whole images, so it is asked only when a file is needed. */
public final class EngineImage implements ImageSource, Closeable {
    private final String engineId;
    private final LayerCache cache;
    private final Export export;
    private @Nullable Path archive;
    private @Nullable SavedImage saved;

    /** Runs {@code docker save}. */
    public interface Export {
        void writeTo(Path archive) throws IOException, InterruptedException;
    }

    /** Takes the engine's ID of the image, which changes with the content. */
    public EngineImage(String engineId, LayerCache cache, Export export) {
        this.engineId = engineId;
        this.cache = cache;
        this.export = export;
    }

    @Override
    public ImageConfig config() throws IOException, InterruptedException {
        var known = cache.config(engineId);
        if (known.isPresent()) {
            return new ImageConfig(known.get());
        }
        var config = saved().config();
        cache.addConfig(engineId, config.bytes());
        return config;
    }

    @Override
    public InputStream openLayer(int index) throws IOException, InterruptedException {
        return saved().openLayer(index);
    }

    private SavedImage saved() throws IOException, InterruptedException {
        if (saved == null) {
            close();
            archive = cache.createTemporaryFile();
            export.writeTo(archive);
            saved = new SavedImage(archive);
        }
        return saved;
    }

    @Override
    public void close() throws IOException {
        try {
            if (saved != null) {
                saved.close();
            }
        } finally {
            if (archive != null) {
                Files.deleteIfExists(archive);
            }
        }
    }
}
