package io.moorage.master.secrets;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.secret.SecretStore;
import io.moorage.engine.change.SecretId;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.UnpackedZips;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link SecretStore} plugins. They have their own threads, so a hung store delays only the tasks that need it. */
public final class ExternalStores implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalStores.class);
    private static final int THREADS = 16;
    private static final int TIMEOUT_SECONDS = 10;

    private final List<LoadedPlugin> plugins = new ArrayList<>();
    private final ThreadPoolExecutor calls = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("secret-store-", 0).factory());

    /** Loads the zips of a directory, in the order of their names. Called once, before any read. */
    public void load(Path directory, Map<PluginId, Map<String, String>> settings) throws IOException {
        var folder = new PluginFolder(directory);
        folder.look(false);
        if (!folder.unreadable().isEmpty()) {
            throw new IOException(String.join(" ", folder.unreadable().values()));
        }
        var unpacked = new UnpackedZips(directory.resolve("unpacked"));
        for (var zip : folder.all()) {
            try {
                plugins.add(LoadedPlugin.load(
                        zip,
                        ExtensionKind.SECRET_STORE,
                        settings.getOrDefault(zip.id(), Map.of()),
                        LoadedPlugin.Origin.TRUSTED,
                        unpacked));
                LOG.info("Loaded secret store '{}'.", zip.id().value());
            } catch (PluginRefusedException e) {
                throw new IOException("Cannot load secret store '%s': %s".formatted(zip.file(), e.getMessage()), e);
            }
        }
    }

    /** Returns the first store's value. Blocks. */
    Optional<Blob> read(SecretId id) throws IOException {
        if (plugins.isEmpty()) {
            return Optional.empty();
        }
        var call = calls.submit(() -> search(id));
        try {
            return call.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // The message of an unexpected exception may quote the value.
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    "the secret store failed (%.300s)"
                            .formatted(
                                    cause instanceof IOException
                                            ? cause.getMessage()
                                            : cause.getClass().getName()),
                    e);
        } catch (TimeoutException e) {
            throw new IOException("the secret store did not respond within %d s".formatted(TIMEOUT_SECONDS), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the master is stopping", e);
        } finally {
            if (call.cancel(true)) {
                calls.purge();
            }
        }
    }

    private Optional<Blob> search(SecretId id) throws IOException {
        for (var plugin : plugins) {
            var store = plugin.extensions(SecretStore.class).getFirst();
            Thread.currentThread().setContextClassLoader(store.getClass().getClassLoader());
            var value = store.read(id.role(), id.name());
            if (value.isPresent()) {
                if (value.get().length() > SecretStore.VALUE_BYTES_MAX) {
                    throw new IOException("the value is larger than %d bytes".formatted(SecretStore.VALUE_BYTES_MAX));
                }
                return value;
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        calls.shutdownNow();
        for (var plugin : plugins) {
            try {
                plugin.close();
            } catch (IOException e) {
                LOG.warn("Cannot close a secret store.", e);
            }
        }
    }
}
