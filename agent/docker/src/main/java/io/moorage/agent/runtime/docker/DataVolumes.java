package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.List;
import java.util.Map;

/** The volumes of Docker that hold an agent's kept directories. Blocks. */
record DataVolumes(DockerEngine engine, String owner) {
    void create(String volume) throws EngineUnavailableException {
        engine.call(docker -> docker.createVolumeCmd()
                .withName(volume)
                .withLabels(Map.of(ContainerLabels.AGENT, owner))
                .exec());
    }

    boolean exists(String volume) throws EngineUnavailableException {
        try {
            return engine.call(docker -> docker.inspectVolumeCmd(volume).exec()) != null;
        } catch (NotFoundException e) {
            return false;
        }
    }

    boolean isMountedByRunningContainer(String volume) throws EngineUnavailableException {
        return !engine.call(docker -> docker.listContainersCmd()
                        .withVolumeFilter(List.of(volume))
                        .exec())
                .isEmpty();
    }

    /** Returns false if a container still has the volume. */
    boolean remove(String volume) throws EngineUnavailableException {
        try {
            engine.call(docker -> docker.removeVolumeCmd(volume).exec());
            return true;
        } catch (NotFoundException e) {
            return true;
        } catch (ConflictException e) {
            return false;
        }
    }

    /** Returns the names of all of the agent's volumes. */
    List<String> all() throws EngineUnavailableException {
        var found = engine.call(docker -> docker.listVolumesCmd()
                        .withFilter("label", List.of(ContainerLabels.AGENT + "=" + owner))
                        .exec())
                .getVolumes();
        return found == null
                ? List.of()
                : found.stream().map(volume -> volume.getName()).toList();
    }
}
