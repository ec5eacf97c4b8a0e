package io.moorage.hosting;

import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The classes that a zip lists as extensions, sorted by name. They are instantiated here because PF4J only logs why an
 * extension is unusable, and creates one instance for each extension point that a class implements.
 */
final class ExtensionIndex {
    static final int EXTENSIONS_MAX = 64;

    private final ClassLoader loader;
    private final List<Class<?>> classes = new ArrayList<>();
    private final List<String> loadErrors = new ArrayList<>();

    ExtensionIndex(Set<String> classNames, ClassLoader loader) {
        this.loader = loader;
        for (var name : new TreeSet<>(classNames)) {
            try {
                classes.add(Class.forName(name, false, loader));
            } catch (ClassNotFoundException | LinkageError e) {
                loadErrors.add("Cannot load extension '%s': %s".formatted(name, cause(e)));
            }
        }
    }

    /** Returns the kinds of the extensions, at least one. */
    Set<ExtensionKind> kinds() throws PluginRefusedException {
        var kinds = EnumSet.allOf(ExtensionKind.class);
        kinds.removeIf(kind -> classes.stream().noneMatch(kind::includes));
        if (!kinds.isEmpty()) {
            return kinds;
        }
        checkLoaded();
        throw new PluginRefusedException(
                classes.isEmpty()
                        ? "The zip lists no extensions in classes/META-INF/extensions.idx. Annotate the class with @Extension, and compile with annotation processing (-proc:full)."
                        : "Extension '%s' implements none of SchedulerFactory, SnapshotAllocator, NodeProvider, ObjectStore, Containerizer, Isolator, ResourceType, ResourceEstimator and QosController."
                                .formatted(classes.getFirst().getName()));
    }

    boolean onlyReclaims() {
        return loadErrors.isEmpty()
                && classes.stream().anyMatch(ExtensionKind.AGENT::includes)
                && classes.stream().noneMatch(ExtensionKind::isolates);
    }

    /** Instantiates and configures the extensions of one kind. Runs the plugin's code on this thread. */
    List<Object> create(ExtensionKind kind, Map<String, String> settings) throws PluginRefusedException {
        var thread = Thread.currentThread();
        var previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            var extensions = new ArrayList<Object>();
            for (var type : select(kind)) {
                checkIsolates(type);
                extensions.add(instantiate(type));
            }
            Settings.apply(extensions, withoutOtherKinds(kind, extensions, settings));
            return List.copyOf(extensions);
        } catch (IllegalArgumentException e) {
            throw new PluginRefusedException(String.valueOf(e.getMessage()), PluginFailure.of(e));
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private List<Class<?>> select(ExtensionKind kind) throws PluginRefusedException {
        var selected = classes.stream().filter(kind::includes).toList();
        // A master tolerates a stale entry beside its one extension. On an agent, the entry may be a needed isolator.
        if (selected.isEmpty() || kind == ExtensionKind.AGENT) {
            checkLoaded();
        }
        if (selected.isEmpty()) {
            throw new PluginRefusedException("The zip has no %s. %s"
                    .formatted(kind.extensionPoints(), kinds().iterator().next().advice()));
        }
        int max = kind == ExtensionKind.AGENT ? EXTENSIONS_MAX : 1;
        if (selected.size() > max) {
            throw new PluginRefusedException("The zip has %d instantiable extensions of %s (limit %d)."
                    .formatted(selected.size(), kind.extensionPoints(), max));
        }
        return selected;
    }

    /** The JVM accepts a method that overrides nothing, and the tasks would then run without their isolation. */
    private static void checkIsolates(Class<?> type) throws PluginRefusedException {
        if (!Isolator.class.isAssignableFrom(type)) {
            return;
        }
        var prepares = Stream.of(type.getMethods())
                .filter(method -> method.getName().equals("prepare") && method.getReturnType() == Preparation.class)
                .toList();
        if (prepares.size() > 1 && prepares.stream().anyMatch(method -> method.getDeclaringClass() == Isolator.class)) {
            throw new PluginRefusedException(
                    "Isolator '%s' has a method 'prepare' that the agent never calls. Implement prepare(Launch) instead."
                            .formatted(type.getName()));
        }
    }

    private void checkLoaded() throws PluginRefusedException {
        if (!loadErrors.isEmpty()) {
            throw new PluginRefusedException(loadErrors.getFirst());
        }
    }

    /** A zip may hold a scheduler and an isolator. Each host ignores the keys that only the other one reads. */
    private Map<String, String> withoutOtherKinds(ExtensionKind kind, List<Object> own, Map<String, String> settings)
            throws PluginRefusedException {
        var undeclared = new HashSet<>(settings.keySet());
        own.forEach(extension -> undeclared.removeAll(keys(extension)));
        var kept = new HashMap<>(settings);
        if (classes.stream().anyMatch(ExtensionKind.SCHEDULER::includes) && undeclared.remove(ExtensionKind.MAX_HEAP)) {
            kept.remove(ExtensionKind.MAX_HEAP);
        }
        for (var type : classes) {
            if (!undeclared.isEmpty() && !kind.includes(type) && Configurable.class.isAssignableFrom(type)) {
                keys(instantiate(type)).stream().filter(undeclared::contains).forEach(kept::remove);
            }
        }
        return kept;
    }

    private static List<String> keys(Object extension) {
        return extension instanceof Configurable configurable
                ? configurable.settings().stream().map(Setting::key).toList()
                : List.of();
    }

    private static Object instantiate(Class<?> type) throws PluginRefusedException {
        try {
            return type.getDeclaredConstructor().newInstance();
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
            throw new PluginRefusedException(
                    "Extension '%s' must be a public, concrete class with a public constructor without arguments."
                            .formatted(type.getName()),
                    e);
        } catch (InvocationTargetException | LinkageError e) {
            throw new PluginRefusedException(
                    "Cannot create extension '%s': %s".formatted(type.getName(), cause(e)), PluginFailure.of(e));
        }
    }

    private static String cause(Throwable thrown) {
        boolean wrapper = thrown instanceof InvocationTargetException
                || thrown.getClass() == ExceptionInInitializerError.class
                || thrown.getClass() == NoClassDefFoundError.class;
        var wrapped = wrapper ? thrown.getCause() : null;
        if (wrapped != null) {
            return cause(wrapped);
        }
        return thrown.getClass() == ClassNotFoundException.class
                ? String.valueOf(thrown.getMessage())
                : PluginFailure.sentence(thrown);
    }
}
