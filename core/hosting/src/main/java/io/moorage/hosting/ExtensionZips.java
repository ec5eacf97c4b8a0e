package io.moorage.hosting;

import io.moorage.api.PluginId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installed and shipped zips that each hold one named extension. Each is loaded on first use. The directories are scanned for
 * every search, so a new zip needs no restart. Thread-safe.
 *
 * @param <T> the extension point
 */
public final class ExtensionZips<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExtensionZips.class);

    private final ExtensionKind kind;
    private final Class<T> type;
    private final PluginFolder installed;
    private final List<PluginFolder> shipped;
    private final UnpackedZips unpacked;
    private final Map<PluginId, Map<String, String>> settings;
    private final Map<String, Entry> bySha256 = new ConcurrentHashMap<>();
    private volatile List<Entry> current = List.of();

    /** A zip that has been loaded. */
    public record Loaded(PluginZip zip, boolean bundled) {}

    /** The extension, if it was found; the names of the others that were loaded; and the errors of unusable zips. */
    public record Search<E>(Optional<E> found, List<String> others, List<String> problems) {}

    /** Reads nothing yet. An installed zip replaces a shipped one with the same ID. */
    public ExtensionZips(
            ExtensionKind kind,
            Class<T> type,
            Path installed,
            List<Path> shipped,
            Path unpacked,
            Map<PluginId, Map<String, String>> settings) {
        this.kind = kind;
        this.type = type;
        this.installed = new PluginFolder(installed);
        this.shipped = shipped.stream().map(PluginFolder::new).toList();
        this.unpacked = new UnpackedZips(unpacked);
        this.settings = Map.copyOf(settings);
    }

    /** Loads zips, starting with {@code likelyId}, until an extension has this name. Blocks, and may run a plugin's code. */
    public Search<T> find(String name, String likelyId, Function<T, String> nameOf) {
        var problems = new ArrayList<String>();
        var entries = new ArrayList<>(scan(problems));
        entries.sort(Comparator.comparing(entry -> !entry.zip.id().value().equals(likelyId)));
        var others = new ArrayList<String>();
        for (var entry : entries) {
            try {
                var extension = entry.extension();
                if (name.equals(nameOf.apply(extension))) {
                    return new Search<>(Optional.of(extension), others, problems);
                }
                others.add(nameOf.apply(extension));
            } catch (IOException | PluginRefusedException e) {
                problems.add("Cannot load '%s': %s"
                        .formatted(entry.zip.file(), e instanceof IOException ? e : e.getMessage()));
            }
        }
        return new Search<>(Optional.empty(), others, problems);
    }

    /** Returns the zips that were loaded and current at the last call. Does not block. */
    public List<Loaded> loaded() {
        return current.stream()
                .filter(entry -> entry.plugin.isPresent())
                .map(entry -> new Loaded(entry.zip, entry.bundled))
                .toList();
    }

    private synchronized List<Entry> scan(List<String> problems) {
        var byId = new TreeMap<String, Entry>();
        for (var folder : Stream.concat(Stream.of(installed), shipped.stream()).toList()) {
            folder.look(false);
            problems.addAll(folder.unreadable().values());
            for (var zip : folder.all()) {
                byId.computeIfAbsent(zip.id().value(), id -> entry(zip, !folder.equals(installed)));
            }
        }
        current = List.copyOf(byId.values());
        return current;
    }

    /** A replaced zip stays loaded until the master stops, because calls may still be using it. */
    private Entry entry(PluginZip zip, boolean bundled) {
        return bySha256.merge(
                zip.sha256(),
                new Entry(zip, bundled),
                (known, fresh) -> known.plugin.isPresent() || known.zip.equals(zip) ? known : fresh);
    }

    @Override
    public void close() {
        for (var entry : bySha256.values()) {
            try {
                if (entry.plugin.isPresent()) {
                    entry.plugin.get().close();
                }
            } catch (IOException e) {
                LOG.warn("Cannot close {} '{}'.", noun(), entry.zip.id().value(), e);
            }
        }
    }

    private String noun() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Each zip has its own lock, so one that hangs while loading does not delay the others. */
    private final class Entry {
        private final PluginZip zip;
        private final boolean bundled;
        private volatile Optional<LoadedPlugin> plugin = Optional.empty();

        Entry(PluginZip zip, boolean bundled) {
            this.zip = zip;
            this.bundled = bundled;
        }

        synchronized T extension() throws IOException, PluginRefusedException {
            if (plugin.isEmpty()) {
                plugin = Optional.of(LoadedPlugin.load(
                        zip,
                        kind,
                        settings.getOrDefault(zip.id(), Map.of()),
                        LoadedPlugin.Origin.of(bundled, true),
                        unpacked));
                LOG.debug("Loaded {} '{}' {}.", noun(), zip.id().value(), zip.version());
            }
            return plugin.get().extensions(type).getFirst();
        }
    }
}
