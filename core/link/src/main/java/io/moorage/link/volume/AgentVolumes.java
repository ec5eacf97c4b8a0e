package io.moorage.link.volume;

import java.util.List;
import java.util.Optional;

/**
 * All copies of named volumes on an agent.
 *
 * @param clones whether its file system clones files, so that snapshots need no staging space
 */
public record AgentVolumes(List<VolumeCopy> copies, boolean clones) {
    public static final AgentVolumes NONE = new AgentVolumes(List.of(), false);

    public AgentVolumes {
        copies = List.copyOf(copies);
    }

    public Optional<VolumeCopy> find(String volumeId, long generation, VolumeCopy.State state) {
        return copies.stream()
                .filter(copy ->
                        copy.volume().id().equals(volumeId) && copy.generation() == generation && copy.state() == state)
                .findFirst();
    }
}
