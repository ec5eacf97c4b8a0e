package io.moorage.master.snapshots;

import io.moorage.endpoints.restic.RestBackend;
import io.moorage.master.server.HttpException;
import io.moorage.master.stores.UnusableStoreException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Version 2 of restic's REST protocol on one repository.
 *
 * <p>Locks are accepted but not stored, so none can become stale. All users pass through the leader, where {@link Repository} keeps
 * them apart.
 */
record RestProtocol(RepositoryObjects objects, RepositoryView view) implements RestBackend {
    private static final Pattern PATH = Pattern.compile("config|(data|index|keys|locks|snapshots)/([0-9a-f]{64})?");
    private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{0,18})");
    private static final String LOCKS = "locks/";

    @Override
    public void check() {
        view.check();
    }

    @Override
    public RestBackend.Response send(RestBackend.Request request) throws IOException {
        view.check();
        try {
            return serve(request);
        } catch (UnusableStoreException lasting) {
            throw lasting;
        } catch (IOException e) {
            throw new TransientException(String.valueOf(e.getMessage()), e);
        }
    }

    private RestBackend.Response serve(RestBackend.Request request) throws IOException {
        var path = request.path();
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (path.isEmpty() && request.method().equals("POST")) {
            return RestBackend.Response.empty(200); // A store has no directories to create.
        }
        if (!PATH.matcher(path).matches() || (path.endsWith("/") && !reads)) {
            throw new HttpException(400, "The path is not that of an object in a restic repository.");
        }
        if (reads) {
            return path.endsWith("/") ? list(path) : read(path, request.range());
        }
        if (!path.startsWith(LOCKS)) {
            if (request.method().equals("DELETE")) {
                view.delete(path);
            } else {
                view.write(path, request.body(), request.length());
            }
        }
        return RestBackend.Response.empty(200);
    }

    private RestBackend.Response list(String directory) throws IOException {
        var entries = new JsonArray();
        if (!directory.equals(LOCKS)) {
            objects.list(directory).forEach((path, size) -> {
                if (view.shows(path) && PATH.matcher(path).matches()) {
                    entries.add(JsonObject.of("name", path.substring(directory.length()), "size", size));
                }
            });
        }
        var json = entries.toBuffer().getBytes();
        return new RestBackend.Response(200, LIST_TYPE, json.length, new ByteArrayInputStream(json));
    }

    private RestBackend.Response read(String path, Optional<String> range) throws IOException {
        var size = objects.known().get(path);
        if (size == null || !view.shows(path)) {
            return RestBackend.Response.empty(404);
        }
        var bounds = RANGE.matcher(range.orElse("bytes=0-"));
        if (!bounds.matches()) {
            throw new HttpException(400, "The range must have the form 'bytes=FIRST-' or 'bytes=FIRST-LAST'.");
        }
        long first = Long.parseLong(bounds.group(1));
        long end = bounds.group(2).isEmpty() ? size : Long.parseLong(bounds.group(2)) + 1;
        if (first > end || end > size) {
            return RestBackend.Response.empty(416);
        }
        try {
            return new RestBackend.Response(
                    range.isPresent() ? 206 : 200, BYTES_TYPE, end - first, objects.read(path, first, end - first));
        } catch (NoSuchFileException missing) {
            return RestBackend.Response.empty(404);
        }
    }
}
