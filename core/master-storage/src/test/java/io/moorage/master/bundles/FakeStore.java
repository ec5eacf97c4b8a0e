package io.moorage.master.bundles;

import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

record FakeStore(Map<String, byte[]> objects) implements ObjectStore {
    @Override
    public String scheme() {
        return "memory";
    }

    @Override
    public void open(String location) {}

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        objects.put(key, content.readAllBytes());
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        var content = Optional.ofNullable(objects.get(key)).orElseThrow(() -> new NoSuchFileException(key));
        return Arrays.copyOfRange(content, (int) offset, (int) Math.min(content.length, offset + length));
    }

    @Override
    public List<Entry> list(String directory) {
        return objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith(directory + "/"))
                .map(object -> new Entry(object.getKey(), object.getValue().length))
                .toList();
    }

    @Override
    public void delete(String key) {
        objects.remove(key);
    }
}
