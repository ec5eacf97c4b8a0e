package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import io.moorage.api.NamedNetwork;
import java.util.List;

/** Connects containers to networks that the operator has created in Docker. */
final class NamedNetworks {
    private NamedNetworks() {}

    /** Throws {@link IllegalArgumentException} if a network does not exist. */
    static void require(DockerEngine engine, List<NamedNetwork> networks) throws EngineUnavailableException {
        for (var network : networks) {
            try {
                engine.call(docker ->
                        docker.inspectNetworkCmd().withNetworkId(network.name()).exec());
            } catch (NotFoundException e) {
                throw new IllegalArgumentException(
                        "Docker has no network '%1$s' on this host. Create it with 'docker network create %1$s'"
                                .formatted(network.name()),
                        e);
            }
        }
    }

    /** Connects a container that was created in the first network to the others. Idempotent. */
    static void connectOthers(DockerEngine engine, String name, List<NamedNetwork> networks)
            throws EngineUnavailableException {
        if (networks.size() < 2) {
            return;
        }
        var container = engine.call(docker -> docker.inspectContainerCmd(name).exec());
        var connected = container.getNetworkSettings().getNetworks().keySet();
        if (!connected.contains(networks.getFirst().name())) {
            return; // It uses the network namespace of another container.
        }
        for (var network : networks) {
            if (!connected.contains(network.name())) {
                engine.call(docker -> docker.connectToNetworkCmd()
                        .withContainerId(container.getId())
                        .withNetworkId(network.name())
                        .exec());
            }
        }
    }
}
