package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.AuthConfig;
import io.moorage.api.Blob;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Pulls images. Tasks with the same image and credentials share a pull, which is cancelled when the last of them stops
 * waiting. Blocks; thread-safe.
 */
final class Images {
    private static final Duration POLL = Duration.ofSeconds(1);

    private record Key(String image, Optional<AuthConfig> credentials) {}

    private final DockerEngine engine;
    private final Duration stallTimeout;
    private final RegistryCredentials credentials;
    private final AtomicLong anyPullNanos = new AtomicLong(System.nanoTime());
    private final Map<Key, ImagePull> pulls = new HashMap<>();
    private final Map<ImagePull, Integer> waiters = new HashMap<>();

    Images(DockerEngine engine, Duration stallTimeout, RegistryCredentials credentials) {
        this.credentials = credentials;
        this.engine = engine;
        this.stallTimeout = stallTimeout;
    }

    boolean present(String image) throws EngineUnavailableException {
        try {
            return engine.call(docker ->
                            docker.inspectImageCmd(engine.reference(image)).exec())
                    != null;
        } catch (NotFoundException e) {
            return false;
        }
    }

    /**
     * Pulls an image, and reports progress about once a second.
     *
     * @param forced whether to pull an image that is present
     * @return why the pull failed, and what to do; empty on success
     */
    Optional<String> pull(
            String image, Path sandbox, Optional<Blob> pullConfig, boolean forced, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        return pull(image, sandbox, pullConfig, true, forced, progress, (login, pull) -> pull.run());
    }

    /** Runs a pull once its login is known. */
    interface Recorder {
        Optional<String> run(RegistryCredentials.Login login, ImageCollector.Addition pull)
                throws EngineUnavailableException, InterruptedException;
    }

    /** Pulls an image through a recorder. */
    Optional<String> pull(
            String image,
            Path sandbox,
            Optional<Blob> pullConfig,
            boolean agentLogin,
            boolean forced,
            Consumer<String> progress,
            Recorder recorder)
            throws EngineUnavailableException, InterruptedException {
        if (!forced && present(image)) {
            return Optional.empty();
        }
        progress.accept("Pulling image '%s'.".formatted(image));
        RegistryCredentials.Login login;
        try {
            login = login(image, sandbox, pullConfig, agentLogin);
        } catch (IOException e) {
            return Optional.of("the credentials for image '%s' cannot be read: %s".formatted(image, e.getMessage()));
        }
        return recorder.run(login, () -> pullWith(login, image, forced, progress));
    }

    RegistryCredentials.Login login(String image, Path sandbox, Optional<Blob> pullConfig, boolean agentLogin)
            throws IOException, InterruptedException {
        return pullConfig.isPresent()
                ? RegistryCredentials.ofSecret(image, pullConfig.get())
                : credentials.find(image, sandbox, agentLogin);
    }

    private Optional<String> pullWith(
            RegistryCredentials.Login login, String image, boolean forced, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        var key = new Key(image, login.credentials());
        // A pull that is under way may have resolved the tag before this task was launched.
        boolean again = forced && underWay(key);
        var error = await(key, progress);
        if (again && error.isEmpty()) {
            error = await(key, progress);
        }
        if (error.isEmpty() && !present(image)) {
            error = Optional.of("the image is still missing after the pull");
        }
        return error.map(why -> ImageCollector.isLackOfSpace(why)
                ? "image '%s' does not fit on Docker's disk (%s). Enlarge the disk or remove images; an agent with --manage-disk removes those that it pulled"
                        .formatted(image, why)
                : "image '%s' cannot be pulled (%s; %s). Check the image name and the connection to the registry, give the workload a pull secret, run 'docker login' as the agent's user, or import the image on this host with 'docker load'"
                        .formatted(image, why, login.description()));
    }

    private Optional<String> await(Key key, Consumer<String> progress) throws InterruptedException {
        var pull = join(key);
        try {
            while (!pull.await(POLL)) {
                if (pull.progress().stalledFor().compareTo(stallTimeout) >= 0) {
                    pull.cancel("no progress for %d s, the agent's --pull-stall-timeout"
                            .formatted(stallTimeout.toSeconds()));
                } else {
                    progress.accept("Pulling image '%s': %s."
                            .formatted(key.image(), pull.progress().describe()));
                }
            }
            return pull.error();
        } finally {
            leave(key, pull);
        }
    }

    private synchronized boolean underWay(Key key) {
        var pull = pulls.get(key);
        return pull != null && !pull.isDone();
    }

    private synchronized ImagePull join(Key key) {
        var pull = pulls.get(key);
        if (pull == null || pull.isDone()) {
            pull = new ImagePull(
                    engine, key.image(), key.credentials(), new PullProgress(System::nanoTime, anyPullNanos));
            pulls.put(key, pull);
            pull.start();
        }
        waiters.merge(pull, 1, Integer::sum);
        return pull;
    }

    private synchronized void leave(Key key, ImagePull pull) {
        if (waiters.merge(pull, -1, Integer::sum) == 0) {
            waiters.remove(pull);
            pulls.remove(key, pull);
            pull.cancel("no task waits for the image");
        }
    }
}
