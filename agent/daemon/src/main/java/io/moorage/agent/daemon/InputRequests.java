package io.moorage.agent.daemon;

import io.moorage.api.Blob;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Reads the inputs of starting tasks, from this agent's sandboxes or through the master. Thread-safe. */
final class InputRequests {
    /** Limits the data that can delay launches and kills on the link. */
    private static final int IN_FLIGHT_MAX = 8;

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX, true);
    private final MasterRequests master;
    private final SandboxFiles local;

    InputRequests(MasterRequests master, Path workDirectory) {
        this.master = master;
        local = new SandboxFiles(workDirectory, task -> Optional.empty());
    }

    Optional<Blob> read(ContainerConfig container, int position, long offset) throws InterruptedException {
        var task = container.task();
        var input = task.files().orElseThrow().inputs().get(position);
        var response = input.agentId().equals(task.agentId())
                ? InputData.of(
                        0,
                        local.read(
                                input.agentId(),
                                new ToAgent.ReadFile(
                                        0,
                                        container.frameworkId(),
                                        input.taskId(),
                                        TaskFiles.ARCHIVE,
                                        offset,
                                        LinkProtocol.FILE_CHUNK_BYTES_MAX)))
                : readRemote(new TaskKey(container.frameworkId(), task.taskId()), position, offset);
        return response.availability() == Availability.READ ? Optional.of(response.data()) : Optional.empty();
    }

    /** Retries through a failover, and until a disconnected agent returns or is marked unreachable. */
    private InputData readRemote(TaskKey task, int position, long offset) throws InterruptedException {
        while (true) {
            inFlight.acquire();
            try {
                var response = master.send(id -> new ToMaster.ReadInput(id, task, position, offset), InputData.class);
                if (response.isPresent() && response.get().availability() != Availability.RETRY) {
                    return response.get();
                }
            } finally {
                inFlight.release();
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }
}
