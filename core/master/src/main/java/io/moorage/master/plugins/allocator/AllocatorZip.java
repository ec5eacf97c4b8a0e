package io.moorage.master.plugins.allocator;

import io.moorage.api.PluginId;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginZip;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The zip of the allocator that an operator chose.
 *
 * @param trusted whether it may call what ends or leaves the process
 */
public record AllocatorZip(PluginZip zip, boolean bundled, boolean trusted, Map<String, String> settings) {
    /**
     * Looks for it in the operator's folder, then among what is brought along.
     *
     * @throws IOException with a sentence, if there is none of that name, or with another SHA-256
     */
    public static AllocatorZip find(
            ChosenAllocator chosen,
            Path plugins,
            List<Path> bundledDirs,
            Set<PluginId> trusted,
            Map<PluginId, Map<String, String>> settings)
            throws IOException {
        var id = chosen.id();
        var names = new TreeSet<String>(Set.of("drf"));
        var folders = new ArrayList<PluginFolder>();
        folders.add(new PluginFolder(plugins, LinkOption.NOFOLLOW_LINKS));
        bundledDirs.forEach(dir -> folders.add(new PluginFolder(dir, LinkOption.NOFOLLOW_LINKS)));
        for (var folder : folders) {
            folder.look(false);
            for (var zip : folder.allocators()) {
                names.add(zip.id().value());
                if (zip.id().equals(id)) {
                    checkPin(chosen, zip);
                    boolean isBundled = bundledDirs.contains(folder.path());
                    return new AllocatorZip(
                            zip, isBundled, isBundled || trusted.contains(id), settings.getOrDefault(id, Map.of()));
                }
            }
        }
        throw new IOException(
                "Allocator '%s' not found (available: %s). Put its zip, with plugin.kind=allocator in plugin.properties, in '%s'."
                        .formatted(id.value(), String.join(", ", names), plugins));
    }

    private static void checkPin(ChosenAllocator chosen, PluginZip zip) throws IOException {
        if (chosen.sha256().filter(pinned -> !pinned.equals(zip.sha256())).isPresent()) {
            throw new IOException(
                    "Allocator '%s' is pinned to SHA-256 %s, but '%s' has %s. Replace the file or update the pinned checksum."
                            .formatted(chosen.id().value(), chosen.sha256().get(), zip.file(), zip.sha256()));
        }
    }
}
