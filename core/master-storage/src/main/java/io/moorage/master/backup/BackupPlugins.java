package io.moorage.master.backup;

import io.moorage.engine.state.Decided;
import io.moorage.engine.state.WantedPlugin;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginZip;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The zips for a backup (allocators, and schedulers that the state pins), and the IDs of pinned plugins without a zip. */
record BackupPlugins(List<PluginZip> zips, List<String> missing) {
    static BackupPlugins find(Decided decided, Path directory) {
        var folder = new PluginFolder(directory, LinkOption.NOFOLLOW_LINKS);
        folder.look(false);
        var zips = new ArrayList<>(folder.allocators());
        var missing = new ArrayList<String>();
        decided.plugins().forEach((id, plugin) -> {
            var pin = plugin.wanted().filter(wanted -> wanted.standing() == WantedPlugin.Standing.WANTED);
            if (pin.isPresent()) {
                folder.zips().stream()
                        .filter(zip -> zip.sha256().equals(pin.get().sha256()))
                        .findFirst()
                        .ifPresentOrElse(zips::add, () -> missing.add(id.value()));
            }
        });
        return new BackupPlugins(List.copyOf(zips), List.copyOf(missing));
    }
}
