package io.moorage.master.files;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.archive.ArchiveReader;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.MasterContext;
import io.moorage.master.taskhistory.HistoryEntry;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.master.transfers.FileRange;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and reads the files of a task: in its sandbox while that exists, and otherwise in the archive. */
public final class TaskFileSource {
    private static final Set<String> LOGS = Set.of("stdout", "stderr");

    private static final int ARCHIVE_READ_BYTES = 1 << 20;

    private final MasterContext master;
    private final AgentFiles files;
    private final TaskHistory history;
    private final Optional<ArchiveReader> archive;

    /** A path in the sandbox of a task, which the caller may read. */
    record Place(Caller caller, AgentId agentId, TaskKey task, String path) {}

    /** The task cannot be located until agents have registered. */
    static final class NotYetException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotYetException(String message) {
            super(message, null, false, false);
        }
    }

    public TaskFileSource(
            MasterContext master, AgentFiles files, TaskHistory history, Optional<ArchiveReader> archive) {
        this.master = master;
        this.files = files;
        this.history = history;
        this.archive = archive;
    }

    /** Authorizes the caller and finds the agent, by the live state or else by the history. */
    Future<Place> locate(Caller caller, TaskKey task, Optional<AgentId> named, String path) {
        var published = master.loop().published();
        var state = published.state();
        var running = state.live()
                .framework(task.frameworkId())
                .map(framework -> framework.tasks().get(task.taskId()));
        var known = named.isEmpty()
                ? running
                : named.filter(id -> state.decided().agent(id).isPresent());
        boolean allowed = master.authority().sandbox(caller, task);
        if (allowed && known.isPresent()) {
            return Future.succeededFuture(new Place(caller, known.get(), task, path));
        }
        return recorded(caller, task, named).map(run -> {
            if (run.isPresent()) {
                return new Place(caller, new AgentId(run.get().agentId()), task, path);
            }
            if (!allowed) {
                throw new HttpException(
                        403,
                        "You are not authorized to read task files of framework '%s'. %s"
                                .formatted(task.frameworkId().value(), caller.denialAdvice()));
            }
            if (!published.knowsAllTasks()) {
                throw new NotYetException(
                        "Cannot locate task '%s' yet: the master is starting or stopping, or agents are still reconnecting."
                                .formatted(task.taskId().value()));
            }
            throw new HttpException(
                    404,
                    "Task '%s' of framework '%s' is not on any agent or in the history. If it has terminated, specify the agent that ran it with ?agent=ID."
                            .formatted(task.taskId().value(), task.frameworkId().value()));
        });
    }

    Future<ToMaster.FileContent> read(Place place, long offset, int length) {
        var task = place.task();
        return complete(
                place,
                offset,
                length,
                files.read(place.agentId(), task.frameworkId(), task.taskId(), place.path(), offset, length));
    }

    /** Opens a file of a terminated task for the caller. {@link FileRoutes#refuse} responds to a failure. */
    public Future<TaskFileStream> openFinished(Caller caller, TaskKey task, Optional<AgentId> agentId, String path) {
        return locate(caller, task, agentId, path).compose(place -> {
            if (alive(place)) {
                throw new HttpException(
                        409,
                        "Task '%s' is still running. Retry when it has finished."
                                .formatted(task.taskId().value()));
            }
            return TaskFileStream.open(path, offset -> read(place, offset, LinkProtocol.FILE_CHUNK_BYTES_MAX));
        });
    }

    /** Reads as much from the offset up to {@code end} as the sandbox or the archive gives at once. */
    Future<FileRange> stream(Place place, long offset, long end) {
        var fromAgent = files.stream(place.agentId(), place.task(), place.path(), offset, end, false);
        return fromAgent.transform(result ->
                result.succeeded() && result.result().isStream()
                        ? fromAgent
                        : complete(
                                        place,
                                        offset,
                                        Math.clamp(end - offset, 0, ARCHIVE_READ_BYTES),
                                        fromAgent.map(FileRange::head))
                                .map(FileRange::of));
    }

    /** Takes from the archive what the agent's response lacks. */
    private Future<ToMaster.FileContent> complete(
            Place place, long offset, int length, Future<ToMaster.FileContent> fromAgent) {
        return orArchived(
                place,
                fromAgent.compose(content -> withRotated(place, offset, length, content)),
                ToMaster.FileContent::error,
                (reader, run) -> reader.read(run, normalized(place.path()), offset, length));
    }

    Future<ToMaster.FileListing> list(Place place) {
        var task = place.task();
        return orArchived(
                place,
                files.browse(place.agentId(), task.frameworkId(), task.taskId(), place.path()),
                ToMaster.FileListing::error,
                (reader, run) -> reader.list(run, normalized(place.path())));
    }

    /** Returns whether the task may still write. */
    boolean alive(Place place) {
        return master.loop()
                .published()
                .state()
                .agent(place.agentId())
                .map(agent -> agent.tasks().get(place.task()))
                .filter(task -> !task.latest().terminal())
                .isPresent();
    }

    /** Replaces a trimmed range of a log by its archived copy. */
    private Future<ToMaster.FileContent> withRotated(
            Place place, long offset, int length, ToMaster.FileContent content) {
        if (content.offset() <= offset || !LOGS.contains(place.path())) {
            return Future.succeededFuture(content);
        }
        return archived(place, (reader, run) -> reader.readRotated(run, place.path(), offset, length))
                .map(part -> part.filter(found -> found.offset() < content.offset())
                        .map(found -> new ToMaster.FileContent(0, found.offset(), content.size(), found.data(), ""))
                        .orElse(content))
                // The agent's part is still useful while the store is down, and its reader sees that output is missing.
                .otherwise(content);
    }

    private <T> Future<T> orArchived(
            Place place,
            Future<T> fromAgent,
            Function<T, String> error,
            BiFunction<ArchiveReader, TaskRun, Future<Optional<T>>> read) {
        return fromAgent.transform(result -> {
            if (alive(place)
                    || (result.succeeded()
                            && !error.apply(result.result()).contains(ToMaster.FileContent.NO_SANDBOX))) {
                return withCause(place, fromAgent, "");
            }
            return archived(place, (reader, run) -> {
                        // The agent has more than an unfinished upload, and is expected back.
                        boolean wait = result.failed() && isPending(run) && !isGone(place.agentId());
                        return run.end().isEmpty() || (wait && isAwaited(place.agentId()))
                                ? Future.succeededFuture(Optional.<T>empty())
                                : read.apply(reader, run)
                                        .map(found -> found.filter(content ->
                                                !wait || error.apply(content).isEmpty()));
                    })
                    .compose(found -> found.map(Future::succeededFuture)
                            .orElseGet(() -> isGone(place.agentId())
                                    ? Future.failedFuture(gone(place))
                                    : withCause(place, fromAgent, ", and " + notArchived())));
        });
    }

    private static boolean isPending(TaskRun run) {
        return run.archive().filter("pending"::equals).isPresent();
    }

    /** Returns whether the agent has not yet had the time to reconnect after a failover. */
    private boolean isAwaited(AgentId agentId) {
        var published = master.loop().published();
        return !published.leads() || published.state().live().awaited().containsKey(agentId);
    }

    /** Blames a failed read on the agent if this leader has lost it, rather than waits for it after a failover. */
    private <T> Future<T> withCause(Place place, Future<T> fromAgent, String detail) {
        var published = master.loop().published();
        var state = published.state();
        var id = place.agentId();
        var live = state.agent(id);
        var agent = state.decided().agent(id);
        if (fromAgent.succeeded()
                || !published.leads()
                || agent.isEmpty()
                || state.live().awaited().containsKey(id)
                || live.filter(LiveAgent::connected).isPresent()) {
            return fromAgent;
        }
        return Future.failedFuture(new AgentFiles.AgentFilesException(
                "The task's host '%s' is unreachable (the agent is not connected)%s."
                        .formatted(agent.get().hostname(), detail),
                live.isPresent() ? "disconnected" : "unreachable"));
    }

    private String notArchived() {
        return archive.isPresent() ? "the task's files are not in the archive" : "the cluster has no archive";
    }

    private <T> Future<Optional<T>> archived(
            Place place, BiFunction<ArchiveReader, TaskRun, Future<Optional<T>>> read) {
        return archive.isEmpty()
                ? Future.succeededFuture(Optional.empty())
                : recorded(place.caller(), place.task(), Optional.of(place.agentId()))
                        .compose(run -> run.map(found -> read.apply(archive.get(), found))
                                .orElse(Future.succeededFuture(Optional.empty())));
    }

    /** Returns the task's record if the caller may read the files of its owner. */
    private Future<Optional<TaskRun>> recorded(Caller caller, TaskKey task, Optional<AgentId> agentId) {
        return master.vertx()
                .executeBlocking(
                        () -> {
                            try {
                                return history.find(task, agentId)
                                        .filter(entry -> entry.owner()
                                                        .visibleTo(master.authority()
                                                                .sight(caller))
                                                && master.authority()
                                                        .maySeeSandboxesOf(
                                                                caller,
                                                                entry.owner().user()))
                                        .map(HistoryEntry.Task::run);
                            } catch (IOException e) {
                                throw new NotYetException(
                                        "Cannot read the task history: %s.".formatted(e.getMessage()));
                            }
                        },
                        false);
    }

    private boolean isGone(AgentId agentId) {
        var published = master.loop().published();
        return published.leads()
                && published
                        .state()
                        .decided()
                        .agent(agentId)
                        .filter(agent -> !agent.gone())
                        .isEmpty();
    }

    private HttpException gone(Place place) {
        return new HttpException(
                404,
                "Agent '%s', which ran the task, is gone, and %s."
                        .formatted(place.agentId().value(), notArchived()));
    }

    private static String normalized(String path) {
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
    }
}
