package io.moorage.simulation;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** A client of the schedulers of a simulated cluster. */
final class Http {
    private static final Response NOBODY = new Response(0, Map.of(), Blob.EMPTY);

    private Http() {}

    /** The answer, or one of status 0 if nobody answered within five seconds. */
    static Response send(SimCluster cluster, PluginId plugin, String method, String pathAndQuery, String body) {
        var answer = new AtomicReference<>(NOBODY);
        cluster.request(plugin, request(method, pathAndQuery, body), answer::set);
        for (int i = 0; i < 50 && answer.get().equals(NOBODY); i++) {
            cluster.run(Duration.ofMillis(100));
        }
        return answer.get();
    }

    /** Repeats a request until a scheduler answers it. Single quotes in the body stand for double quotes. */
    static Response require(
            SimCluster cluster, PluginId plugin, String method, String path, String body, Integer... expected) {
        cluster.world().trace("operator: %s %s %s", method, path, body);
        for (int attempt = 0; attempt < 200; attempt++) {
            var response = send(cluster, plugin, method, path, body.replace('\'', '"'));
            if (isAnswer(cluster, method, path, response, expected)) {
                return response;
            }
        }
        throw cluster.world().broken("No scheduler answers %s %s.".formatted(method, path));
    }

    /**
     * Like {@link #require}, for a request that fails if it is applied twice.
     *
     * @param repeated the status that is accepted once an attempt has had no response
     */
    static void requireApplied(
            SimCluster cluster, PluginId plugin, String method, String path, String body, int expected, int repeated) {
        cluster.world().trace("operator: %s %s %s", method, path, body);
        if (!isAnswer(cluster, method, path, send(cluster, plugin, method, path, body.replace('\'', '"')), expected)) {
            require(cluster, plugin, method, path, body, expected, repeated);
        }
    }

    /** Sends a request once, without waiting. Single quotes in the body stand for double quotes. */
    static void attempt(
            SimCluster cluster, PluginId plugin, String method, String path, String body, Runnable onSuccess) {
        cluster.world().trace("operator: %s %s %s", method, path, body);
        cluster.request(plugin, request(method, path, body.replace('\'', '"')), response -> {
            if (isAnswer(cluster, method, path, response, 200, 201)) {
                onSuccess.run();
            }
        });
    }

    private static boolean isAnswer(
            SimCluster cluster, String method, String path, Response response, Integer... expected) {
        boolean answered = List.of(expected).contains(response.status());
        if (!answered && response.status() != 0 && response.status() != 503) {
            throw cluster.world()
                    .broken("%s %s returned %d: %s"
                            .formatted(
                                    method,
                                    path,
                                    response.status(),
                                    response.body().toUtf8()));
        }
        return answered;
    }

    static Request request(String method, String pathAndQuery, String body) {
        var parts = pathAndQuery.split("[?=&]", -1);
        var query = new TreeMap<String, List<String>>();
        for (int i = 1; i + 1 < parts.length; i += 2) {
            query.put(parts[i], List.of(parts[i + 1]));
        }
        var headers = Map.of("content-type", "application/json");
        return new Request(method, parts[0], query, headers, Blob.utf8(body));
    }
}
