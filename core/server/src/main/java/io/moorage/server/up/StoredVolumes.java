package io.moorage.server.up;

import io.moorage.agent.daemon.volumes.CopyStore;
import io.moorage.api.volume.DataLoss;
import io.moorage.link.volume.VolumeCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the volumes with data that a purge would delete. It reads the agents' directories, because no master need be running. */
record StoredVolumes(UpFiles files) {
    List<DataLoss> losses() {
        var losses = new ArrayList<DataLoss>();
        try {
            for (var agent : agents()) {
                var work = agent.resolve("work");
                new CopyStore(work)
                        .complete()
                        .forEach((data, copy) -> add(
                                losses,
                                data,
                                "%svolume '%s' (role '%s')"
                                        .formatted(
                                                copy.state() == VolumeCopy.State.KEPT ? "a kept copy of " : "",
                                                copy.volume().name(),
                                                copy.volume().role().value())));
                addPersistent(losses, work.resolve("volumes/roles"));
                for (var batch : children(work.resolve("volumes/orphaned"))) {
                    addPersistent(losses, batch);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            losses.add(new DataLoss(files.data().toString(), "any volumes that cannot be listed (%s)".formatted(e)));
        }
        losses.sort(Comparator.comparing(DataLoss::description));
        return losses;
    }

    private List<Path> agents() throws IOException {
        var agents = new ArrayList<>(files.agentDirectories());
        agents.addAll(LocalMachines.of(files).agentDirectories());
        children(files.data()).stream()
                .filter(entry -> String.valueOf(entry.getFileName()).startsWith("gone-agent-"))
                .forEach(agents::add);
        return agents;
    }

    private static void addPersistent(List<DataLoss> losses, Path roles) throws IOException {
        for (var role : children(roles)) {
            for (var volume : children(role)) {
                add(
                        losses,
                        volume,
                        "persistent volume '%s' (role '%s')"
                                .formatted(
                                        volume.getFileName(),
                                        String.valueOf(role.getFileName()).replace(' ', '/')));
            }
        }
    }

    private static void add(List<DataLoss> losses, Path data, String description) {
        if (!isEmpty(data)) {
            losses.add(new DataLoss(data.toString(), description));
        }
    }

    /** A directory that a container has closed counts as having data. */
    private static boolean isEmpty(Path directory) {
        try (var entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
