package io.moorage.master;

import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A store in a directory, for a zip. Its setting {@code below} adds a subdirectory, as an endpoint selects a server. */
public final class FileStorePlugin implements ObjectStore, Configurable {
    private static final Setting<Optional<String>> BELOW =
            Setting.of("below", "a subdirectory", text -> text).optional();

    private String below = "";
    private Path root = Path.of("");

    @Override
    public List<Setting<?>> settings() {
        return List.of(BELOW);
    }

    @Override
    public void configure(Settings settings) {
        below = settings.get(BELOW).orElse("");
    }

    @Override
    public String scheme() {
        return "file";
    }

    @Override
    public void open(String location) {
        root = Path.of(location, below);
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        Files.createDirectories(root.resolve(key).resolveSibling(""));
        Files.write(root.resolve(key), content.readNBytes((int) length));
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        var all = Files.readAllBytes(root.resolve(key));
        return Arrays.copyOfRange(all, (int) Math.min(offset, all.length), (int) Math.min(offset + length, all.length));
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        try (var files = Files.list(root.resolve(directory))) {
            return files.filter(Files::isRegularFile)
                    .map(file -> new Entry(
                            root.relativize(file).toString(), file.toFile().length()))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    @Override
    public void delete(String key) throws IOException {
        Files.deleteIfExists(root.resolve(key));
    }
}
