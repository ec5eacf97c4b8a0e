package io.moorage.agent.daemon.disk;

import io.moorage.api.ContainerId;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.containerizer.ContainerConfig;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the directories outside a sandbox that count toward its task. */
public final class TaskDirectories {
    private TaskDirectories() {}

    /** Returns each group's shared directories under one member. A sidecar comes last, because it can restart without its group. */
    public static Map<ContainerId, List<Path>> shared(List<ContainerConfig> running) {
        var owners = new HashMap<String, ContainerId>();
        var directories = new HashMap<ContainerId, List<Path>>();
        var ordered = running.stream()
                .sorted(Comparator.comparing((ContainerConfig member) -> GroupMemberKind.of(member.task()))
                        .thenComparing(member -> member.containerId().value()))
                .toList();
        for (var member : ordered) {
            member.parent().ifPresent(group -> {
                var owner = owners.computeIfAbsent(group.sandbox(), first -> member.containerId());
                var paths = member.volumes().stream()
                        .map(volume -> Path.of(volume.hostPath()))
                        .filter(path -> Path.of(group.sandbox()).equals(path.getParent()))
                        .toList();
                if (!paths.isEmpty()) {
                    directories.merge(owner, paths, TaskDirectories::union);
                }
            });
        }
        return directories;
    }

    /** Returns the directories of both maps. */
    public static Map<ContainerId, List<Path>> both(
            Map<ContainerId, List<Path>> first, Map<ContainerId, List<Path>> second) {
        var all = new HashMap<>(first);
        second.forEach((id, paths) -> all.merge(id, paths, TaskDirectories::union));
        return all;
    }

    private static List<Path> union(List<Path> first, List<Path> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
