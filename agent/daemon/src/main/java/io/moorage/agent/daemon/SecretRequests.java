package io.moorage.agent.daemon;

import io.moorage.api.Blob;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Requests secrets from the master. The responses bypass the engine and its journal. Thread-safe. */
final class SecretRequests {
    private static final long TIMEOUT_SECONDS = 120;
    private static final String DISCONNECTED = "Waiting for secrets: no response from the master.";

    private final Map<Long, CompletableFuture<ToAgent.SecretValues>> pending = new ConcurrentHashMap<>();
    private final AtomicLong requestIds = new AtomicLong();
    private volatile Optional<Consumer<ToMaster>> master = Optional.empty();

    void registered(Consumer<ToMaster> link) {
        master = Optional.of(link);
    }

    void disconnected() {
        master = Optional.empty();
        pending.values().forEach(response -> response.completeExceptionally(new IOException(DISCONNECTED)));
    }

    void received(ToAgent.SecretValues values) {
        var response = pending.get(values.requestId());
        if (response != null) {
            response.complete(values);
        }
    }

    List<Blob> resolve(ContainerConfig container) throws IOException, InterruptedException {
        var task = container.task();
        var request = new ToMaster.ResolveSecrets(
                requestIds.incrementAndGet(),
                new TaskKey(container.frameworkId(), task.taskId()),
                task.executor().filter(ExecutorInfo::custom).isPresent(),
                task.secretReferences());
        var response = new CompletableFuture<ToAgent.SecretValues>();
        pending.put(request.requestId(), response);
        try {
            master.orElseThrow(() -> new IOException(DISCONNECTED)).accept(request);
            var result = response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (!result.problem().isEmpty()) {
                throw new IOException(result.problem());
            }
            return result.values();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(DISCONNECTED, e);
        } finally {
            pending.remove(request.requestId(), response);
        }
    }
}
