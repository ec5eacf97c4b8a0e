package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.PullResponseItem;
import io.moorage.api.Blob;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sees to it that an image is there. Blocks; used by several threads. */
final class Images {
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(1);

    private final DockerEngine engine;
    private final Duration pullDeadline;
    private final RegistryCredentials credentials;
    private final Map<String, Object> pulls = new ConcurrentHashMap<>();

    Images(DockerEngine engine, Duration pullDeadline, RegistryCredentials credentials) {
        this.credentials = credentials;
        this.engine = engine;
        this.pullDeadline = pullDeadline;
    }

    boolean present(String image) throws EngineUnavailableException {
        try {
            return engine.call(docker -> docker.inspectImageCmd(image).exec()) != null;
        } catch (NotFoundException e) {
            return false;
        }
    }

    /**
     * Pulls an image; who asks while it is being pulled waits for that.
     *
     * @param forced also when it is there
     * @return why it is not there, and what to do; empty if it is
     */
    Optional<String> pull(
            String image, Path sandbox, Optional<Blob> pullConfig, boolean forced, Consumer<String> progress)
            throws EngineUnavailableException {
        synchronized (pulls.computeIfAbsent(image, name -> new Object())) {
            if (!forced && present(image)) {
                return Optional.empty();
            }
            progress.accept("Pulling image '%s'.".formatted(image));
            try {
                var login = pullConfig.isPresent()
                        ? RegistryCredentials.ofSecret(image, pullConfig.get())
                        : credentials.find(image, sandbox);
                return download(image, login, progress)
                        .flatMap(why -> missing(image, why + "; " + login.description()));
            } catch (IOException e) {
                return Optional.of(
                        "the credentials for image '%s' cannot be read: %s".formatted(image, e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new EngineUnavailableException("the agent is stopping", e);
            }
        }
    }

    /** Returns the error, if any. */
    private Optional<String> download(String image, RegistryCredentials.Login login, Consumer<String> progress)
            throws EngineUnavailableException, InterruptedException {
        var pulling = new Pulling(image, progress);
        try {
            var request = engine.streams().pullImageCmd(withTag(image));
            login.credentials().ifPresent(request::withAuthConfig);
            if (!request.exec(pulling).awaitCompletion(pullDeadline.toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.of("timed out after " + pullDeadline);
            }
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()).strip());
        } finally {
            pulling.stop();
        }
        if (!pulling.problem.isEmpty()) {
            return Optional.of(pulling.problem);
        }
        return present(image) ? Optional.empty() : Optional.of("the image is still missing after the pull");
    }

    private static Optional<String> missing(String image, String why) {
        return Optional.of(
                "image '%s' cannot be pulled (%s). Check the image name and the connection to the registry, run 'docker login' as the agent's user, or import the image on this host with 'docker load'"
                        .formatted(image, why));
    }

    /** Without a tag an engine would pull all there are. */
    private static String withTag(String image) {
        var last = image.substring(image.lastIndexOf('/') + 1);
        return last.contains(":") || last.contains("@") ? image : image + ":latest";
    }

    private static final class Pulling extends ResultCallback.Adapter<PullResponseItem> {
        private final String image;
        private final Consumer<String> progress;
        private final Map<String, long[]> layers = new HashMap<>();
        private long next = System.nanoTime() + PROGRESS_EVERY.toNanos();
        private volatile String problem = "";

        Pulling(String image, Consumer<String> progress) {
            this.image = image;
            this.progress = progress;
        }

        @Override
        public void onNext(PullResponseItem item) {
            if (item.getErrorDetail() != null) {
                problem = String.valueOf(item.getErrorDetail().getMessage());
            }
            var detail = item.getProgressDetail();
            if (detail != null && detail.getCurrent() != null && detail.getTotal() != null && item.getId() != null) {
                layers.put(item.getId(), new long[] {detail.getCurrent(), detail.getTotal()});
            }
            if (System.nanoTime() - next > 0) {
                next = System.nanoTime() + PROGRESS_EVERY.toNanos();
                progress.accept("Pulling image '%s': %d of %d MB, layers: %d (%s)."
                        .formatted(image, megabytes(0), megabytes(1), layers.size(), item.getStatus()));
            }
        }

        @Override
        public void onError(Throwable failure) {
            problem = String.valueOf(failure.getMessage()).strip();
            stop(); // as super does, which also logs what the launch will say
        }

        private long megabytes(int index) {
            return layers.values().stream().mapToLong(layer -> layer[index]).sum() >> 20;
        }

        private void stop() {
            try {
                close();
            } catch (IOException e) {
                problem = problem.isEmpty() ? String.valueOf(e.getMessage()) : problem;
            }
        }
    }
}
