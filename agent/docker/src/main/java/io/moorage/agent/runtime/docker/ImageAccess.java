package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.core.DockerClientConfig;
import io.moorage.agent.runtime.fetch.LocalAddresses;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.tenancy.HostGrants;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a task run an image that came with a task's credentials only after its own role has pulled it, as in Kubernetes'
 * KEP-2535. One that came with the agent's credentials is open to the tasks that may use those. A stored image runs only under its stored name, for the roles that may use it. Blocks; thread-safe.
 *
 * <p>A role keeps its access until the image is removed, even if its login is revoked. Agents that share an engine do not
 * know of each other's pulls.
 */
public final class ImageAccess {
    private static final Logger LOG = LoggerFactory.getLogger(ImageAccess.class);

    /** How long the engine may continue a pull that nobody waits for. */
    private static final Duration ABANDONED_PULL = Duration.ofMinutes(1);

    private static final String AGENT_LOGIN = "agent login";

    private final DockerEngine engine;
    private final PrivateImages records;
    private final LoadedImages loaded;
    private volatile Function<ContainerId, Optional<Role>> roles = id -> Optional.empty();

    private volatile Function<ContainerId, Optional<HostGrants>> grants = id -> Optional.empty();

    /** Guards the fields below, and keeps an outdated list of images from dropping a new grant. */
    private final ReentrantLock lock = new ReentrantLock();

    private final List<String> pulling = new ArrayList<>();
    private final Map<String, Long> abandonedAtNanos = new HashMap<>();

    ImageAccess(DockerEngine engine, Path stateDirectory) {
        this.engine = engine;
        loaded = new LoadedImages(stateDirectory.resolve("stored-images.json"));
        engine.findImagesWith(loaded::reference);
        records = new PrivateImages(stateDirectory.resolve("private-images.json"));
        records.unsettled().forEach(repository -> abandonedAtNanos.put(repository, System.nanoTime()));
    }

    public void findRolesWith(Function<ContainerId, Optional<Role>> source) {
        roles = source;
    }

    public void findGrantsWith(Function<ContainerId, Optional<HostGrants>> source) {
        grants = source;
    }

    boolean allowsAgentLogin(ContainerConfig container) {
        return allowsAgentLogin(grants.apply(container.containerId()), imageOf(container));
    }

    static boolean allowsAgentLogin(Optional<HostGrants> granted, String image) {
        var repository = LocalImage.repository(LocalImage.normalize(image));
        var full = isFromHub(repository)
                ? "docker.io/" + (repository.contains("/") ? "" : "library/") + repository
                : repository;
        return granted.map(own -> own.allowsLogin(full)).orElse(true);
    }

    private static boolean isFromHub(String image) {
        return DockerConfigFile.registryOf(image).equals(DockerConfigFile.registryOf("library/any"));
    }

    /** Throws if the image's registry is at a loopback or link-local address that the container may not use. */
    void checkRegistry(ContainerConfig container) throws IOException {
        var image = imageOf(container);
        var limits = LocalAddresses.of(grants.apply(container.containerId()), InetAddress::getAllByName);
        if (limits.isPresent() && !isFromHub(image) && !allowsAgentLogin(container)) {
            limits.get().checkRegistry(image.substring(0, image.indexOf('/')));
        }
    }

    LoadedImages loaded() {
        return loaded;
    }

    Optional<Role> roleOf(ContainerConfig container) {
        return roles.apply(container.containerId());
    }

    /** Returns whether the name is the engine's ID of a stored image, or an abbreviation of it. */
    boolean namesStoredImageById(String name) throws EngineUnavailableException {
        return !loaded.isEmpty() && inspect(name).filter(loaded::hides).isPresent();
    }

    /** Returns whether the container must first pull or load its image, even if the engine has it. */
    boolean isClosedTo(ContainerConfig container) throws EngineUnavailableException {
        if (StoredImage.parse(imageOf(container)).isPresent()) {
            return roleOf(container)
                    .filter(role -> loaded.allows(imageOf(container), role))
                    .isEmpty();
        }
        return closed(container, imageOf(container)).isPresent();
    }

    /** Checks the image that a created container really has, because a pull may have moved the name meanwhile. */
    boolean isClosedTo(ContainerConfig container, String created) throws EngineUnavailableException {
        if (StoredImage.parse(imageOf(container)).isPresent()) {
            return isClosedTo(container);
        }
        return (restricts() || !loaded.isEmpty())
                && closed(
                                container,
                                engine.call(docker -> docker.inspectContainerCmd(created)
                                                .exec())
                                        .getImageId())
                        .isPresent();
    }

    /**
     * Runs a container's pull, and records what its success proves.
     *
     * @return why it failed
     */
    Optional<String> pull(ContainerConfig container, RegistryCredentials.Login login, ImageCollector.Addition pull)
            throws EngineUnavailableException, InterruptedException {

        var name = imageOf(container);
        if (closed(container, name).filter(image -> image.hasIdPrefix(name)).isPresent()) {
            return Optional.of(
                    "image '%s' needs credentials, which cannot be checked for an image ID. Use its name, with a pull secret"
                            .formatted(name));
        }
        var repository = LocalImage.repository(LocalImage.normalize(name));
        boolean withLogin = login.credentials().isPresent();
        boolean succeeded = false;
        try {
            begin(repository, withLogin);
            var error = pull.run();
            if (error.isEmpty() && name.contains("@")) {
                error = checkDigest(name, login);
            }
            if (error.isEmpty()) {
                grant(name, login.ofTask() ? owner(container) : withLogin ? AGENT_LOGIN : PrivateImages.EVERYONE);
                succeeded = true;
            }
            return error;
        } catch (IOException e) {
            // In lower case, as the engine reports a full disk, so that the collector makes room.
            return Optional.of("the pull of image '%s' cannot be recorded (%s). Check the agent's disk"
                    .formatted(name, String.valueOf(e.getMessage()).replace("No space", "no space")));
        } finally {
            end(repository, withLogin && !succeeded);
        }
    }

    /** Docker answers a pull by digest from its cache, without asking the registry. Podman always asks, and lacks this call. */
    private Optional<String> checkDigest(String name, RegistryCredentials.Login login)
            throws EngineUnavailableException {
        if (!restricts()
                || inspect(name)
                        .filter(image -> records.allows(image, PrivateImages.EVERYONE))
                        .isPresent()
                || engine.json("/version").path("Components").toString().contains("Podman")) {
            return Optional.empty();
        }
        return ImagePull.checkAccess(engine, name, login.credentials())
                .map(why ->
                        "the registry does not confirm access to image '%s' (%s; %s). Give the workload a pull secret"
                                .formatted(name, why, login.description()));
    }

    private void begin(String repository, boolean withLogin) throws EngineUnavailableException, IOException {
        lock.lock();
        try {
            pulling.add(repository);
            if (withLogin) {
                if (!records.unsettled().contains(repository)) {
                    // A stored image is not open, so it must not become so when the pull gives it a name.
                    records.begin(
                            repository,
                            list().orElse(List.of()).stream()
                                    .filter(image -> !loaded.hides(image))
                                    .toList());
                }
                records.save();
            }
        } finally {
            lock.unlock();
        }
    }

    private void grant(String name, String owner) throws EngineUnavailableException {
        lock.lock();
        try {
            if (restricts()) {
                inspect(name).ifPresent(image -> records.grant(image, owner));
            }
        } finally {
            lock.unlock();
        }
    }

    private void end(String repository, boolean abandoned) {
        lock.lock();
        try {
            pulling.remove(repository);
            if (abandoned) {
                abandonedAtNanos.put(repository, System.nanoTime());
            }
            abandonedAtNanos.values().removeIf(at -> System.nanoTime() - at > ABANDONED_PULL.toNanos());
            var ended = records.unsettled().stream()
                    .filter(other -> !pulling.contains(other) && !abandonedAtNanos.containsKey(other))
                    .toList();
            if (!ended.isEmpty()) {
                list().ifPresent(images -> ended.forEach(other -> records.settle(other, images)));
            }
            records.save();
        } catch (IOException | EngineUnavailableException e) {
            LOG.warn(
                    "Cannot record the end of a pull from '{}': {}. The next pull retries.",
                    repository,
                    e.getMessage());
        } finally {
            lock.unlock();
        }
    }

    private boolean restricts() {
        return !records.isEmpty();
    }

    private Optional<LocalImage> closed(ContainerConfig container, String name) throws EngineUnavailableException {
        boolean restricts = restricts();
        return restricts || !loaded.isEmpty()
                ? inspect(name).filter(image -> loaded.hides(image) || (restricts && !isOpenTo(container, image)))
                : Optional.empty();
    }

    private boolean isOpenTo(ContainerConfig container, LocalImage image) {
        return records.allows(image, owner(container))
                || (records.allows(image, AGENT_LOGIN) && allowsAgentLogin(container));
    }

    /** Child roles can be separate tenants, so each pulls for itself. */
    private String owner(ContainerConfig container) {
        return roles.apply(container.containerId())
                .map(role -> "role " + role.value())
                .orElse("container " + container.containerId().value());
    }

    private static String imageOf(ContainerConfig container) {
        return container.task().container().orElseThrow().image();
    }

    private Optional<LocalImage> inspect(String name) throws EngineUnavailableException {
        return inspect(engine, name);
    }

    static Optional<LocalImage> inspect(DockerEngine engine, String name) throws EngineUnavailableException {
        try {
            var image = engine.call(docker -> docker.inspectImageCmd(name).exec());
            return Optional.of(
                    LocalImage.of(DockerClientConfig.getDefaultObjectMapper().valueToTree(image)));
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    private Optional<List<LocalImage>> list() throws EngineUnavailableException {
        return ImageCollector.images(engine.json("/images/json?all=1"));
    }
}
