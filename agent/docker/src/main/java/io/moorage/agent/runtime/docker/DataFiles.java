package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The agent's records of kept directories: the list of copies, and the initial files of each volume. Blocks; thread-safe. */
final class DataFiles {
    private static final int VERSION = 1;
    static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    record Copies(int version, List<DataCopy> copies) {}

    /**
     * The files that an image or upload has put into a directory.
     *
     * @param uid the directory's owner
     * @param files the {@link VolumeArchives#digest} of each relative path
     */
    record Manifest(long uid, Map<String, String> files) {}

    private final Path directory;
    private List<DataCopy> saved = List.of();

    DataFiles(Path directory) {
        this.directory = directory;
    }

    synchronized List<DataCopy> load() throws IOException {
        var file = directory.resolve("copies.json");
        if (Files.exists(file)) {
            var json = JSON.readTree(file.toFile());
            if (json.path("version").asInt() != VERSION) {
                throw new IOException("'%s' is damaged or from a newer release".formatted(file));
            }
            saved = JSON.treeToValue(json, Copies.class).copies();
        }
        return saved;
    }

    synchronized void save(DataCopies copies) throws IOException {
        var all = copies.all();
        if (!all.equals(saved)) {
            OwnImages.replace(directory.resolve("copies.json"), JSON.writeValueAsString(new Copies(VERSION, all)));
            saved = all;
        }
    }

    Manifest manifest(String volume) throws IOException {
        return JSON.readValue(manifestFile(volume).toFile(), Manifest.class);
    }

    void putManifest(String volume, Manifest manifest) throws IOException {
        OwnImages.replace(manifestFile(volume), JSON.writeValueAsString(manifest));
    }

    void deleteManifest(String volume) throws IOException {
        Files.deleteIfExists(manifestFile(volume));
    }

    private Path manifestFile(String volume) {
        return directory.resolve(volume + ".json");
    }
}
