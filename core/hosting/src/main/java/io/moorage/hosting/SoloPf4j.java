package io.moorage.hosting;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerFactory;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Predicate;
import org.pf4j.DefaultPluginManager;
import org.pf4j.PluginDescriptor;
import org.pf4j.PluginLoader;
import org.pf4j.PluginState;
import org.pf4j.RuntimeMode;

/** PF4J for one unpacked zip alone, so that what one plugin breaks is its own. Used by that plugin's thread only. */
public final class SoloPf4j extends DefaultPluginManager implements AutoCloseable {
    private final Path folder;

    public SoloPf4j(Path folder) {
        super(folder.toAbsolutePath().getParent());
        this.folder = folder.toAbsolutePath();
    }

    /** What a zip brought. */
    public record Found<T>(String id, String version, T extension) {}

    /** The scheduler's factory of a zip; the id is read before any code of the plugin runs. */
    public Found<SchedulerFactory> load(Predicate<PluginId> trusted) throws IOException, PluginRefusedException {
        return load(trusted, SchedulerFactory.class);
    }

    /** The one extension of that type. */
    public <T> Found<T> load(Predicate<PluginId> trusted, Class<T> type) throws IOException, PluginRefusedException {
        if (!Files.isRegularFile(folder.resolve("plugin.properties"))) {
            throw new PluginRefusedException(
                    "The zip has no plugin.properties at its root. A plugin needs that file, with plugin.id and plugin.version, and either classes in classes/ or jars in lib/.");
        }
        var id = loadPlugin(folder);
        if (id == null) {
            throw new PluginRefusedException("PF4J found no plugin in the zip.");
        }
        var risky = trusted.test(new PluginId(id)) ? Optional.<String>empty() : RiskyCalls.in(folder);
        if (risky.isPresent()) {
            throw new PluginRefusedException(
                    "%s, which can terminate or escape the master's process. Fix the plugin, or allow it with --trust %s."
                            .formatted(risky.get(), id));
        }
        if (startPlugin(id) != PluginState.STARTED) {
            throw new PluginRefusedException(
                    "Plugin '%s' did not start (state: %s). It may require a different host version."
                            .formatted(id, getPlugin(id).getPluginState()));
        }
        var extensions = getExtensions(type, id);
        if (extensions.size() != 1) {
            throw new PluginRefusedException(
                    "Plugin '%s' has %d instantiable extensions of %s; expected exactly one. Check that the class is annotated with @Extension and that the zip contains META-INF/extensions.idx."
                            .formatted(id, extensions.size(), type.getSimpleName()));
        }
        return new Found<>(id, getPlugin(id).getDescriptor().getVersion(), extensions.getFirst());
    }

    @Override
    public RuntimeMode getRuntimeMode() {
        return RuntimeMode.DEPLOYMENT;
    }

    @Override
    protected PluginLoader createPluginLoader() {
        return new PluginLoader() {
            @Override
            public boolean isApplicable(Path path) {
                return Files.isDirectory(path);
            }

            @Override
            public ClassLoader loadPlugin(Path path, PluginDescriptor descriptor) {
                return new PluginClasses(
                        descriptor.getPluginId(), classPath(path), SchedulerFactory.class.getClassLoader());
            }
        };
    }

    private static URL[] classPath(Path folder) {
        var urls = new ArrayList<URL>();
        try {
            urls.add(folder.resolve("classes").toUri().toURL());
            var lib = folder.resolve("lib");
            if (Files.isDirectory(lib)) {
                try (var jars = Files.newDirectoryStream(lib, "*.jar")) {
                    for (var jar : jars) {
                        urls.add(jar.toUri().toURL());
                    }
                }
            }
        } catch (MalformedURLException e) {
            throw new IllegalStateException("Cannot convert the path to a URL.", e);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return urls.toArray(URL[]::new);
    }

    @Override
    public void close() {
        unloadPlugins();
    }
}
