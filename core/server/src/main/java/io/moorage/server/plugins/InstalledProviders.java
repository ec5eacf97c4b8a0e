package io.moorage.server.plugins;

import io.moorage.cli.client.FailedException;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SpiVersions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The zips in a master's {@code node-providers} directory. The master scans it for each call, so changes need no restart. */
record InstalledProviders(Path directory) {
    static InstalledProviders beside(OperatorZips plugins) {
        return new InstalledProviders(plugins.folder().resolveSibling("node-providers"));
    }

    /** Copies the zip, and deletes other versions of it. */
    void install(PluginZip zip) {
        try {
            SpiVersions.check(zip.requires());
        } catch (PluginRefusedException e) {
            throw FailedException.refused(
                    "Cannot install '%s'.".formatted(zip.file()),
                    String.valueOf(e.getMessage()),
                    "Nothing was changed.");
        }
        var copy = new OperatorZips(directory).copy(zip.file()).file();
        delete(files(zip.id().value()).stream()
                .filter(file -> !file.equals(copy))
                .toList());
    }

    /** Returns whether the provider was installed. */
    boolean remove(String id) {
        var files = files(id);
        delete(files);
        return !files.isEmpty();
    }

    private List<Path> files(String id) {
        var zips = PluginFolder.quiet(directory);
        zips.look(false);
        return zips.all().stream()
                .filter(zip -> zip.id().value().equals(id))
                .map(PluginZip::file)
                .toList();
    }

    private static void delete(List<Path> files) {
        for (var file : files) {
            try {
                Files.delete(file);
            } catch (IOException e) {
                throw FailedException.refused(
                        "Cannot delete '%s'.".formatted(file), e.toString(), "Run this as the master's user.");
            }
        }
    }
}
