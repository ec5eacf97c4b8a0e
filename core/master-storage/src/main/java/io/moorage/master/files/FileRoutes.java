package io.moorage.master.files;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.archive.ArchiveReader;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HttpException;
import io.moorage.master.server.Routes;
import io.moorage.master.server.SharedSlots;
import io.moorage.master.stores.SandboxStream;
import io.moorage.master.transfers.ResponseBytes;
import io.moorage.protocol.api.TaskApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Lists and reads the files of tasks. */
public final class FileRoutes implements Feature {
    private static final int PATH_LENGTH_MAX = 4_096;

    /** Files followed at once. */
    private static final int FOLLOWERS_MAX = 500;

    /** Each holds up to 3 MiB. */
    private static final int STREAMS_MAX = 256;

    private final Vertx vertx;
    private final TaskFileSource files;
    private final SharedSlots followers = new SharedSlots(new SharedLimit(FOLLOWERS_MAX, "followed files"));
    private final Semaphore streams = new Semaphore(STREAMS_MAX);

    public FileRoutes(Vertx vertx, TaskFileSource files) {
        this.vertx = vertx;
        this.files = files;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(TaskApi.LIST_FILES, this::list);
        routes.add(TaskApi.READ_FILE, this::read);
    }

    private void list(RoutingContext context) {
        place(context)
                .compose(files::list)
                .onSuccess(listing -> answerListing(context, listing))
                .onFailure(error -> refuse(context, error));
    }

    private static void answerListing(RoutingContext context, ToMaster.FileListing listing) {
        if (!listing.error().isEmpty()) {
            Answers.message(context.response(), 404, listing.error());
            return;
        }
        var entries = listing.entries().stream()
                .map(entry -> new TaskApi.FileEntry(
                        entry.path(), entry.directory(), entry.size(), entry.modifiedMillis(), entry.unreadable()));
        Answers.json(context, 200, new TaskApi.FileList(entries.toList()));
    }

    private void read(RoutingContext context) {
        long offset = number(context, "offset", 0, Long.MAX_VALUE);
        long length = number(context, "length", LinkProtocol.FILE_CHUNK_BYTES_MAX, LinkProtocol.FILE_CHUNK_BYTES_MAX);
        var place = place(context);
        if (context.request().params().contains("follow")) {
            place.onSuccess(found -> follow(context, found, offset)).onFailure(error -> refuse(context, error));
            return;
        }
        if ("true".equals(context.request().getParam("stream"))) {
            long bytes = number(context, "length", Long.MAX_VALUE - offset, Long.MAX_VALUE - offset);
            place.onSuccess(found -> stream(context, found, offset, bytes)).onFailure(error -> refuse(context, error));
            return;
        }
        place.compose(found -> files.read(found, offset, (int) length))
                .onSuccess(content -> answerContent(context.response(), content))
                .onFailure(error -> refuse(context, error));
    }

    /** Beyond the limit of streams it sends one chunk, so that readers who stall cannot lock others out. */
    private void stream(RoutingContext context, TaskFileSource.Place place, long offset, long length) {
        if (!streams.tryAcquire()) {
            files.read(place, offset, (int) Math.min(length, LinkProtocol.FILE_CHUNK_BYTES_MAX))
                    .onSuccess(content -> answerContent(context.response(), content))
                    .onFailure(error -> refuse(context, error));
            return;
        }
        files.stream(place, offset, offset + length)
                .onComplete(
                        first -> {
                            var head = first.head();
                            if (!head.error().isEmpty()) {
                                streams.release();
                                answerContent(context.response(), head);
                                return;
                            }
                            long bytes = Math.clamp(head.size() - head.offset(), 0, length);
                            long end = head.offset() + bytes;
                            context.response()
                                    .headers()
                                    .set("x-moor-offset", Long.toString(head.offset()))
                                    .set("x-moor-size", Long.toString(head.size()));
                            var content = new SandboxStream(
                                    next -> SandboxStream.await(files.stream(place, next, end)), first, end);
                            ResponseBytes.send(context.request(), bytes, content, streams::release);
                        },
                        error -> {
                            streams.release();
                            refuse(context, error);
                        });
    }

    private void follow(RoutingContext context, TaskFileSource.Place place, long offset) {
        var release = followers.acquire(Caller.of(context));
        if (release.isEmpty()) {
            Answers.later(context, "Too many files are being followed (limit %d).".formatted(FOLLOWERS_MAX));
            return;
        }
        boolean sse = String.valueOf(context.request().getHeader("accept")).contains("text/event-stream");
        new FileFollower(vertx, files, place, context, sse, release.get()).start(offset);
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

    /** Responds to a request whose read of a task's file has failed. */
    public static void refuse(RoutingContext context, Throwable error) {
        if (error instanceof AgentFiles.AgentFilesException away
                && !away.agentState().isEmpty()) {
            context.response().putHeader("retry-after", "1");
            Answers.json(
                    context.response(),
                    503,
                    JsonObject.of("message", away.getMessage(), "agentState", away.agentState()));
        } else if (error instanceof AgentFiles.AgentFilesException
                || error instanceof TaskFileSource.NotYetException
                || error instanceof ArchiveReader.UnavailableException) {
            Answers.later(context, String.valueOf(error.getMessage()));
        } else if (error instanceof HttpException) {
            context.fail(error);
        } else {
            Answers.message(context.response(), 502, "The agent's response does not match the request.");
        }
    }

    private Future<TaskFileSource.Place> place(RoutingContext context) {
        var task =
                new TaskKey(new FrameworkId(context.pathParam("frameworkId")), new TaskId(context.pathParam("taskId")));
        var path = Optional.ofNullable(context.request().getParam("path")).orElse("");
        if (path.length() > PATH_LENGTH_MAX || path.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The path must be at most %d characters long.".formatted(PATH_LENGTH_MAX));
        }
        return files.locate(
                Caller.of(context),
                task,
                Optional.ofNullable(context.request().getParam("agent")).map(AgentId::new),
                path);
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
