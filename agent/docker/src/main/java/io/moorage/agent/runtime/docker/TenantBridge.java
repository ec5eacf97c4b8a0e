package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network;
import io.moorage.agent.runtime.isolation.ParameterConflicts;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.isolation.Preparation.Isolation;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The Docker network of tenants' protected containers. Docker runs a container's command before it reports the container's
 * interface, so only the rules for a whole bridge can protect its first moments. Blocks; used by several threads.
 */
final class TenantBridge {
    private static final String NAME = PortFilter.TENANT_BRIDGE;

    /** The option with which an isolator requests the network. */
    static final Parameter OPTION = ParameterConflicts.TENANT_NETWORK;

    private static final String MTU = "com.docker.network.driver.mtu";
    private static final Map<String, String> SETTINGS =
            Map.of("com.docker.network.bridge.name", NAME, "com.docker.network.bridge.enable_icc", "false");

    private TenantBridge() {}

    /** Creates the network if an isolator requests it. Throws {@link IllegalArgumentException} if it has other settings. */
    static void prepare(DockerEngine engine, Isolation isolation) throws EngineUnavailableException {
        if (isolation.dockerOptions().contains(OPTION)
                && !findOrCreate(engine).entrySet().containsAll(SETTINGS.entrySet())) {
            throw new IllegalArgumentException(
                    "Docker's network '%s' does not keep containers apart. Remove it, or create it with the options %s"
                            .formatted(NAME, new TreeMap<>(SETTINGS)));
        }
    }

    /** Runs at every launch, because {@code docker network prune} removes a network without containers. */
    private static synchronized Map<String, String> findOrCreate(DockerEngine engine)
            throws EngineUnavailableException {
        var found = options(engine, NAME);
        if (found.isPresent()) {
            return found.get();
        }
        var wanted = new HashMap<>(SETTINGS);
        // Docker applies the MTU of its configuration only to the default bridge.
        options(engine, "bridge").map(all -> all.get(MTU)).ifPresent(mtu -> wanted.put(MTU, mtu));
        try {
            engine.call(docker -> docker.createNetworkCmd()
                    .withName(NAME)
                    .withCheckDuplicate(true)
                    .withOptions(wanted)
                    .exec());
            return wanted;
        } catch (ConflictException createdByAnotherAgent) {
            return options(engine, NAME).orElseThrow(() -> createdByAnotherAgent);
        }
    }

    private static Optional<Map<String, String>> options(DockerEngine engine, String name)
            throws EngineUnavailableException {
        try {
            Network network = engine.call(
                    docker -> docker.inspectNetworkCmd().withNetworkId(name).exec());
            return Optional.of(Objects.requireNonNullElse(network.getOptions(), Map.of()));
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }
}
