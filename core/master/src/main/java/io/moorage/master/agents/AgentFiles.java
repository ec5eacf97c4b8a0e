package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.master.transfers.FileRange;
import io.moorage.master.transfers.Tickets;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Reads sandboxes through the agents' links: a question with an id, an answer with the same, or a sentence after a timeout. */
public final class AgentFiles {
    /** Questions open at once, over all agents. */
    static final int PENDING_MAX = 2_000;

    private final Vertx vertx;
    private final Duration timeout;
    private final Function<AgentId, Optional<AgentSession>> sessions;
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();

    private final Tickets tickets;

    private record Pending(long session, Promise<ToMaster> answer) {}

    /** Why there is no answer; the message is a sentence. */
    public static final class AgentFilesException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String agentState;

        AgentFilesException(String sentence) {
            this(sentence, "");
        }

        public AgentFilesException(String sentence, String agentState) {
            super(sentence, null, false, false);
            this.agentState = agentState;
        }

        /** Returns {@code disconnected} or {@code unreachable} if the cause is the agent, and otherwise nothing. */
        public String agentState() {
            return agentState;
        }
    }

    AgentFiles(Vertx vertx, Duration timeout, Function<AgentId, Optional<AgentSession>> sessions) {
        this.vertx = vertx;
        this.timeout = timeout;
        this.sessions = sessions;
        tickets = new Tickets(vertx);
    }

    /** Length is cut to {@link LinkProtocol#FILE_CHUNK_BYTES_MAX}. */
    public Future<ToMaster.FileContent> read(
            AgentId agentId, FrameworkId frameworkId, TaskId taskId, String path, long offset, int length) {
        int bounded = Math.min(length, LinkProtocol.FILE_CHUNK_BYTES_MAX);
        return ask(
                        agentId,
                        id -> new ToAgent.ReadFile(
                                id, frameworkId, taskId, path, offset, bounded, false, Optional.empty()))
                .map(ToMaster.FileContent.class::cast);
    }

    /** Reads a chunk of a file that exists nowhere but in the sandbox. */
    public Future<ToMaster.FileContent> readForArchive(
            AgentId agentId, TaskKey task, String path, long offset, int length) {
        return ask(
                        agentId,
                        id -> new ToAgent.ReadFile(
                                id, task.frameworkId(), task.taskId(), path, offset, length, true, Optional.empty()))
                .map(ToMaster.FileContent.class::cast);
    }

    /**
     * Reads a file from the offset, at most up to {@code end}. The agent sends it on a connection of its own, so that it cannot delay
     * the link. The result is only a chunk if little remains, or if the agent is old or busy.
     */
    public Future<FileRange> stream(
            AgentId agentId, TaskKey task, String path, long offset, long end, boolean forArchive) {
        Promise<FileRange> result = Promise.promise();
        var requestId = new AtomicLong();
        var ticket = tickets.issue(
                request -> {
                    var range = FileRange.of(request, offset);
                    if (!result.tryComplete(range)) {
                        range.close();
                    }
                    fail(requestId.get(), "The agent has sent the file.");
                },
                () -> {});
        int length = Math.clamp(end - offset, 0, LinkProtocol.FILE_CHUNK_BYTES_MAX);
        var upload = Optional.of(new ToAgent.ReadFile.Upload(ticket, end));
        ask(agentId, id -> {
                    requestId.set(id);
                    return new ToAgent.ReadFile(
                            id, task.frameworkId(), task.taskId(), path, offset, length, forArchive, upload);
                })
                .map(chunk -> FileRange.of((ToMaster.FileContent) chunk))
                .andThen(done -> tickets.revoke(ticket))
                .onSuccess(result::tryComplete)
                .onFailure(result::tryFail);
        return result.future();
    }

    /** Returns the tickets of {@link LinkProtocol#TRANSFER_PATH}. */
    Tickets tickets() {
        return tickets;
    }

    public Future<ToMaster.FileListing> browse(AgentId agentId, FrameworkId frameworkId, TaskId taskId, String path) {
        return ask(agentId, id -> new ToAgent.BrowseFiles(id, frameworkId, taskId, path))
                .map(ToMaster.FileListing.class::cast);
    }

    /** Reads the agent's gzipped Prometheus metrics. */
    public Future<ToMaster.FileContent> metrics(AgentId agentId) {
        return ask(agentId, ToAgent.ReadMetrics::new).map(ToMaster.FileContent.class::cast);
    }

    private Future<ToMaster> ask(AgentId agentId, LongFunction<ToAgent> question) {
        var session = sessions.apply(agentId);
        if (session.isEmpty()) {
            return Future.failedFuture(new AgentFilesException(
                    "Cannot read files on agent '%s': the agent is not connected.".formatted(agentId.value())));
        }
        if (pending.size() >= PENDING_MAX) {
            return Future.failedFuture(
                    new AgentFilesException("Too many concurrent file reads (limit %d).".formatted(PENDING_MAX)));
        }
        long id = numbers.incrementAndGet();
        var entry = new Pending(session.get().number(), Promise.promise());
        pending.put(id, entry);
        session.get().send(question.apply(id));
        long timer = vertx.setTimer(
                timeout.toMillis(), t -> fail(id, "Timed out waiting for agent '%s'.".formatted(agentId.value())));
        return entry.answer().future().onComplete(done -> vertx.cancelTimer(timer));
    }

    void answered(long session, long id, ToMaster answer) {
        var entry = pending.get(id);
        if (entry != null && entry.session() == session && pending.remove(id, entry)) {
            entry.answer().tryComplete(answer);
        }
    }

    /** Every question of a link that is gone. */
    void closed(long session) {
        pending.forEach((id, entry) -> {
            if (entry.session() == session) {
                fail(id, "The connection to the agent was closed.");
            }
        });
    }

    private void fail(long id, String sentence) {
        var entry = pending.remove(id);
        if (entry != null) {
            entry.answer().tryFail(new AgentFilesException(sentence));
        }
    }
}
