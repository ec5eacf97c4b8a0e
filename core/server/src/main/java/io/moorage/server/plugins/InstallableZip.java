package io.moorage.server.plugins;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.hosting.ApiLinkage;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.server.process.BundledPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A zip that the operator wants to install, and the kinds of extension that decide where it goes. */
public record InstallableZip(PluginZip zip, Set<ExtensionKind> kinds) {
    /** Reads a file or, if there is none of that name, the shipped plugin with that ID. */
    public static InstallableZip find(String name, Invocation invocation) {
        try {
            var zip = Files.isRegularFile(Path.of(name)) ? PluginZip.read(Path.of(name)) : shipped(name, invocation);
            ApiLinkage.check(zip);
            return new InstallableZip(zip, ExtensionKind.in(zip));
        } catch (IOException | PluginRefusedException e) {
            throw FailedException.refused(
                    "Cannot install '%s'.".formatted(name),
                    e instanceof IOException ? e.toString() : String.valueOf(e.getMessage()),
                    "Fix the zip and retry. Nothing was changed.");
        }
    }

    public static PluginZip shipped(String name, Invocation invocation) {
        var byId = new TreeMap<String, PluginZip>();
        for (var directory : BundledPlugins.directories(invocation)) {
            for (var kind : List.of("agent", "optional")) {
                var folder = new PluginFolder(directory.resolve(kind));
                folder.look(false);
                folder.all().forEach(zip -> byId.putIfAbsent(zip.id().value(), zip));
            }
        }
        return Optional.ofNullable(byId.get(name))
                .orElseThrow(() -> FailedException.refused(
                        "Cannot install '%s'.".formatted(name),
                        Files.isDirectory(Path.of(name))
                                ? "It is a directory. In a plugin project, 'mvn package' builds the zip in target/."
                                : "File '%s' does not exist.".formatted(name),
                        byId.isEmpty()
                                ? "Specify a plugin zip file."
                                : "Specify a plugin zip file, or a shipped plugin: %s."
                                        .formatted(String.join(", ", byId.keySet()))));
    }

    public boolean forAgents() {
        return kinds.contains(ExtensionKind.AGENT);
    }

    public boolean forMaster() {
        return kinds.contains(ExtensionKind.SCHEDULER) || !forAgents();
    }
}
