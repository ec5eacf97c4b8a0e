package io.moorage.master.files;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.TaskApi;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Sandboxes of tasks, through the link of their agent. */
public final class FileRoutes implements Feature {
    private static final int PATH_LENGTH_MAX = 4_096;

    /** Files followed at once. */
    private static final int FOLLOWERS_MAX = 500;

    private final Vertx vertx;
    private final MasterLoop loop;
    private final AgentFiles files;
    private final Authority authority;
    private final AtomicInteger followers = new AtomicInteger();

    /** A file of a sandbox, and where it is. */
    record Place(AgentId agentId, FrameworkId frameworkId, TaskId taskId, String path) {}

    public FileRoutes(Vertx vertx, MasterLoop loop, AgentFiles files, Authority authority) {
        this.vertx = vertx;
        this.loop = loop;
        this.files = files;
        this.authority = authority;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(TaskApi.LIST_FILES, this::list);
        routes.add(TaskApi.READ_FILE, this::read);
    }

    private void list(RoutingContext context) {
        place(context)
                .ifPresent(place -> files.browse(place.agentId(), place.frameworkId(), place.taskId(), place.path())
                        .onSuccess(listing -> answerListing(context, listing))
                        .onFailure(error -> refuse(context.response(), error)));
    }

    private static void answerListing(RoutingContext context, ToMaster.FileListing listing) {
        if (!listing.error().isEmpty()) {
            Answers.message(context.response(), 404, listing.error());
            return;
        }
        var entries = listing.entries().stream()
                .map(entry ->
                        new TaskApi.FileEntry(entry.path(), entry.directory(), entry.size(), entry.modifiedMillis()));
        Answers.json(context, 200, new TaskApi.FileList(entries.toList()));
    }

    private void read(RoutingContext context) {
        var place = place(context);
        if (place.isEmpty()) {
            return;
        }
        long offset = number(context, "offset", 0, Long.MAX_VALUE);
        long length = number(context, "length", LinkProtocol.FILE_CHUNK_BYTES_MAX, LinkProtocol.FILE_CHUNK_BYTES_MAX);
        var response = context.response();
        if (context.request().params().contains("follow")) {
            follow(context, place.get(), offset);
            return;
        }
        read(place.get(), offset, (int) length)
                .onSuccess(content -> answerContent(response, content))
                .onFailure(error -> refuse(response, error));
    }

    private void follow(RoutingContext context, Place place, long offset) {
        if (followers.incrementAndGet() > FOLLOWERS_MAX) {
            followers.decrementAndGet();
            Answers.later(context, "Too many files are being followed (limit %d).".formatted(FOLLOWERS_MAX));
            return;
        }
        boolean sse = String.valueOf(context.request().getHeader("accept")).contains("text/event-stream");
        new FileFollower(vertx, this, place, context.response(), sse, followers::decrementAndGet).start(offset);
    }

    io.vertx.core.Future<ToMaster.FileContent> read(Place place, long offset, int length) {
        return files.read(place.agentId(), place.frameworkId(), place.taskId(), place.path(), offset, length);
    }

    /** Whether the task may still write. */
    boolean alive(Place place) {
        var live = loop.published().state().live().framework(place.frameworkId());
        return live.filter(framework -> framework.tasks().containsKey(place.taskId()))
                .flatMap(framework -> loop.published().state().decided().agent(place.agentId()))
                .flatMap(agent -> loop.published().state().live().agent(agent))
                .flatMap(agent ->
                        Optional.ofNullable(agent.tasks().get(new TaskKey(place.frameworkId(), place.taskId()))))
                .filter(task -> !task.latest().terminal())
                .isPresent();
    }

    private static void answerContent(HttpServerResponse response, ToMaster.FileContent content) {
        if (!content.error().isEmpty()) {
            Answers.message(response, 404, content.error());
            return;
        }
        response.putHeader("content-type", "application/octet-stream")
                .putHeader("x-moor-offset", Long.toString(content.offset()))
                .putHeader("x-moor-size", Long.toString(content.size()))
                .end(Buffer.buffer(content.data().toBytes()));
    }

    static void refuse(HttpServerResponse response, Throwable error) {
        if (error instanceof AgentFiles.AgentFilesException known) {
            Answers.later(response, String.valueOf(known.getMessage()));
        } else {
            Answers.message(response, 502, "The agent's response does not match the request.");
        }
    }

    private Optional<Place> place(RoutingContext context) {
        var frameworkId = new FrameworkId(context.pathParam("frameworkId"));
        var taskId = new TaskId(context.pathParam("taskId"));
        var path = Optional.ofNullable(context.request().getParam("path")).orElse("");
        if (path.length() > PATH_LENGTH_MAX || path.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The path must be at most %d characters long.".formatted(PATH_LENGTH_MAX));
        }
        if (!authority.sandbox(Caller.of(context), new TaskKey(frameworkId, taskId))) {
            Answers.refuse(
                    context,
                    403,
                    "You are not authorized to read task files of framework '%s'. %s"
                            .formatted(frameworkId.value(), Caller.of(context).denialAdvice()));
            return Optional.empty();
        }
        var published = loop.published();
        var agentId = agentOf(context, published.state(), frameworkId, taskId);
        if (agentId.isEmpty() && !published.knowsAllTasks()) {
            Answers.later(
                    context,
                    "Cannot locate task '%s' yet: the master is starting or stopping, or agents are still reconnecting."
                            .formatted(taskId.value()));
        } else if (agentId.isEmpty()) {
            Answers.refuse(
                    context,
                    404,
                    "Task '%s' of framework '%s' is not on any agent. If it has terminated, specify the agent that ran it with ?agent=ID."
                            .formatted(taskId.value(), frameworkId.value()));
        }
        return agentId.map(agent -> new Place(agent, frameworkId, taskId, path));
    }

    private Optional<AgentId> agentOf(
            RoutingContext context, ClusterState state, FrameworkId frameworkId, TaskId taskId) {
        var named = context.request().getParam("agent");
        if (named != null) {
            return state.decided().agent(new AgentId(named)).map(AdmittedAgent::id);
        }
        return state.live()
                .framework(frameworkId)
                .flatMap(framework -> Optional.ofNullable(framework.tasks().get(taskId)));
    }

    private static long number(RoutingContext context, String name, long otherwise, long max) {
        var text = context.request().getParam(name);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("'%s' must be a non-negative integer.".formatted(name));
        }
        return Math.min(Long.parseLong(text), max);
    }
}
