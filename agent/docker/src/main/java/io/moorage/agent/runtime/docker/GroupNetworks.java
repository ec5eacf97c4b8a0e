package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Preparation.Isolation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the members of a task group one network namespace. An idle holder container owns the namespace, its address and
 * its published ports, so any member can exit first. The holder runs the host's {@code sleep} in an empty image: nothing
 * is pulled, and the members' images need no shell. Blocks; used by several threads.
 *
 * <p>Members get no {@code MESOS_CONTAINER_IP}, and cannot use the parameters {@code hostname}, {@code dns} or
 * {@code add-host}. A later group cannot change a running executor's network.
 */
final class GroupNetworks {
    /** The prefix of Docker's network mode that joins another container. */
    static final String JOIN = "container:";

    private static final Logger LOG = LoggerFactory.getLogger(GroupNetworks.class);
    private static final String IMAGE = "moorage-group-network";
    private static final int EMPTY_TAR_BYTES = 1024;
    private static final List<String> HOST_DIRECTORIES = List.of("/bin", "/lib", "/lib64", "/usr");

    private final DockerEngine engine;
    private final DockerConfig config;

    /** The holder's name for each member that has not terminated. */
    private final Map<ContainerId, String> holders = new ConcurrentHashMap<>();

    GroupNetworks(DockerEngine engine, DockerConfig config) {
        this.engine = engine;
        this.config = config;
    }

    /** Returns the name of the container's holder; empty outside a group and in the host's network. */
    static Optional<String> holder(DockerConfig config, ContainerConfig container) {
        return container
                .parent()
                .filter(parent -> !ContainerCreation.networkMode(container).equals("host"))
                .map(parent -> ContainerLabels.name(config.owner(), parent.containerId()));
    }

    /** Registers a container of the agent's previous run. Does not block. */
    void adopt(ContainerConfig container) {
        holder(config, container).ifPresent(name -> holders.put(container.containerId(), name));
    }

    /** Starts the container's holder, if it needs one and none is running. */
    void join(ContainerConfig container, Isolation isolation) throws EngineUnavailableException {
        var name = holder(config, container);
        if (name.isPresent()) {
            adopt(container);
            start(container, isolation, name.get());
        }
    }

    /** Removes the holder with its last member, which frees the host ports. */
    void leave(ContainerId id) {
        var name = holders.remove(id);
        if (name != null) {
            removeIfUnused(name);
        }
    }

    private synchronized void start(ContainerConfig member, Isolation isolation, String name)
            throws EngineUnavailableException {
        var state = EngineState.ask(engine, name);
        if (state instanceof EngineState.Running) {
            return;
        }
        if (state instanceof EngineState.Absent) {
            importImage();
            create(member, isolation, name);
        }
        NamedNetworks.connectOthers(engine, name, member.networks());
        engine.call(docker -> docker.startContainerCmd(name).exec());
    }

    private synchronized void removeIfUnused(String name) {
        try {
            if (!holders.containsValue(name)) {
                engine.call(docker ->
                        docker.removeContainerCmd(name).withForce(true).exec());
            }
        } catch (EngineUnavailableException | DockerException e) {
            LOG.debug("Cannot remove container '{}'; the next search for orphans will: {}", name, e.getMessage());
        }
    }

    private void importImage() throws EngineUnavailableException {
        try {
            engine.call(docker -> docker.inspectImageCmd(IMAGE).exec());
        } catch (NotFoundException e) {
            // An empty tar archive is all zeros. The client library's import command does not send it intact.
            if (!engine.post("/images/create?fromSrc=-&repo=" + IMAGE, "\0".repeat(EMPTY_TAR_BYTES))) {
                throw e;
            }
        }
    }

    private void create(ContainerConfig member, Isolation isolation, String name) throws EngineUnavailableException {
        var host = new HostConfig()
                .withReadonlyRootfs(true)
                .withCapDrop(Capability.ALL)
                .withMounts(HOST_DIRECTORIES.stream()
                        .map(Path::of)
                        .filter(Files::isDirectory)
                        .map(path -> ContainerMounts.bind(path, path.toString(), true))
                        .toList());
        var create = engine.streams()
                .createContainerCmd(IMAGE)
                .withName(name)
                .withUser("65534:65534")
                .withEntrypoint("sleep", Integer.toString(Integer.MAX_VALUE))
                .withLabels(Map.of(
                        ContainerLabels.AGENT,
                        config.owner(),
                        ContainerLabels.CONTAINER,
                        member.networkOwner().value()));
        new ContainerCreation(config).connect(member, isolation, host, create);
        engine.call(docker -> create.withHostConfig(host).exec());
    }
}
