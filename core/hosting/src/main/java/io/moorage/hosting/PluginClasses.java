package io.moorage.hosting;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a plugin sees (rule R5): of the host the JDK's {@code java.*}, PF4J's marker types, our API and workload, and Jackson's
 * core, annotation and databind, always the host's own; all else from its zip, or else from the JDK's other standard
 * packages, such as {@code javax.*}.
 *
 * <p>If the host has the same jars as a bundled plugin, the host's class loader defines that plugin's classes. The JVM's
 * start-up cache links classes and their lambdas only for that loader, which halves the cost of a first request.
 */
final class PluginClasses extends URLClassLoader {
    private static final Set<String> PF4J = Set.of("org.pf4j.Plugin", "org.pf4j.Extension", "org.pf4j.ExtensionPoint");
    private static final String[] SHARED = {
        "java.",
        "io.moorage.api.",
        "io.moorage.workload.",
        "com.fasterxml.jackson.core.",
        "com.fasterxml.jackson.annotation.",
        "com.fasterxml.jackson.databind.",
    };

    /** A copy in the zip takes precedence, because libraries also use these names. */
    private static final List<String> JDK_STANDARD =
            List.of("javax.", "org.w3c.dom.", "org.xml.sax.", "org.ietf.jgss.");

    static {
        registerAsParallelCapable();
    }

    private final String plugin;
    private final ClassLoader host;
    private final boolean definedByHost;

    PluginClasses(String plugin, URL[] urls, ClassLoader host, boolean definedByHost) {
        super("plugin-" + plugin, urls, null);
        this.plugin = plugin;
        this.host = host;
        this.definedByHost = definedByHost;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (shared(name) || (definedByHost && findResource(name.replace('.', '/') + ".class") != null)) {
            return host.loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            if (loaded == null) {
                loaded = find(name);
            }
            if (resolve) {
                resolveClass(loaded);
            }
            return loaded;
        }
    }

    private Class<?> find(String name) throws ClassNotFoundException {
        try {
            return findClass(name);
        } catch (ClassNotFoundException e) {
            if (JDK_STANDARD.stream().anyMatch(name::startsWith)
                    && getPlatformClassLoader().getResource(name.replace('.', '/') + ".class") != null) {
                return getPlatformClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(
                    "Class '%s' is not in the zip of plugin '%s'. The host only provides java.*, the JDK's javax.*, PF4J's Plugin, Extension and ExtensionPoint, io.moorage.api, io.moorage.workload and Jackson's core, annotation and databind. Add the missing jar to the zip's lib directory."
                            .formatted(name, plugin),
                    e);
        }
    }

    static boolean shared(String name) {
        if (PF4J.contains(name)) {
            return true;
        }
        for (var prefix : SHARED) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public @Nullable URL getResource(String name) {
        return findResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return findResources(name);
    }
}
