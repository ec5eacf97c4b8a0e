package io.moorage.agent.runtime;

import io.moorage.api.ContainerInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.scheduler.ClusterDefaults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A runtime that gives the members of a gang the name of the agent's network interface, which no scheduler knows. Without it,
 * PyTorch's Gloo backend listens on the address of the host's name, which is a loopback address on Debian and Ubuntu.
 */
public final class GangContainerizer extends ForwardingContainerizer {
    private static final Logger LOG = LoggerFactory.getLogger(GangContainerizer.class);
    private static final String INTERFACE = "GLOO_SOCKET_IFNAME";

    private final String ip;
    private final Supplier<ClusterDefaults> defaults;

    /** Takes the address under which other hosts reach the agent. */
    public GangContainerizer(Containerizer runtime, String ip, Supplier<ClusterDefaults> defaults) {
        super(runtime);
        this.ip = ip;
        this.defaults = defaults;
    }

    @Override
    public void launch(ContainerConfig config) {
        var environment = new TreeMap<>(config.environment());
        // With the behavior of 0.3, only a gang that has asked for PyTorch's variables gets this one.
        boolean wanted = defaults.get().hasBehaviorOf04() || environment.containsKey("PET_NNODES");
        if (wanted && environment.containsKey("GANG_PEERS") && isOnHostNetwork(config)) {
            interfaceName().ifPresent(name -> environment.putIfAbsent(INTERFACE, name));
            runtime.launch(config.withEnvironment(environment));
        } else {
            runtime.launch(config);
        }
    }

    private static boolean isOnHostNetwork(ContainerConfig config) {
        return config.networks().isEmpty()
                && config.task().container().stream()
                        .allMatch(one -> !one.hasImage() || one.network() == ContainerInfo.Network.HOST);
    }

    /** Returns empty behind address translation. */
    private Optional<String> interfaceName() {
        try {
            return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.getByName(ip)))
                    .map(NetworkInterface::getName);
        } catch (IOException e) {
            LOG.warn("Cannot find the network interface of '{}': {}", ip, e.toString());
            return Optional.empty();
        }
    }
}
