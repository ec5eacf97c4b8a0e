package io.moorage.agent.daemon.volumes.restic;

import io.moorage.endpoints.restic.RestBackend;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/** A repository in memory. */
final class FakeConnection implements SnapshotRepository.Connection {
    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();

    /** Runs before each request for data. */
    volatile Callable<?> onData = () -> 0;

    volatile boolean disconnected;

    @Override
    public String password() {
        return "the-password";
    }

    @Override
    public void check() throws IOException {
        if (disconnected) {
            throw new IOException("disconnected");
        }
    }

    @Override
    public RestBackend.Response send(RestBackend.Request request) throws IOException {
        var path = request.path();
        try {
            if (path.startsWith("data/")) {
                onData.call();
            }
        } catch (Exception e) {
            throw new IOException(e.getMessage(), e);
        }
        if (path.endsWith("/")) {
            var list = new JsonArray();
            objects.entrySet().stream()
                    .filter(object -> object.getKey().startsWith(path) && !path.equals("locks/"))
                    .forEach(object -> list.add(JsonObject.of(
                            "name", object.getKey().substring(path.length()), "size", object.getValue().length)));
            var json = list.toBuffer().getBytes();
            return new RestBackend.Response(200, LIST_TYPE, json.length, new ByteArrayInputStream(json));
        }
        if (request.method().equals("POST") || request.method().equals("DELETE")) {
            objects.put(path, request.body().readAllBytes());
            return RestBackend.Response.empty(200);
        }
        var bytes = objects.get(path);
        if (bytes == null) {
            return RestBackend.Response.empty(404);
        }
        var range = request.range().orElse("bytes=0-").split("[=-]", -1);
        int first = Integer.parseInt(range[1]);
        int length = (range[2].isEmpty() ? bytes.length : Integer.parseInt(range[2]) + 1) - first;
        return new RestBackend.Response(200, BYTES_TYPE, length, new ByteArrayInputStream(bytes, first, length));
    }
}
