package io.moorage.master.providers;

import io.moorage.api.PluginId;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderException;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.ExtensionZips;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The zips of node providers. Each is loaded on first use, and a new zip needs no restart. Thread-safe. */
public final class ProviderZips implements AutoCloseable {
    private final ExtensionZips<NodeProvider> zips;

    /** Reads nothing yet. An installed zip replaces a shipped one with the same ID. */
    public ProviderZips(
            Path installed, List<Path> shipped, Path unpacked, Map<PluginId, Map<String, String>> settings) {
        zips = new ExtensionZips<>(
                ExtensionKind.NODE_PROVIDER, NodeProvider.class, installed, shipped, unpacked, settings);
    }

    /** Returns the provider with this name. Blocks, and may run a plugin's code. */
    public NodeProvider find(String name) throws ProviderException {
        var search = zips.find(name, name, NodeProvider::name);
        if (search.found().isPresent()) {
            return search.found().get();
        }
        var names = search.others();
        throw new ProviderException(
                ProviderException.Kind.REJECTED,
                "The leading master has no node provider '%s' (it has: %s). Run 'moor plugin install ZIP', or 'moor plugin install ec2' or 'gce', on each master's host. %s"
                        .formatted(
                                name,
                                names.isEmpty() ? "none" : String.join(", ", names),
                                String.join(" ", search.problems()))
                        .strip());
    }

    /** Returns the providers that were loaded and current at the last call. Does not block. */
    public List<ExtensionZips.Loaded> loaded() {
        return zips.loaded();
    }

    @Override
    public void close() {
        zips.close();
    }
}
