package io.moorage.agent.daemon.volumes;

import io.moorage.agent.daemon.disk.Subdirectories;
import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.VolumeLayout;
import io.moorage.agent.engine.volumes.LocalCopy;
import io.moorage.api.ResourceKind;
import io.moorage.link.volume.VolumeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Turns a persistent volume into a copy by renaming its directory, on whichever disk it is. */
record Adoption(Path workDirectory, VolumeSource.Adopted source) {
    private ResourceKind kind() {
        return source.persistentVolume().persistentVolumes().special().stream()
                .findFirst()
                .orElseThrow()
                .kind();
    }

    /** May be repeated: once the data has been renamed, a new directory at the old path is ignored. */
    void into(LocalCopy copy, CopyStore store, AgentImage image) throws IOException {
        var path = Path.of(VolumeLayout.path(workDirectory.toString(), kind()));
        var volumes = Path.of(VolumeLayout.folder(workDirectory.toString(), kind()));
        store.placeOn(volumes.resolveSibling(""), copy);
        if (Files.notExists(store.data(copy))) {
            if (image.liveContainers().stream()
                    .flatMap(container -> container.volumes().stream())
                    .anyMatch(volume -> path.equals(Path.of(volume.hostPath())))) {
                throw new IOException("a task still uses the persistent volume");
            }
            var from = Files.exists(path) ? path : orphan(volumes, path);
            Files.move(from, store.data(copy), StandardCopyOption.ATOMIC_MOVE);
            CopyStore.sync(from.resolveSibling(""));
        }
        CopyStore.sync(store.home(copy));
    }

    /** An agent that registers sets unknown persistent volumes aside before it gets its orders. */
    private static Path orphan(Path volumes, Path path) throws IOException {
        var roleAndId = path.subpath(path.getNameCount() - 2, path.getNameCount());
        var found = Subdirectories.of(volumes.resolve("orphaned")).stream()
                .map(batch -> batch.resolve(roleAndId))
                .filter(Files::exists)
                .toList();
        if (found.size() != 1) {
            throw new IOException("the persistent volume's directory '%s' is missing".formatted(path));
        }
        return found.getFirst();
    }
}
