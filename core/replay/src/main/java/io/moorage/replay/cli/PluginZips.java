package io.moorage.replay.cli;

import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.settings.Settings;
import io.moorage.codec.DiskFiles;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginFolder;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.rehearsal.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Loads allocators, estimators and QoS controllers into this process. */
final class PluginZips implements AutoCloseable {
    private final List<LoadedPlugin> loaded = new ArrayList<>();
    private final List<Path> scratch = new ArrayList<>();

    /** Returns the zip of an allocator that comes with this installation. */
    static Optional<Path> shipped(String allocator) {
        var folder = PluginFolder.quiet(Path.of(System.getProperty("moorage.home", "."), "plugins"));
        folder.look(false);
        return folder.allocators().stream()
                .filter(zip -> zip.id().value().equals(allocator))
                .map(PluginZip::file)
                .findFirst();
    }

    Scenario apply(Scenario scenario, Path file, Map<String, String> settings) {
        try {
            var zip = PluginZip.read(file);
            var kinds = ExtensionKind.in(zip);
            var kind = kinds.contains(ExtensionKind.AGENT) && !kinds.contains(ExtensionKind.ALLOCATOR)
                    ? ExtensionKind.AGENT
                    : ExtensionKind.ALLOCATOR;
            var found = kinds.contains(kind) ? load(zip, kind, settings).extensions(Object.class) : List.of();
            Supplier<Stream<Object>> fresh = () -> instances(found, settings).stream();
            if (found.stream().anyMatch(SnapshotAllocator.class::isInstance)) {
                return scenario.withAllocator(Optional.of(
                        () -> (SnapshotAllocator) fresh.get().findFirst().orElseThrow()));
            }
            if (found.stream().anyMatch(PluginZips::reclaims)) {
                return scenario.withAgentExtensions(() -> fresh.get()
                        .filter(PluginZips::reclaims)
                        .map(AgentExtension.class::cast)
                        .toList());
            }
            throw new ReplayException("'%s' has no allocator, estimator or QoS controller.".formatted(file));
        } catch (IOException | PluginRefusedException e) {
            throw new ReplayException(
                    "Cannot load '%s': %s".formatted(file, Files.exists(file) ? e.getMessage() : "it does not exist."),
                    e);
        }
    }

    private LoadedPlugin load(PluginZip zip, ExtensionKind kind, Map<String, String> settings)
            throws IOException, PluginRefusedException {
        scratch.add(Files.createTempDirectory("moor-rehearse-"));
        loaded.add(LoadedPlugin.load(
                zip, kind, settings, LoadedPlugin.Origin.TRUSTED, new UnpackedZips(scratch.getLast())));
        return loaded.getLast();
    }

    private static boolean reclaims(Object extension) {
        return extension instanceof ResourceEstimator || extension instanceof QosController;
    }

    /** Each agent and each replay needs instances of its own. */
    private static List<Object> instances(List<Object> models, Map<String, String> settings) {
        var instances = new ArrayList<Object>();
        for (var model : models) {
            try {
                instances.add(model.getClass().getConstructor().newInstance());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(Objects.requireNonNullElse(e.getCause(), e));
            }
        }
        Settings.apply(instances, settings);
        return instances;
    }

    @Override
    public void close() throws IOException {
        for (var plugin : loaded) {
            plugin.close();
        }
        for (var directory : scratch) {
            DiskFiles.deleteTree(directory);
        }
    }
}
