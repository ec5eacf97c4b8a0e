package io.moorage.master.archive;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.store.ObjectStore;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.loop.Published;
import io.moorage.master.stores.SandboxStream;
import io.moorage.master.taskhistory.HistoryEntry;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.master.taskhistory.UploadResult;
import io.moorage.master.taskhistory.UploadState;
import io.moorage.master.transfers.FileRange;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the leader's uploads. The history is their queue, so they continue after a failover. Thread-safe. */
final class Uploads implements LogCheckpoints.Uploader, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Uploads.class);
    private static final int THREADS = 16;
    private static final int WAITING_MAX = 10_000;
    private static final int BATCH_SIZE = 200;

    /** Leaves most of an agent's concurrent reads to users. */
    private static final int PER_AGENT_MAX = 4;

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final ObjectStore store;
    private final TaskHistory history;
    private final AgentFiles files;
    private final Supplier<Published> published;
    private final ExecutorService threads = ArchiveReader.pool("archive-upload-", THREADS, WAITING_MAX);
    private final Set<AgentId> active = ConcurrentHashMap.newKeySet();
    private final Set<String> lockedDirectories = new HashSet<>();
    private volatile Optional<Failure> failure = Optional.empty();

    /** A failed attempt. */
    record Failure(Instant at, String message) {}

    private interface Step<T> {
        T run(TaskUpload upload) throws IOException;
    }

    Uploads(ObjectStore store, TaskHistory history, AgentFiles files, Supplier<Published> published) {
        this.store = store;
        this.history = history;
        this.files = files;
        this.published = published;
    }

    /** Returns the last failure of the store or of a read from a connected agent. */
    Optional<Failure> lastFailure() {
        return failure;
    }

    /** Starts to upload the waiting tasks of an agent, unless that is under way or the agent is away. */
    void start(AgentId agentId) {
        if ((isConnected(agentId) || isGone(agentId)) && active.add(agentId)) {
            Thread.ofVirtual().name("archive-agent").start(() -> {
                try {
                    uploadAll(agentId);
                } catch (IOException | RejectedExecutionException e) {
                    LOG.debug("Cannot continue the uploads of agent '{}'.", agentId.value(), e);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } finally {
                    active.remove(agentId);
                }
            });
        }
    }

    /** Uploads a log of a task of the requesting agent, and passes on the offset up to which it may be trimmed. */
    void rotate(AgentId agentId, ToMaster.ArchiveLog request, Consumer<ToAgent> respond) {
        try {
            threads.execute(() -> {
                long offset = 0;
                try {
                    var task = history.find(request.task(), Optional.of(agentId))
                            .filter(any -> StoredTask.LOGS.contains(request.log()));
                    offset = task.isEmpty()
                            ? Long.MAX_VALUE
                            : upload(task.get().run(), upload -> upload.rotate(request.log()));
                } catch (IOException | RuntimeException e) {
                    failed(agentId, e);
                }
                respond.accept(new ToAgent.LogArchived(request.requestId(), offset));
            });
        } catch (RejectedExecutionException busy) {
            respond.accept(new ToAgent.LogArchived(request.requestId(), 0));
        }
    }

    @Override
    public Map<String, Long> logSizes(AgentId agentId, TaskKey task) throws IOException {
        return TaskUpload.logSizes(sandbox(agentId, task));
    }

    @Override
    public void checkpoint(AgentId agentId, TaskKey task) throws IOException {
        var running = history.find(task, Optional.of(agentId))
                .map(HistoryEntry.Task::run)
                .filter(run -> run.end().isEmpty());
        if (running.isPresent()) {
            upload(running.get(), upload -> {
                upload.checkpoint();
                return upload;
            });
        }
    }

    boolean isConnected(AgentId agentId) {
        return published
                .get()
                .state()
                .agent(agentId)
                .filter(LiveAgent::connected)
                .isPresent();
    }

    private boolean isGone(AgentId agentId) {
        var now = published.get();
        return now.leads()
                && !now.state().decided().held()
                && now.state()
                        .decided()
                        .agent(agentId)
                        .filter(agent -> !agent.gone())
                        .isEmpty();
    }

    /** A large file occupies one slot, while the others go on with later tasks. */
    private void uploadAll(AgentId agentId) throws IOException, InterruptedException {
        var slots = new Semaphore(PER_AGENT_MAX);
        var results = new ConcurrentHashMap<HistoryEntry.Task, UploadResult>();
        var attempted = new HashSet<HistoryEntry.Task>();
        try {
            while (isConnected(agentId) || isGone(agentId)) {
                boolean idle = slots.availablePermits() == PER_AGENT_MAX;
                attempted.removeAll(record(results));
                var next = history.awaitingUpload(agentId, BATCH_SIZE).stream()
                        .filter(attempted::add)
                        .toList();
                if (next.isEmpty() && idle) {
                    break;
                }
                for (var task : next) {
                    slots.acquire();
                    submit(task, results, slots);
                }
                Thread.sleep(next.isEmpty() ? PAUSE : Duration.ZERO);
            }
        } finally {
            slots.acquire(PER_AGENT_MAX);
        }
        attempted.removeAll(record(results));
        Thread.sleep(attempted.isEmpty() ? Duration.ZERO : RETRY_PAUSE);
    }

    private Set<HistoryEntry.Task> record(Map<HistoryEntry.Task, UploadResult> results) throws IOException {
        var done = Map.copyOf(results);
        if (!done.isEmpty()) {
            history.uploaded(done);
            results.keySet().removeAll(done.keySet());
        }
        return done.keySet();
    }

    private void submit(HistoryEntry.Task task, Map<HistoryEntry.Task, UploadResult> results, Semaphore slots) {
        try {
            threads.execute(() -> {
                try {
                    finish(task.run()).ifPresent(state -> results.put(task, state));
                } catch (IOException | RuntimeException e) {
                    failed(new AgentId(task.run().agentId()), e);
                } finally {
                    slots.release();
                }
            });
        } catch (RejectedExecutionException e) {
            slots.release();
            throw e;
        }
    }

    /** Returns empty if the task is still stopping, as the tasks of a removed framework are. */
    private Optional<UploadResult> finish(TaskRun run) throws IOException {
        var agentId = new AgentId(run.agentId());
        var key = key(run);
        // An agent serves only the latest sandbox of a task ID.
        if (isGone(agentId) || history.relaunched(run)) {
            var stored = StoredTask.list(store, run);
            return Optional.of(new UploadResult(
                    stored.isWhole() ? UploadState.STORED : UploadState.LOST,
                    stored.sizes().values().stream().mapToLong(Long::longValue).sum()));
        }
        var live = published
                .get()
                .state()
                .agent(agentId)
                .map(agent -> agent.tasks().get(key));
        return live.filter(task -> !task.latest().terminal()).isPresent()
                ? Optional.empty()
                : Optional.of(upload(run, upload -> new UploadResult(upload.finish(), upload.storedBytes())));
    }

    /** Runs one upload of a task at a time, because each continues from what the last one stored. */
    private <T> T upload(TaskRun run, Step<T> step) throws IOException {
        var directory = StoredTask.directory(run);
        lock(directory);
        try {
            return step.run(new TaskUpload(store, run, sandbox(new AgentId(run.agentId()), key(run))));
        } finally {
            unlock(directory);
        }
    }

    private synchronized void lock(String directory) throws InterruptedIOException {
        try {
            while (!lockedDirectories.add(directory)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the master is stopping");
        }
    }

    private synchronized void unlock(String directory) {
        lockedDirectories.remove(directory);
        notifyAll();
    }

    private TaskUpload.Sandbox sandbox(AgentId agentId, TaskKey task) {
        return new TaskUpload.Sandbox() {
            @Override
            public ToMaster.FileContent read(String path, long offset, int length) throws IOException {
                return SandboxStream.await(files.readForArchive(agentId, task, path, offset, length));
            }

            @Override
            public FileRange stream(String path, long offset, long end) throws IOException {
                return SandboxStream.await(files.stream(agentId, task, path, offset, end, true));
            }
        };
    }

    private static TaskKey key(TaskRun run) {
        return new TaskKey(new FrameworkId(run.frameworkId()), new TaskId(run.id()));
    }

    @Override
    public synchronized void failed(AgentId agentId, Exception cause) {
        if (isConnected(agentId) || isGone(agentId)) {
            var now = Instant.now();
            var message = cause.getClass() == IOException.class ? String.valueOf(cause.getMessage()) : cause.toString();
            if (failure.filter(last -> last.at().plus(Duration.ofMinutes(1)).isAfter(now))
                    .isEmpty()) {
                LOG.warn(
                        "Cannot upload the files of agent '{}' to the archive; retrying: {}", agentId.value(), message);
            }
            failure = Optional.of(new Failure(now, message));
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
