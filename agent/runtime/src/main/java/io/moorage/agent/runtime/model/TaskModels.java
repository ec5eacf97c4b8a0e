package io.moorage.agent.runtime.model;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.secret.TaskSecrets;
import io.moorage.api.ContainerId;
import io.moorage.api.Role;
import io.moorage.api.TaskModel;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.content.model.ModelException;
import io.moorage.content.model.ModelRepository;
import io.moorage.content.model.ModelTransport;
import io.moorage.content.model.Retries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Provides the models of an agent's tasks. Thread-safe. */
public final class TaskModels {
    private static final Logger LOG = LoggerFactory.getLogger(TaskModels.class);
    private static final Duration SECRET_RETRY = Duration.ofSeconds(2);

    private final ModelCache cache;
    private final Sources sources;
    private final CompletableFuture<Function<ContainerId, Optional<Role>>> roles = new CompletableFuture<>();

    /**
     * Where files and credentials come from.
     *
     * @param defaultHub the agent's {@code HF_ENDPOINT}
     */
    public record Sources(
            Function<ContainerId, ModelTransport> transports,
            Optional<String> defaultHub,
            TaskSecrets.Source secrets,
            Retries.Pause pause) {}

    record Attempt(TaskModel model, DownloadProgress progress) {}

    /** @param spareBytes the free space of the directory's disk, beyond the agent's reserve */
    public TaskModels(Path directory, LongSupplier spareBytes, Sources sources) {
        this.sources = sources;
        cache = new ModelCache(directory, spareBytes);
    }

    public void connect(Function<ContainerId, Optional<Role>> roleOf) {
        roles.complete(roleOf);
    }

    public ModelCache cache() {
        return cache;
    }

    public LaunchStep step(HostUsers hostUsers) {
        return new ModelStep(this, new ModelMounts(hostUsers));
    }

    void recover(List<ContainerConfig> running) {
        running.forEach(this::retain);
        var unused = roles.thenRun(cache::recovered);
    }

    /** Keeps a container's models from eviction until {@link #release}. */
    void retain(ContainerConfig container) {
        cache.pin(
                container.containerId(),
                () -> roles.join().apply(container.containerId()).stream()
                        .flatMap(role -> container.task().models().stream()
                                .map(model -> model.source().cacheId(role))));
    }

    void release(ContainerId id) {
        cache.unpin(id);
    }

    /**
     * Returns the directory with a model's files. Blocks, but not for a model that the agent has.
     *
     * @param status receives the source of the message that describes what the task waits for
     */
    Path provide(ContainerConfig container, TaskModel model, Consumer<Supplier<String>> status)
            throws IOException, InterruptedException {
        var role = roles.join()
                .apply(container.containerId())
                .orElseThrow(() -> new IOException("the master named no role for the task"));
        var id = model.source().cacheId(role);
        if (!cache.use(id)) {
            var credentials = credentials(container, model, status);
            var own = new Attempt(model, new DownloadProgress());
            Predicate<Attempt> joins = running -> {
                status.accept(() -> "Downloading model '%s': %s."
                        .formatted(model.source().label(), running.progress().describe()));
                // Another secret or signed URL may succeed.
                return running.model().secret().equals(model.secret())
                        && running.model().source().equals(model.source());
            };
            cache.fill(
                    id, () -> cache.use(id), own, joins, () -> download(id, own, credentials, container.containerId()));
        }
        return cache.of(id).files();
    }

    private Optional<String> credentials(ContainerConfig container, TaskModel model, Consumer<Supplier<String>> status)
            throws InterruptedException {
        while (model.secret().isPresent()) {
            try {
                var values = sources.secrets()
                        .resolve(container, model.secretReference().stream().toList());
                return Optional.of(values.getFirst().toUtf8());
            } catch (IOException unavailable) {
                status.accept(() -> String.valueOf(unavailable.getMessage()));
                sources.pause().await(SECRET_RETRY, "");
            }
        }
        return Optional.empty();
    }

    private void download(String id, Attempt attempt, Optional<String> credentials, ContainerId container)
            throws IOException, InterruptedException {
        var source = attempt.model().source();
        try {
            LOG.info("Downloading the model '{}' at '{}' into '{}'.", source.label(), source.pin(), id);
            var transport = sources.transports().apply(container);
            var repository = ModelRepository.of(source, credentials, sources.defaultHub(), transport);
            new ModelDownload(cache, id, repository, attempt.progress(), sources.pause()).run();
            if (!cache.use(id)) {
                throw new ModelException("its files were changed on the agent. Retry");
            }
        } catch (IOException | RuntimeException e) {
            throw new IOException(e instanceof ModelException ? e.getMessage() : e + ". Check the agent's disk", e);
        }
    }
}
