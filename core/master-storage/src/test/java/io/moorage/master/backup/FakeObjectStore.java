package io.moorage.master.backup;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import io.moorage.master.stores.UnusableStoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** A store in memory whose reads, writes and deletions can fail. */
public final class FakeObjectStore implements ObjectStore {
    public final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
    public volatile Predicate<String> unreadable = key -> false;
    /** Runs before each upload is stored and after it, and may fail it. */
    public volatile Fault beforePut = key -> {};

    public volatile Fault afterPut = key -> {};

    public int changesLeft = Integer.MAX_VALUE;
    int puts;

    public interface Fault {
        void at(String key) throws IOException;
    }

    @Override
    public String scheme() {
        return "memory";
    }

    @Override
    public void open(String location) {}

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        change();
        puts++;
        beforePut.at(key);
        objects.put(ObjectKeys.checked(key), content.readAllBytes());
        afterPut.at(key);
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        if (unreadable.test(key)) {
            throw new UnusableStoreException("The store is down.");
        }
        var content = Optional.ofNullable(objects.get(key)).orElseThrow(() -> new NoSuchFileException(key));
        return Arrays.copyOfRange(
                content, (int) Math.min(content.length, offset), (int) Math.min(content.length, offset + length));
    }

    @Override
    public List<Entry> list(String directory) {
        return objects.entrySet().stream()
                .filter(object ->
                        object.getKey().startsWith(directory) && object.getKey().lastIndexOf('/') == directory.length())
                .map(object -> new Entry(object.getKey(), object.getValue().length))
                .toList();
    }

    @Override
    public void delete(String key) throws IOException {
        change();
        objects.remove(key);
    }

    private void change() throws IOException {
        if (changesLeft-- <= 0) {
            throw new UnusableStoreException("The store is down.");
        }
    }
}
