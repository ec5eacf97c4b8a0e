package io.moorage.master.archive;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.api.Role;
import io.moorage.api.store.ObjectStore;
import io.moorage.engine.command.Command;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.MasterContext;
import io.moorage.master.stores.StoreArea;
import io.moorage.master.stores.WatchedStore;
import io.moorage.master.taskhistory.PeriodicWork;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.StoreApi;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A master's archive: it starts uploads, reports their progress to the engine, and deletes what has left the history. */
public final class Archive implements StoreArea, AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration DELETE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration FAILURE_SHOWN = Duration.ofSeconds(20);
    private static final Duration SLOW = Duration.ofMinutes(2);
    private static final int DELETE_BATCH_SIZE = 200;
    private static final int CHECKPOINT_THREADS = 16;

    private final BooleanSupplier enabled;
    private final Supplier<Duration> drainWait;
    private final ObjectStore store;
    private final TaskHistory history;
    private final MasterLoop loop;
    private final Uploads uploads;
    private final ArchiveReader reader;

    /** Separate from the threads of final uploads, which a drain waits for. The number of agents limits the queue. */
    private final ExecutorService checkpointThreads =
            ArchiveReader.pool("archive-checkpoint-", CHECKPOINT_THREADS, Integer.MAX_VALUE);

    private final List<PeriodicWork> workers;
    private volatile List<TaskHistory.Backlog> backlogs = List.of();
    private Optional<Map.Entry<Epoch, Command.ArchiveProgress>> reported = Optional.empty();

    /**
     * Starts the threads.
     *
     * @param enabled whether this leadership uploads anything
     * @param drainWait how long after its last task a drained agent that is to be marked gone waits for its uploads
     */
    public Archive(
            MasterContext master,
            BooleanSupplier enabled,
            Supplier<Duration> drainWait,
            ObjectStore store,
            TaskHistory history,
            AgentFiles files) {
        this.enabled = enabled;
        this.drainWait = drainWait;
        this.store = store;
        this.history = history;
        loop = master.loop();
        uploads = new Uploads(store, history, files, loop::published);
        reader = new ArchiveReader(master.vertx(), store);
        var checkpoints =
                new LogCheckpoints(uploads, checkpointThreads, System::nanoTime, LogCheckpoints.TASKS_PER_INTERVAL);
        workers = List.of(
                new PeriodicWork("archive the logs of running tasks", LogCheckpoints.CHECK_INTERVAL, () -> {
                    if (enabled.getAsBoolean()) {
                        checkpoints.check(loop.published().state().agents());
                    }
                }),
                new PeriodicWork("start uploads to the archive", CHECK_INTERVAL, this::check),
                new PeriodicWork("delete old tasks from the archive", DELETE_INTERVAL, this::deleteExpired));
    }

    /** Returns the directory of a task's objects in the store. */
    public static String directory(HistoryApi.TaskRun run) {
        return StoredTask.directory(run);
    }

    public ArchiveReader reader() {
        return reader;
    }

    @Override
    public String name() {
        return "archive";
    }

    @Override
    public List<StoreApi.StoreAreaUse> usage(Predicate<Role> visible) throws IOException {
        var limits = history.config();
        var deletion = "With the task's history, after %d days%s."
                .formatted(
                        limits.ageMax().toDays(), limits.archiveQuotaBytes().isPresent() ? " or beyond the quota" : "");
        return history.archivedBytes().stream()
                .filter(tenant -> visible.test(new Role(tenant.getKey())))
                .map(tenant -> new StoreApi.StoreAreaUse(
                        name(), tenant.getKey(), tenant.getValue(), limits.archiveQuotaBytes(), deletion))
                .toList();
    }

    @Override
    public Optional<String> stall() {
        return WatchedStore.stall(store, "logs");
    }

    /** Makes the engine of a new leadership wait for uploads. */
    public void began(Epoch epoch) {
        loop.insist(epoch, new Command.ArchiveProgress(0, Set.of()));
    }

    /** Handles an agent's request to archive a log before it is trimmed. Does not block. */
    public void rotate(AgentId agentId, ToMaster.ArchiveLog request, Consumer<ToAgent> respond) {
        uploads.rotate(agentId, request, respond);
    }

    /** Returns the number of tasks that wait for their upload; 0 on a standby. */
    public long waiting() {
        return backlogs.stream().mapToLong(TaskHistory.Backlog::tasks).sum();
    }

    /** Returns why uploads or deletions are delayed, if they are. */
    public Optional<String> problem() {
        var now = Instant.now();
        return stall().or(() -> uploads.lastFailure()
                        .filter(failure -> failure.at().plus(FAILURE_SHOWN).isAfter(now))
                        .map(failure -> "Uploads to the archive fail: " + failure.message()))
                .or(() -> backlogs.stream()
                        .filter(backlog -> uploads.isConnected(backlog.agentId()))
                        .map(TaskHistory.Backlog::oldest)
                        .min(Comparator.naturalOrder())
                        .filter(oldest -> oldest.plus(SLOW).isBefore(now))
                        .map(oldest -> "Uploads to the archive are %d minutes behind."
                                .formatted(Duration.between(oldest, now).toMinutes())))
                .map(cause -> "%s Tasks waiting: %d.".formatted(cause.endsWith(".") ? cause : cause + ".", waiting()))
                .or(() -> workers.stream()
                        .flatMap(worker -> worker.problem().stream())
                        .findFirst());
    }

    private void check() throws IOException {
        var epoch = loop.published().epoch().filter(any -> enabled.getAsBoolean());
        // Read before the backlogs, which then include every task up to this turn.
        long turn = history.recorder().lastTaskTurn();
        List<TaskHistory.Backlog> found = List.of();
        try {
            found = epoch.isEmpty() ? found : history.backlogs();
        } finally {
            // Without a history nothing can be uploaded, so no agent must wait.
            backlogs = found;
            epoch.ifPresent(leading -> report(leading, turn));
        }
        found.forEach(backlog -> uploads.start(backlog.agentId()));
    }

    private void report(Epoch epoch, long turn) {
        var cutoff = Instant.now().minus(drainWait.get());
        var progress = new Command.ArchiveProgress(
                turn,
                backlogs.stream()
                        .filter(backlog -> backlog.newest().isAfter(cutoff))
                        .map(TaskHistory.Backlog::agentId)
                        .collect(Collectors.toSet()));
        var next = Optional.of(Map.entry(epoch, progress));
        if (!next.equals(reported)) {
            reported = next;
            loop.insist(epoch, progress);
        }
    }

    private void deleteExpired() throws IOException {
        for (var tasks = history.expired(DELETE_BATCH_SIZE);
                !tasks.isEmpty();
                tasks = history.expired(DELETE_BATCH_SIZE)) {
            for (var task : tasks) {
                for (var object :
                        store.list(StoredTask.directory(task.getValue().run()))) {
                    store.delete(object.key());
                }
            }
            history.deleted(tasks.getLast().getKey());
        }
    }

    @Override
    public void close() {
        workers.forEach(PeriodicWork::close);
        checkpointThreads.shutdownNow();
        uploads.close();
        reader.close();
    }
}
