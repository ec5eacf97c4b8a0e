package io.moorage.agent.runtime.launch;

import io.moorage.api.ContainerInfo;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The step that gives the members of a gang the name of the agent's network interface, which no scheduler knows. Without it,
 * PyTorch's Gloo backend listens on the address of the host's name, which is a loopback address on Debian and Ubuntu.
 */
public final class GangStep implements LaunchStep.NonBlocking {
    private static final Logger LOG = LoggerFactory.getLogger(GangStep.class);
    private static final String INTERFACE = "GLOO_SOCKET_IFNAME";

    private final String ip;

    /** Takes the address under which other hosts reach the agent. */
    public GangStep(String ip) {
        this.ip = ip;
    }

    @Override
    public String name() {
        return "gang";
    }

    @Override
    public boolean appliesTo(ContainerConfig config) {
        return config.environment().containsKey("GANG_PEERS") && isOnHostNetwork(config);
    }

    @Override
    public Change prepare(StepContext context) {
        return config -> {
            var environment = new TreeMap<>(config.environment());
            interfaceName().ifPresent(name -> environment.putIfAbsent(INTERFACE, name));
            return config.withEnvironment(environment);
        };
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
