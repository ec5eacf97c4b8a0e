package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.NetworkSettings;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import io.moorage.agent.runtime.forwarder.LoopbackContainers;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives containers the names of services, in the hosts file that Docker mounts. Blocks; used by several threads.
 *
 * <p>In a private network, the forwarder starts listening while Docker starts the container, so an overloaded host can
 * refuse the container's first connections.
 */
final class DockerNames {
    private static final Logger LOG = LoggerFactory.getLogger(DockerNames.class);
    private static final String HOST = "host";
    private static final Duration SEARCH_INTERVAL = Duration.ofMillis(10);

    interface Start {
        void run() throws EngineUnavailableException;
    }

    private final DockerEngine engine;
    private final DockerConfig config;
    private final TaskNames.Source source;

    DockerNames(DockerEngine engine, DockerConfig config, TaskNames.Source source) {
        this.engine = engine;
        this.config = config;
        this.source = source;
    }

    /** Adds the current names to a container that is about to be created. */
    void describe(ContainerConfig container, HostConfig host) throws IOException {
        var names = namesOf(container);
        if (names.isEmpty() || GroupNetworks.holder(config, container).isPresent() || mountsHostsFile(host)) {
            return;
        }
        var extra = new ArrayList<>(List.of(Objects.requireNonNullElse(host.getExtraHosts(), new String[0])));
        // With extra hosts, Docker would no longer copy the host's entries.
        if (HOST.equals(host.getNetworkMode()) && extra.isEmpty() && Files.exists(TaskNames.HOSTS)) {
            var mounts = new ArrayList<>(Objects.requireNonNullElse(host.getMounts(), List.of()));
            mounts.add(ContainerMounts.bind(
                    names.get().copyHostsFile(TaskNames.HOSTS), TaskNames.HOSTS.toString(), false));
            host.withMounts(mounts);
        } else {
            names.get().addresses().forEach((name, address) -> extra.add(name + ":" + address));
            host.withExtraHosts(extra.toArray(String[]::new));
        }
    }

    /** Starts a created container, with the forwarder ready for it. */
    void start(ContainerConfig container, String name, int uid, Start start)
            throws IOException, EngineUnavailableException {
        var names = namesOf(container);
        var holder = GroupNetworks.holder(config, container);
        if (names.isEmpty()) {
            start.run();
        } else if (holder.isPresent()) {
            follow(names.get(), holder.get(), true);
            start.run();
        } else if (ContainerCreation.networkMode(container).equals(HOST)) {
            names.get().admit(new User(uid));
            start.run();
            follow(names.get(), name, false);
        } else {
            startWithOwnNetwork(names.get(), name, start);
            follow(names.get(), name, true);
        }
    }

    /** A container without a network gets no way out, and one in another container's network is not its owner. */
    private Optional<TaskNames> namesOf(ContainerConfig container) {
        var mode = ContainerCreation.networkMode(container);
        return mode.equals("none") || mode.startsWith(GroupNetworks.JOIN) ? Optional.empty() : source.of(container);
    }

    private static boolean mountsHostsFile(HostConfig host) {
        var mounts = Stream.ofNullable(host.getMounts()).flatMap(List::stream).map(mount -> mount.getTarget());
        var binds = Stream.ofNullable(host.getBinds())
                .flatMap(Arrays::stream)
                .map(bind -> bind.getVolume().getPath());
        return Stream.concat(mounts, binds)
                .anyMatch(target -> target != null
                        && TaskNames.HOSTS.startsWith(Path.of(target).normalize()));
    }

    /**
     * Docker reports a container's process only when its command already runs, and the command may connect at once. The
     * process and its network namespace exist well before that, so they are searched for while Docker starts them.
     */
    private void startWithOwnNetwork(TaskNames names, String name, Start start)
            throws IOException, EngineUnavailableException {
        if (names.addresses().isEmpty()) {
            start.run();
            return;
        }
        names.prepareForwarder();
        var id = inspect(name).getId();
        var older = pids();
        var started = new CountDownLatch(1);
        var search = Thread.startVirtualThread(() -> admitEarly(names, id, older, started));
        try {
            start.run();
        } finally {
            started.countDown();
            try {
                search.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void admitEarly(TaskNames names, String id, Set<String> older, CountDownLatch started) {
        try {
            while (!started.await(SEARCH_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                for (var pid : pids()) {
                    if (!older.contains(pid) && belongsTo(pid, id) && isFirstInItsNamespace(pid)) {
                        admit(names, pid);
                        return;
                    }
                }
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("Container '{}' gets its service names only after it has started: {}", id, e.toString());
        }
    }

    /** Takes the network and the hosts file of a running container. A failure must not fail a task that already runs. */
    private void follow(TaskNames names, String name, boolean ownNetwork) throws EngineUnavailableException {
        InspectContainerResponse container;
        try {
            container = inspect(name);
        } catch (NotFoundException removed) {
            return;
        }
        var pid = String.valueOf(container.getState().getPidLong());
        var hosts = String.valueOf(container.getHostsPath());
        try {
            if (ownNetwork && belongsTo(pid, container.getId())) {
                admit(names, pid);
            }
            // If the container mounts a file at /etc/hosts, Docker reports that file, which may be the host's.
            if (hosts.contains("/" + container.getId() + "/")) {
                names.maintainHostsFile(Path.of(hosts));
            }
            if (ownNetwork && LoopbackContainers.covers(config.ip()) && belongsTo(pid, container.getId())) {
                recordAddress(container.getNetworkSettings(), Network.at(Path.of("/proc", pid, "ns/net")));
            }
        } catch (IOException e) {
            if (belongsTo(pid, container.getId())) {
                LOG.warn("Cannot give container '{}' the names of services: {}", name, e.toString());
            }
        }
    }

    /** Lets names lead to the container's undeclared ports. */
    private void recordAddress(NetworkSettings settings, Network network) throws IOException {
        var address = settings.getNetworks().values().stream()
                .map(ContainerNetwork::getIpAddress)
                .filter(ip -> ip != null && !ip.isEmpty())
                .findFirst();
        if (address.isEmpty()) {
            return;
        }
        for (var port : settings.getPorts().getBindings().entrySet()) {
            if (port.getKey().getProtocol() == InternetProtocol.TCP && port.getValue() != null) {
                for (var binding : port.getValue()) {
                    var published = new Endpoint(config.ip(), Integer.parseInt(binding.getHostPortSpec()));
                    LoopbackContainers.OF_HOST.add(published, address.get(), network);
                }
            }
        }
    }

    private static void admit(TaskNames names, String pid) throws IOException {
        var network = Path.of("/proc", pid, "ns/net");
        if (!Files.isSameFile(network, Path.of("/proc/self/ns/net"))) {
            names.admit(Network.at(network));
        }
    }

    private InspectContainerResponse inspect(String name) throws EngineUnavailableException {
        return engine.call(docker -> docker.inspectContainerCmd(name).exec());
    }

    private static Set<String> pids() {
        return Set.copyOf(Arrays.asList(
                Objects.requireNonNullElse(Path.of("/proc").toFile().list(), new String[0])));
    }

    /** Also rules out a PID that means another process here, because the agent has its own PID namespace. */
    private static boolean belongsTo(String pid, String id) {
        return read(pid, "cgroup").contains(id);
    }

    /** Its parents in the container's cgroup may still be in the host's network. */
    private static boolean isFirstInItsNamespace(String pid) {
        return read(pid, "status").lines().anyMatch(line -> line.startsWith("NSpid:") && line.endsWith("\t1"));
    }

    private static String read(String pid, String file) {
        try {
            return Files.readString(Path.of("/proc", pid, file), StandardCharsets.ISO_8859_1);
        } catch (IOException exited) {
            return "";
        }
    }
}
