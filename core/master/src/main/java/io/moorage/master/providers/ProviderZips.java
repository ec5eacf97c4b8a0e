package io.moorage.master.providers;

import io.moorage.api.PluginId;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderException;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The zips of node providers. Each is loaded on first use. The directories are scanned for every call, so a new zip needs no restart.
 * Thread-safe.
 */
public final class ProviderZips implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderZips.class);

    private final PluginFolder installed;
    private final List<PluginFolder> shipped;
    private final UnpackedZips unpacked;
    private final Map<PluginId, Map<String, String>> settings;
    private final Map<String, Entry> bySha256 = new ConcurrentHashMap<>();
    private volatile List<Entry> current = List.of();

    /** A provider that has been loaded. */
    public record Loaded(PluginZip zip, boolean bundled) {}

    /** Reads nothing yet. An installed zip replaces a shipped one with the same ID. */
    public ProviderZips(
            Path installed, List<Path> shipped, Path unpacked, Map<PluginId, Map<String, String>> settings) {
        this.installed = new PluginFolder(installed);
        this.shipped = shipped.stream().map(PluginFolder::new).toList();
        this.unpacked = new UnpackedZips(unpacked);
        this.settings = Map.copyOf(settings);
    }

    /** Returns the provider with this name. Blocks, and may run a plugin's code. */
    public NodeProvider find(String name) throws ProviderException {
        var problems = new ArrayList<String>();
        var entries = new ArrayList<>(scan(problems));
        // A zip usually has its provider's name as its ID, and then no other zip is loaded.
        entries.sort(Comparator.comparing(entry -> !entry.zip.id().value().equals(name)));
        var names = new ArrayList<String>();
        for (var entry : entries) {
            try {
                var provider = entry.provider();
                if (name.equals(provider.name())) {
                    return provider;
                }
                names.add(provider.name());
            } catch (IOException | PluginRefusedException e) {
                problems.add("Cannot load '%s': %s"
                        .formatted(entry.zip.file(), e instanceof IOException ? e : e.getMessage()));
            }
        }
        throw new ProviderException(
                ProviderException.Kind.REJECTED,
                "The leading master has no node provider '%s' (it has: %s). Run 'moor plugin install ZIP', or 'moor plugin install ec2', on each master's host. %s"
                        .formatted(
                                name, names.isEmpty() ? "none" : String.join(", ", names), String.join(" ", problems))
                        .strip());
    }

    /** Returns the providers that were loaded and current at the last call. Does not block. */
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
                LOG.warn("Cannot close node provider '{}'.", entry.zip.id().value(), e);
            }
        }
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

        synchronized NodeProvider provider() throws IOException, PluginRefusedException {
            if (plugin.isEmpty()) {
                plugin = Optional.of(LoadedPlugin.load(
                        zip,
                        ExtensionKind.NODE_PROVIDER,
                        settings.getOrDefault(zip.id(), Map.of()),
                        LoadedPlugin.Origin.of(bundled, true),
                        unpacked));
                LOG.info("Loaded node provider '{}' {}.", zip.id().value(), zip.version());
            }
            return plugin.get().extensions(NodeProvider.class).getFirst();
        }
    }
}
