package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.ForwardingContainerizer;
import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskFiles;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A runtime whose containers start once what their tasks ask for lies in their sandboxes. What is killed meanwhile never starts. Orders are
 * passed on one at a time.
 */
public final class FetchingContainerizer extends ForwardingContainerizer {
    private static final Logger LOG = LoggerFactory.getLogger(FetchingContainerizer.class);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Fetcher fetcher;
    private final HostUsers users;
    private final Duration progressInterval;
    private final Map<ContainerId, Thread> fetching = new HashMap<>();
    /** Also has the threads that were interrupted and may still write to a sandbox. */
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    /** An order that comes twice fetches once. */
    private final Set<ContainerId> begun = new HashSet<>();

    private final Map<ContainerId, String> sandboxes = new ConcurrentHashMap<>();
    /** The lines that the fetcher wrote to each container's stderr. */
    private final Map<ContainerId, String> notes = new ConcurrentHashMap<>();

    private final Map<ContainerId, ContainerConfig> withOutputs = new ConcurrentHashMap<>();
    private ContainerListener listener = event -> {};

    /** @param users as whom tasks run */
    public FetchingContainerizer(Containerizer runtime, Fetcher fetcher, HostUsers users) {
        this(runtime, fetcher, users, PROGRESS_INTERVAL);
    }

    FetchingContainerizer(Containerizer runtime, Fetcher fetcher, HostUsers users, Duration progressInterval) {
        super(runtime);
        this.progressInterval = progressInterval;
        this.fetcher = fetcher;
        this.users = users;
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        listener = event -> {
            if (event instanceof ContainerEvent.Failed failed) {
                recordFailure(failed);
            }
            var producer = withOutputs.get(event.containerId());
            if (producer != null && event instanceof ContainerEvent.Exited exited) {
                Thread.ofPlatform().daemon().name("outputs").start(() -> archive(producer, exited, events));
            } else {
                events.on(event);
            }
        };
        known.forEach(config -> begun.add(config.containerId()));
        known.forEach(this::track);
        runtime.recover(known, listener);
    }

    private void track(ContainerConfig config) {
        sandboxes.put(config.containerId(), config.sandbox());
        if (!TaskOutputs.of(config).isEmpty()) {
            withOutputs.put(config.containerId(), config);
        }
    }

    /** Delays the exit until the outputs are saved. If the agent stops first, its next run receives the exit again. */
    private void archive(ContainerConfig config, ContainerEvent.Exited exited, ContainerListener events) {
        try {
            events.on(new TaskOutputs(users, TaskFiles.ARCHIVE_BYTES_MAX).archive(config, exited));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** This is the outermost runtime, so the failures of fetches, isolators and runtimes all pass here. */
    private void recordFailure(ContainerEvent.Failed failed) {
        var sandbox = sandboxes.get(failed.containerId());
        try {
            if (sandbox != null) {
                Sandbox.recordFailure(
                        Path.of(sandbox), notes.getOrDefault(failed.containerId(), ""), failed.sentence());
            }
        } catch (IOException e) {
            LOG.warn("Cannot write the launch failure to sandbox '{}': {}.", sandbox, e.toString());
        }
    }

    @Override
    public synchronized void launch(ContainerConfig config) {
        track(config);
        if (config.task().command().uris().isEmpty() && TaskInputs.of(config).isEmpty()) {
            runtime.launch(config);
        } else if (begun.add(config.containerId())) {
            var thread = Thread.ofVirtual().name("fetch").unstarted(() -> fetch(config));
            fetching.put(config.containerId(), thread);
            notes.put(config.containerId(), "");
            threads.add(thread);
            thread.start();
        }
    }

    private void fetch(ContainerConfig config) {
        var id = config.containerId();
        try {
            var sandbox = Path.of(config.sandbox());
            var user = users.fetching(config.task());
            Sandbox.create(sandbox, user);
            var reporter = Thread.ofVirtual().name("fetch-progress").start(() -> reportProgress(id));
            try {
                fetcher.fetchBundles(config, user);
                fetcher.inputs().extractAll(config, user);
                var written = fetcher.fetch(config, user);
                notes.computeIfPresent(id, (same, none) -> written);
            } finally {
                reporter.interrupt();
            }
            synchronized (this) {
                if (fetching.remove(id) != null) {
                    runtime.launch(config);
                }
            }
        } catch (InterruptedException killed) {
            // Whoever interrupted it has told.
        } catch (IOException | RuntimeException e) {
            if (ended(id)) {
                listener.on(new ContainerEvent.Failed(
                        id,
                        "Cannot start container '%s': %s. Fix the error and launch the task again."
                                .formatted(id.value(), e.getMessage())));
            }
        } finally {
            threads.remove(Thread.currentThread());
        }
    }

    /** Keeps frameworks from giving up on a long download. The fetcher itself fails a download that stalls. */
    private void reportProgress(ContainerId id) {
        try {
            while (true) {
                Thread.sleep(progressInterval);
                synchronized (this) {
                    if (fetching.containsKey(id)) {
                        listener.on(new ContainerEvent.Progress(id, "Fetching the task's files."));
                    }
                }
            }
        } catch (InterruptedException finished) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether it was still under way. */
    private synchronized boolean ended(ContainerId id) {
        return fetching.remove(id) != null;
    }

    @Override
    public synchronized void signal(ContainerId containerId, int signal) {
        var thread = fetching.remove(containerId);
        if (thread == null) {
            runtime.signal(containerId, signal);
        } else {
            thread.interrupt();
            listener.on(new ContainerEvent.Exited(
                    containerId,
                    new ExitStatus.Signalled(signal),
                    "The task was killed while its files were being fetched."));
        }
    }

    @Override
    public synchronized void remove(ContainerId containerId) {
        begun.remove(containerId);
        sandboxes.remove(containerId);
        notes.remove(containerId);
        withOutputs.remove(containerId);
        runtime.remove(containerId);
    }

    /** Waits for the interrupted fetches, so that none writes to a sandbox afterwards. */
    @Override
    public void close() {
        synchronized (this) {
            fetching.values().forEach(Thread::interrupt);
            fetching.clear();
            runtime.close();
        }
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        try {
            for (var thread : threads) {
                thread.join(Duration.ofNanos(deadline - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
