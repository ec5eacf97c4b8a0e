package io.moorage.endpoints;

import io.moorage.api.Blob;
import io.moorage.endpoints.PublishedFiles.FolderException;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Mesos' {@code /files/browse}, {@code /files/read}, {@code /files/download} and {@code /files/debug}. */
public final class FileRoutes {
    private static final Refused NO_SUCH_FILE = new Refused(404, "");

    private final WorkerExecutor workers;
    private final PublishedFiles files;

    private interface Writer {
        void write(ClassicJson out) throws IOException;
    }

    /** @param workers read the disk */
    public FileRoutes(WorkerExecutor workers, PublishedFiles files) {
        this.workers = workers;
        this.files = files;
    }

    public void mount(Router router) {
        for (var suffix : List.of("", ".json")) {
            router.route("/files/browse" + suffix).handler(context -> reading(context, this::browse));
            router.route("/files/read" + suffix).handler(context -> reading(context, this::read));
            router.route("/files/download" + suffix).handler(context -> reading(context, this::download));
            router.route("/files/debug" + suffix).handler(context -> reading(context, this::debug));
        }
    }

    private interface Reading {
        void handle(RoutingContext context);
    }

    private static void reading(RoutingContext context, Reading reading) {
        var request = context.request();
        var refused = HttpMethod.GET.equals(request.method())
                ? Jsonp.refusal(request)
                : Optional.of(Refused.method(request, List.of(HttpMethod.GET)));
        if (refused.isPresent()) {
            refused.get().answer(request.response());
            return;
        }
        try {
            reading.handle(context);
        } catch (IllegalArgumentException malformed) {
            new Refused(400, malformed.getMessage() + "\n").answer(request.response());
        }
    }

    private void browse(RoutingContext context) {
        var path = path(context);
        json(context, out -> out.list(files.list(path), file -> file.write(out)));
    }

    private void debug(RoutingContext context) {
        json(
                context,
                out -> out.object(() -> {
                    for (var place : files.places().entrySet()) {
                        out.text(place.getKey(), place.getValue());
                    }
                }));
    }

    private void read(RoutingContext context) {
        var path = path(context);
        long offset = number(context, "offset", -1);
        long length = number(context, "length", PublishedFiles.READ_BYTES_MAX);
        if (offset < -1) {
            throw new IllegalArgumentException("Negative offset provided: " + offset);
        }
        json(context, out -> {
            var part = files.read(path, offset, length < 0 ? PublishedFiles.READ_BYTES_MAX : length);
            boolean more = part.offset() + part.data().length() < part.size();
            out.object(() -> out.text("data", text(part.data(), more)).whole("offset", part.offset()));
        });
    }

    /** What more is to follow ends with a whole character of UTF-8, for whoever reads on counts the bytes that it got. */
    static String text(Blob data, boolean more) {
        var bytes = data.toBytes();
        int end = bytes.length;
        for (int back = 1; more && back <= Math.min(3, bytes.length); back++) {
            int unsigned = bytes[bytes.length - back] & 0xff;
            if (unsigned >= 0xc0) {
                int needed = unsigned >= 0xf0 ? 4 : unsigned >= 0xe0 ? 3 : 2;
                end = needed > back && back < bytes.length ? bytes.length - back : end;
                break;
            }
            if (unsigned < 0x80) {
                break;
            }
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }

    private void download(RoutingContext context) {
        var path = path(context);
        workers.executeBlocking(
                        () -> {
                            var file = files.open(path);
                            return new Download(
                                    workers,
                                    context.request(),
                                    file,
                                    file.firstOffset().getAsLong());
                        },
                        false)
                .onSuccess(Download::begin)
                .onFailure(error -> fail(context, error, Refused.NOT_FOUND));
    }

    private void json(RoutingContext context, Writer writer) {
        Callable<Buffer> body = () -> {
            var bytes = new ByteArrayOutputStream();
            try (var out = new ClassicJson(bytes)) {
                writer.write(out);
            }
            return Buffer.buffer(bytes.toByteArray());
        };
        workers.executeBlocking(body, false)
                .onSuccess(done -> Jsonp.answer(context.request(), done))
                .onFailure(error -> fail(context, error, NO_SUCH_FILE));
    }

    /** What the file system refuses, by a link or a file that is no folder on the way, is not there for who asks. */
    private static void fail(RoutingContext context, Throwable error, Refused notFound) {
        if (error instanceof IOException) {
            refusal(error, notFound).answer(context.response());
        } else {
            context.fail(error);
        }
    }

    private static Refused refusal(Throwable error, Refused notFound) {
        return switch (error) {
            case FolderException folder -> new Refused(400, "Cannot download a directory.\n");
            case AccessDeniedException denied -> new Refused(403, "");
            case FileSystemException none -> notFound;
            default -> new Refused(500, "Cannot read the file: %s.\n".formatted(error.getMessage()));
        };
    }

    /** As a status and a sentence, for calls of the operator API. */
    public static Refused refusal(IOException error) {
        return refusal(error, NO_SUCH_FILE);
    }

    private static String path(RoutingContext context) {
        var path = context.request().getParam("path");
        if (path == null) {
            throw new IllegalArgumentException("Expecting 'path=value' in query.");
        }
        return path;
    }

    private static long number(RoutingContext context, String name, long otherwise) {
        var text = context.request().getParam(name);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("-?[0-9]{1,18}")) {
            throw new IllegalArgumentException("Failed to parse %s: '%s' is not an integer.".formatted(name, text));
        }
        return Long.parseLong(text);
    }
}
