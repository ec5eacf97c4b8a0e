package io.moorage.agent.daemon;

import io.moorage.api.TaskFiles;
import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.ToAgent;
import io.moorage.link.ToAgent.InputData;
import io.moorage.link.ToAgent.InputData.Availability;
import io.moorage.link.ToMaster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.NoSuchFileException;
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
    private final MasterHttp http;

    InputRequests(MasterRequests master, MasterHttp http, Path workDirectory) {
        this.http = http;
        this.master = master;
        local = new SandboxFiles(workDirectory, task -> Optional.empty());
    }

    /** Returns an input. This method or a read throws a {@link NoSuchFileException} if it is lost. */
    InputStream open(ContainerConfig container, int position) throws IOException {
        var task = container.task();
        var input = task.files().orElseThrow().inputs().get(position);
        if (input.agentId().equals(task.agentId())) {
            try {
                return Channels.newInputStream(local.open(
                                input.agentId(),
                                new ToAgent.ReadFile(
                                        0,
                                        container.frameworkId(),
                                        input.taskId(),
                                        TaskFiles.ARCHIVE,
                                        0,
                                        0,
                                        false,
                                        Optional.empty()))
                        .channel());
            } catch (IOException unreadable) {
                throw new NoSuchFileException(TaskFiles.ARCHIVE);
            }
        }
        var key = new TaskKey(container.frameworkId(), task.taskId());
        return new MasterDownload(http, (offset, download) -> {
            var response = readRemote(key, position, offset, download);
            if (response.availability() != Availability.READ) {
                throw new NoSuchFileException(TaskFiles.ARCHIVE);
            }
            return response;
        });
    }

    /** Retries through a failover, and until a disconnected agent returns or is marked unreachable. */
    private InputData readRemote(TaskKey task, int position, long offset, boolean download)
            throws InterruptedException {
        while (true) {
            inFlight.acquire();
            try {
                var response = master.send(
                        id -> new ToMaster.ReadInput(id, task, position, offset, download), InputData.class);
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
