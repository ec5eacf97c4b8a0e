package io.moorage.master.stores;

import io.moorage.api.PluginId;
import io.moorage.api.store.ObjectStore;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.ExtensionZips;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The object store that serves a location, loaded from its zip. Thread-safe. */
public final class StoreZips implements AutoCloseable {
    private static final Pattern LOCATION = Pattern.compile("([a-z][a-z0-9+.-]*)://(.*)");

    private final ExtensionZips<ObjectStore> zips;
    private final ObjectStore store;

    private StoreZips(ExtensionZips<ObjectStore> zips, ObjectStore store) {
        this.zips = zips;
        this.store = store;
    }

    /**
     * Loads and opens the store. An installed zip replaces a shipped one with the same ID.
     *
     * @param location an absolute path or {@code SCHEME://REST}
     * @throws IOException if no usable store has the scheme, or the location is invalid
     */
    public static StoreZips open(
            String location,
            Path installed,
            List<Path> shipped,
            Path unpacked,
            Map<PluginId, Map<String, String>> settings)
            throws IOException {
        var advice = "Run 'moor plugin install %s' on each master's host."
                .formatted(location.startsWith("s3://") ? "s3" : "ZIP");
        return open(location, installed, shipped, unpacked, settings, advice);
    }

    /** The same, with the advice to give if no zip has the scheme. */
    public static StoreZips open(
            String location,
            Path installed,
            List<Path> shipped,
            Path unpacked,
            Map<PluginId, Map<String, String>> settings,
            String ifMissing)
            throws IOException {
        // The messages omit the location, because an operator may have put credentials into it.
        var parts = LOCATION.matcher(location.startsWith("/") ? "file://" + location : location);
        if (!parts.matches()) {
            throw new IOException(
                    "Cannot open the store: its location must be an absolute path or a URL such as s3://BUCKET/PREFIX.");
        }
        var scheme = parts.group(1);
        var zips = new ExtensionZips<>(
                ExtensionKind.OBJECT_STORE, ObjectStore.class, installed, shipped, unpacked, settings);
        try {
            var search = zips.find(
                    scheme, scheme.equals("file") ? "directory" : scheme, plugin -> new Hosted(plugin).scheme());
            var store = new Hosted(search.found()
                    .orElseThrow(() ->
                            new IllegalArgumentException(notFound(scheme, installed, search.problems(), ifMissing))));
            store.open(parts.group(2));
            return new StoreZips(zips, new WatchedStore(store, System::nanoTime));
        } catch (RuntimeException | LinkageError e) {
            zips.close();
            throw new IOException(
                    "Cannot open the store: " + (e instanceof IllegalArgumentException ? e.getMessage() : e), e);
        }
    }

    private static String notFound(String scheme, Path installed, List<String> problems, String ifMissing) {
        var advice = problems.isEmpty() ? ifMissing : String.join(" ", problems);
        return "'%s' has no usable store for the scheme '%s'. %s".formatted(installed, scheme, advice);
    }

    /** Returns the opened store. Its calls run with the plugin's context class loader. */
    public ObjectStore store() {
        return store;
    }

    /** Unloads the store, which must no longer be in use. */
    @Override
    public void close() {
        zips.close();
    }

    private interface Call<T, E extends Exception> {
        T run() throws E;
    }

    private record Hosted(ObjectStore plugin) implements ObjectStore {
        @Override
        public String scheme() {
            return call(plugin::scheme);
        }

        @Override
        public void open(String location) {
            call(() -> {
                plugin.open(location);
                return location;
            });
        }

        @Override
        public void put(String key, InputStream content, long length) throws IOException {
            call(() -> {
                plugin.put(key, content, length);
                return key;
            });
        }

        @Override
        public byte[] read(String key, long offset, int length) throws IOException {
            return call(() -> plugin.read(key, offset, length));
        }

        @Override
        public List<Entry> list(String directory) throws IOException {
            return call(() -> plugin.list(directory));
        }

        @Override
        public void delete(String key) throws IOException {
            call(() -> {
                plugin.delete(key);
                return key;
            });
        }

        private <T, E extends Exception> T call(Call<T, E> call) throws E {
            var thread = Thread.currentThread();
            var previous = thread.getContextClassLoader();
            thread.setContextClassLoader(plugin.getClass().getClassLoader());
            try {
                return call.run();
            } finally {
                thread.setContextClassLoader(previous);
            }
        }
    }
}
