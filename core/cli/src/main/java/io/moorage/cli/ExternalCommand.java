package io.moorage.cli;

import io.moorage.cli.client.Invocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;

/**
 * A command of a module that depends on this one. Its class has a public constructor that takes {@link Invocation},
 * and is either on the class path or in a jar of the installation's {@code bench} directory.
 */
record ExternalCommand(String className) implements Function<Invocation, Object> {
    boolean isInstalled() {
        return find().isPresent();
    }

    @Override
    public Object apply(Invocation invocation) {
        var type = find().orElseThrow();
        if (!type.getClassLoader().equals(ExternalCommand.class.getClassLoader())) {
            // Libraries on the class path find the command's classes and resources through this loader.
            Thread.currentThread().setContextClassLoader(type.getClassLoader());
        }
        try {
            return type.getConstructor(Invocation.class).newInstance(invocation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create " + className, e);
        }
    }

    private Optional<Class<?>> find() {
        return load(ExternalCommand.class.getClassLoader()).or(() -> load(BenchJars.LOADER));
    }

    private Optional<Class<?>> load(ClassLoader loader) {
        try {
            return Optional.of(loader.loadClass(className));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    /** The jars in {@code bench}, beside {@code lib}. They are not on the class path, which servers inherit. */
    private static final class BenchJars {
        static final ClassLoader LOADER = new URLClassLoader(list(), BenchJars.class.getClassLoader());

        private static URL[] list() {
            var urls = new ArrayList<URL>();
            var thisJar = BenchJars.class.getProtectionDomain().getCodeSource().getLocation();
            try {
                var directory = Path.of(thisJar.toURI().resolve("../bench"));
                if (Files.isDirectory(directory)) {
                    try (var jars = Files.newDirectoryStream(directory, "*.jar")) {
                        for (var jar : jars) {
                            urls.add(jar.toUri().toURL());
                        }
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (URISyntaxException e) {
                throw new IllegalStateException(e);
            }
            return urls.toArray(URL[]::new);
        }
    }
}
