package io.moorage.agent.runtime.model;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.launch.LaunchStep;
import io.moorage.agent.runtime.launch.SharedWork;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the models of an agent's tasks. The first task that needs one downloads it, and the others wait and share the result,
 * also a failure. If that task is killed, the next one continues. Thread-safe.
 */
public final class TaskModels {
    private static final Logger LOG = LoggerFactory.getLogger(TaskModels.class);
    private static final Duration SECRET_RETRY = Duration.ofSeconds(2);

    private final ModelCache cache;
    private final Sources sources;
    private final Map<ContainerId, ContainerConfig> users = new ConcurrentHashMap<>();
    private final SharedWork<Attempt> attempts = new SharedWork<>();
    private volatile boolean recovered;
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

    private record Attempt(TaskModel model, DownloadProgress progress) {}

    /** @param spareBytes the free space of the directory's disk, beyond the agent's reserve */
    public TaskModels(Path directory, LongSupplier spareBytes, Sources sources) {
        this.sources = sources;
        cache = new ModelCache(directory, spareBytes, this::usedIds);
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
        recovered = true;
    }

    /** Keeps a container's models from eviction until {@link #release}. */
    void retain(ContainerConfig container) {
        users.put(container.containerId(), container);
    }

    void release(ContainerId id) {
        users.remove(id);
    }

    private Optional<Set<String>> usedIds() {
        if (!recovered || !roles.isDone()) {
            return Optional.empty();
        }
        var ids = new HashSet<>(attempts.running());
        users.forEach((id, container) -> roles.join()
                .apply(id)
                .ifPresent(role -> container
                        .task()
                        .models()
                        .forEach(model -> ids.add(model.source().cacheId(role)))));
        return Optional.of(ids);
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
        while (!cache.use(id)) {
            var credentials = credentials(container, model, status);
            var own = new Attempt(model, new DownloadProgress());
            Predicate<Attempt> joins = running -> {
                status.accept(() -> "Downloading model '%s': %s."
                        .formatted(model.source().label(), running.progress().describe()));
                // Another secret or signed URL may succeed.
                return running.model().secret().equals(model.secret())
                        && running.model().source().equals(model.source());
            };
            attempts.run(id, own, joins, () -> download(id, own, credentials, container.containerId()));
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
            if (!cache.use(id)) {
                LOG.info("Downloading the model '{}' at '{}' into '{}'.", source.label(), source.pin(), id);
                var transport = sources.transports().apply(container);
                var repository = ModelRepository.of(source, credentials, sources.defaultHub(), transport);
                new ModelDownload(cache, id, repository, attempt.progress(), sources.pause()).run();
            }
        } catch (IOException | RuntimeException e) {
            throw new IOException(e instanceof ModelException ? e.getMessage() : e + ". Check the agent's disk", e);
        }
    }
}
