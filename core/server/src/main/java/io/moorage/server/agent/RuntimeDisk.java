package io.moorage.server.agent;

import io.moorage.agent.daemon.disk.DiskCache;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.daemon.disk.VolumeUsage;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.build.LayerCaches;
import io.moorage.agent.runtime.docker.DockerContainerizer;
import io.moorage.agent.runtime.docker.DockerDiscovery;
import io.moorage.agent.runtime.fetch.EngineInstallations;
import io.moorage.agent.runtime.fetch.FetchCache;
import io.moorage.agent.runtime.model.ModelCache;
import io.moorage.agent.runtime.process.OldTemporaryFiles;
import io.moorage.agent.runtime.python.EnvironmentCache;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.DiskAccount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Connects the runtimes' images and caches to the agent's disk account. A new kind of cache needs one entry in the constructor. */
final class RuntimeDisk implements HostDisk {
    private final Optional<DockerDiscovery> discovery;
    private final List<DiskCache> caches;
    private final ModelCache models;
    private volatile Supplier<List<ContainerConfig>> containers = List::of;
    private volatile Optional<Path> root = Optional.empty();
    private volatile Optional<Path> layerRoot = Optional.empty();

    RuntimeDisk(
            Optional<DockerDiscovery> discovery,
            FetchCache downloads,
            EnvironmentCache python,
            LayerCaches layers,
            ModelCache models,
            HostUsers users,
            Path teamFiles,
            boolean managed) {
        this.discovery = discovery;
        this.models = models;
        var engines = new EngineInstallations(users, Path.of("/etc/passwd"), Path.of("/var/tmp"));
        var temporary = new OldTemporaryFiles(teamFiles, InstantSource.system());
        caches = List.of(
                new DiskCache(downloads::usedBytes, downloads::removeOne),
                new DiskCache(python::usedBytes, python::removeOne),
                new DiskCache(layers::usedBytes, layers::removeOne),
                new DiskCache(engines::measure, disk -> managed && engines.removeOne(disk)),
                new DiskCache(models::usedBytes, models::removeOne),
                new DiskCache(
                        () -> {
                            temporary.recordUse();
                            return bytes(teamFiles);
                        },
                        disk -> managed && temporary.removeOne(disk)));
    }

    @Override
    public void keepImagesOf(Supplier<List<ContainerConfig>> source) {
        containers = source;
    }

    @Override
    public List<DiskCache> caches() {
        return caches;
    }

    @Override
    public List<String> models() {
        return models.ids();
    }

    @Override
    public List<DiskAccount.LeftData> leftData() {
        return docker().stream()
                .flatMap(docker -> docker.leftData().entries().stream())
                .map(left -> new DiskAccount.LeftData(
                        left.framework(),
                        left.role(),
                        left.workload(),
                        left.path(),
                        left.volume(),
                        left.until(),
                        left.superseded()))
                .toList();
    }

    /** The directory stays known if Docker stops, which a full disk may cause. */
    @Override
    public Optional<Path> dockerRoot() {
        docker().flatMap(docker -> docker.disk().root()).ifPresent(found -> root = Optional.of(found));
        return root;
    }

    @Override
    public Optional<Path> layerRoot() {
        docker().flatMap(docker -> docker.disk().layerRoot()).ifPresent(found -> layerRoot = Optional.of(found));
        return layerRoot;
    }

    @Override
    public Optional<Long> imageBytes() {
        docker().ifPresent(docker -> docker.images().refresh());
        return docker().flatMap(docker -> docker.disk().imageBytes());
    }

    @Override
    public Map<ContainerId, ContainerBytes> containerBytes() {
        return docker().map(docker -> docker.disk().containerBytes(RuntimeDisk::bytes, ContainerBytes::new))
                .orElse(Map.of());
    }

    @Override
    public Map<ContainerId, ContainerBytes> containerBytesOn(Path disk) {
        Predicate<Path> counted = directory -> HostDisk.sameDisk(directory, disk);
        return docker().filter(docker -> dockerRoots().stream().anyMatch(counted))
                .map(docker -> docker.disk().containerBytes(counted, RuntimeDisk::bytes, ContainerBytes::new))
                .orElse(Map.of());
    }

    /** Docker does not name the writable layers of the containerd store, so all of these are in its own directory. */
    @Override
    public Map<ContainerId, List<Path>> containerDirectoriesOn(Path disk) {
        return docker().filter(docker -> dockerRoot().stream().allMatch(found -> HostDisk.sameDisk(found, disk)))
                .map(docker -> docker.disk().containerDirectories())
                .orElse(Map.of());
    }

    private static long bytes(Path directory) {
        try {
            return Files.exists(directory) ? VolumeUsage.bytes(directory) : 0;
        } catch (IOException cannotStartDu) {
            return 0;
        }
    }

    @Override
    public boolean isPulling() {
        return docker().filter(docker -> docker.images().isPulling()).isPresent();
    }

    @Override
    public boolean removeImage(Path disk, Duration unusedFor) {
        return docker().map(docker -> docker.images().removeOne(disk, unusedFor))
                .orElse(false);
    }

    /** The runtime may be created at any time, when Docker starts. */
    private Optional<DockerContainerizer> docker() {
        var docker = discovery.flatMap(DockerDiscovery::connected);
        docker.ifPresent(found -> found.images().keepImagesOf(containers));
        return docker;
    }
}
